// Says in one sentence what Apply would do with a draft, for the card of the cluster view. Pure.
import type { Effect, Forecast } from '../../lab-cluster/index.ts';
import { counted, listed } from '../../lab-cluster/base/text/phrases.ts';
import type { DraftForecast } from '../../lab-cluster/pictures/draft/draft-types.ts';
import { obstacleWords, rejectedEndings, wordsOf } from '../editor/lenses/effect-words.ts';

type Words = Pick<DraftForecast, 'sentence' | 'caveat' | 'outcome'>;

/** More objects are only counted. */
const MAX_NAMED = 3;

/** The sentence has these effects, or the rows below it do. */
const TOLD: ReadonlySet<Effect['type']> = new Set([
  'creates',
  'changes',
  'replacesPods',
  'addsPods',
  'removesPods',
  'suspends',
  'resumes',
  'changesServiceType',
  'resizesClaim',
]);

/** `objects` are those that differ from the cluster. */
export function forecastWords(objects: readonly Forecast[], title: string): Words {
  if (objects.length === 0)
    return { outcome: 'nothing', sentence: `The cluster already matches **${title}**, so Apply would change nothing.` };
  const [webhook] = objects.flatMap(({ webhooks }) => webhooks);
  const doubt = webhook && `The webhook ${webhook} wasn’t asked, and may change the result.`;
  const rejected = objects.find(({ rejection }) => rejection !== undefined);
  if (rejected?.rejection !== undefined) {
    const [ending = ''] = rejectedEndings(rejected.rejection, webhook ? 'may' : 'will');
    const { cause, message } = rejected.rejection;
    const sentence =
      cause === 'namespace' ? `${named(rejected)}${ending.slice(1)}.` : `The Apply of ${named(rejected)}${ending}.`;
    return { outcome: 'rejected', sentence, caveat: cause === 'other' ? message : doubt };
  }
  if (objects.some(({ isUnknown }) => isUnknown))
    return { outcome: 'applies', sentence: 'The API server can’t say right now what Apply would do.', caveat: doubt };
  const stopped = objects.find(({ obstacle }) => obstacle !== undefined);
  if (stopped?.obstacle !== undefined && !webhook) {
    const { texts, note } = obstacleWords(stopped.obstacle, stopped.effects);
    return { outcome: 'fails', sentence: `After Apply, **${stopped.names.name}**’s ${texts[0]}.`, caveat: note };
  }
  return { outcome: 'applies', sentence: `Apply will ${changesText(objects)}.`, caveat: doubt ?? sideEffect(objects) };
}

function named({ names }: Forecast): string {
  return `${names.kind} **${names.name}**`;
}

function changesText(objects: readonly Forecast[]): string {
  const created = objects.filter(({ relation }) => relation === 'absent');
  const changed = objects.filter(({ relation }) => relation !== 'absent');
  const creates = created.length > MAX_NAMED ? counted(created.length, 'object') : listed(created.map(named));
  const clauses = [
    ...(created.length === 0 ? [] : [`create ${creates}`]),
    ...(changed.length > 2 ? [`change ${counted(changed.length, 'object')}`] : changed.map(changeOf)),
  ];
  return clauses.join('. It will also ');
}

function changeOf(forecast: Forecast): string {
  const { effects, names } = forecast;
  const name = `**${names.name}**`;
  const has = (type: Effect['type']): boolean => effects.some((each) => each.type === type);
  const countOf = (type: 'addsPods' | 'removesPods'): number =>
    effects.reduce((sum, each) => sum + (each.type === type ? each.count : 0), 0);
  const [added, removed] = [countOf('addsPods'), countOf('removesPods')];
  const replaced = effects.find((each) => each.type === 'replacesPods');
  if (replaced !== undefined) {
    const { count, isAtOnce } = replaced;
    const isAll = removed === 0 && !has('keepsPods');
    const all = count === undefined || count === 1 ? `the ${count ? 'pod' : 'pods'}` : `the ${count} pods`;
    // A StatefulSet replaces one pod after the other, and so does a DaemonSet by default.
    const pace = names.kind === 'Deployment' ? ', a few at a time' : ', step by step';
    return [
      `replace ${isAll || count === undefined ? all : counted(count, 'pod')} of ${name}`,
      isAtOnce ? ', with downtime' : '',
      isAtOnce || count === 1 ? '' : pace,
      added > 0 ? `, and add ${added} more` : '',
      removed > 0 ? `, and remove ${removed} more` : '',
    ].join('');
  }
  if (has('suspends') || has('resumes')) return `${has('suspends') ? 'suspend' : 'resume'} ${named(forecast)}`;
  if (added > 0) return `add ${counted(added, 'pod')} to ${name}`;
  return removed > 0 ? `remove ${counted(removed, 'pod')} from ${name}` : `change ${named(forecast)}`;
}

/** The first effect that is easy to overlook. */
function sideEffect(objects: readonly Forecast[]): string | undefined {
  const effect = objects.flatMap(({ effects }) => effects).find(({ type }) => !TOLD.has(type));
  if (effect === undefined) return undefined;
  const { texts, note = '' } = wordsOf(effect);
  const hasSubject = effect.type === 'keepsOldValue' || effect.type === 'autoscaled';
  return `${hasSubject ? 'But' : 'It then'} ${texts[0]}. ${note}`.trim();
}
