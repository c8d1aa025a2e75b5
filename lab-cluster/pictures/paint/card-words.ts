// What cards and pods say in their hover and to a screen reader.
import { upperFirst } from '../../base/text/phrases.ts';
import type { Card, PodTile, Tag, WorkloadFacts } from '../diagram-types.ts';
import { callersText } from '../layout/card-sizes.ts';
import { stateWords } from '../legend/states.ts';
import { changeText } from './changes.ts';
import { problemState, type Situation } from './situation.ts';

const PRESENCE = { exists: '', planned: 'not applied yet', missing: 'does not exist', elsewhere: 'not in these files' };

/** Everything that the card may have shortened or left out, one fact in each line. */
export function cardLines(situation: Situation, card: Card): readonly string[] {
  const { kind, name, namespace, workload, labels } = card;
  const title =
    card.role === 'outside'
      ? name
      : `${kind} ${name}${situation.layout.frames.length > 0 && namespace !== '' ? ` in ${namespace}` : ''}`;
  const callers = card.role === 'service' ? situation.placed.get(card.key)?.users : undefined;
  return [
    title,
    PRESENCE[card.presence],
    workload === undefined ? '' : readyCount(workload.count),
    workload === undefined ? '' : (statusWords(workload)[0] ?? ''),
    ...card.facts,
    card.serviceType === undefined || card.facts.includes(card.serviceType) ? '' : card.serviceType,
    callers === undefined ? '' : callersText(callers),
    labels.length === 0 ? '' : `${card.role === 'service' ? 'selects' : 'labels'} ${labels.join(', ')}`,
    ...(card.images ?? []).map((image) => `image ${image}`),
    ...(card.changes ?? []).map(changeText),
    ...(situation.problemsOf.get(card.key) ?? []).map(
      (problem) => `${upperFirst(problemState(situation, problem))}: ${problem.title}`,
    ),
  ].filter((line) => line !== '');
}

/** The longest first. The state of a workload in trouble comes before Kubernetes' reason. */
export function statusWords({ trouble, status }: WorkloadFacts): readonly string[] {
  return trouble === undefined ? [status] : stateWords(trouble, status);
}

export function readyCount(count: string): string {
  return /^\d+\/\d+$/.test(count) ? `${count} ready` : count;
}

export function tagText({ text, draft }: Tag): string {
  return draft === undefined ? text : `${text} (not applied yet)`;
}

export function podLabel({ name, state, isOld, isRemoved, note }: PodTile): string {
  const facts = new Set([
    state,
    isOld && !note.startsWith('old') ? 'old version' : '',
    note,
    isRemoved ? 'Apply would remove it' : '',
  ]);
  return `Pod ${name}: ${[...facts].filter((fact) => fact !== '').join(', ')}`;
}
