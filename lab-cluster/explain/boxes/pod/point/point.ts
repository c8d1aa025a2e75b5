// Chooses what the card of a pod says, and about which container. The first rule that applies makes the point.
import type { PodPoint } from '../../../../pictures/inside/pod-history-types.ts';
import type { PodBox, PodContainer } from '../../../../pictures/inside/pod-types.ts';
import { covers } from '../periods.ts';
import type { PodFacts } from '../pod-facts.ts';
import { faultPoint, memoryPoint, probePoint, problemPoint, restartedPoint, wrongPortPoint } from './failing.ts';
import type { Draft, Situation } from './situation.ts';
import { stoppingPoint } from './stopping.ts';
import { assumedPoint, configPoint, linuxPoint, partsPoint, stagePoint, throttledPoint } from './working.ts';

const RULES = [
  linuxPoint,
  stoppingPoint,
  lostNodePoint,
  memoryPoint,
  probePoint,
  faultPoint,
  configPoint,
  restartedPoint,
  problemPoint,
  stagePoint,
  wrongPortPoint,
  throttledPoint,
  assumedPoint,
];
const TONES: Readonly<Record<PodBox['verdict'], PodPoint['tone']>> = {
  works: 'plain',
  waiting: 'waiting',
  broken: 'bad',
  assumed: 'assumed',
};

export function pointOf(facts: PodFacts, box: Situation['box']): Pick<PodBox, 'point' | 'focus'> {
  const situation = { facts, box, focus: focusOf(box) };
  const draft =
    RULES.reduce<Draft | undefined>((found, rule) => found ?? rule(situation), undefined) ?? partsPoint(situation);
  const tone = box.verdict === 'broken' ? 'bad' : (draft.tone ?? TONES[box.verdict]);
  const cardActions = draft.cardActions.filter((cardAction) => typeof cardAction === 'object');
  return { focus: situation.focus.name, point: { badge: 'pod', ...draft, tone, cardActions } };
}

function lostNodePoint({ box }: Situation): Draft | undefined {
  if (!box.isNodeLost || box.problem !== undefined || box.life !== 'active') return undefined;
  const sentence = [`The kubelet on ${box.node} `, { strong: 'cannot report' }, '.'];
  return {
    topic: 'problem',
    tone: 'waiting',
    badge: 'kubelet',
    sentence,
    note: 'This is the last status that it sent.',
    cardActions: [],
  };
}

function focusOf({ containers, problem, history, services, atUs }: Situation['box']): PodContainer {
  const { edit, deletion } = history;
  const isDeleted = deletion !== undefined && deletion.atUs <= atUs;
  const runsOf = (name: string) => history.containers.find((each) => each.name === name)?.runs ?? [];
  const serves = ({ ports }: PodContainer): boolean =>
    ports.some(({ port }) => services.some(({ targetPorts }) => targetPorts.includes(port)));
  const reasons: readonly ((container: PodContainer) => boolean)[] = [
    ({ name }) => name === problem?.container,
    ({ stopping }) => stopping?.step === 'SIGTERM ignored',
    ({ name }) =>
      isDeleted &&
      runsOf(name).some((run) => covers(run, deletion.atUs) && !covers(run, atUs) && run.exit?.by === 'grace'),
    (container) => isDeleted && serves(container),
    ({ isFailing, role }) => isFailing && role !== 'ephemeral',
    ({ faults, probes }) => faults.length > 0 || probes.some(({ failures }) => failures > 0),
    ({ role, state }) => role === 'init' && state === 'running',
    ({ name }) => name === edit?.container && edit.atUs <= atUs,
    ({ restarts, state, startedUs = 0 }) => restarts > 0 && state === 'running' && startedUs >= history.fromUs,
    ({ cpu }) => cpu.isThrottled === true,
    ({ isAssumed, role }) => isAssumed && (role === 'main' || role === 'sidecar'),
    serves,
  ];
  const mainFirst = containers.toSorted((a, b) => Number(b.role === 'main') - Number(a.role === 'main'));
  // Validation requires a container.
  return reasons.flatMap((reason) => mainFirst.filter(reason))[0] ?? (mainFirst[0] as PodContainer);
}
