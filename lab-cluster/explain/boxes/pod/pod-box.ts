// Builds the box of a pod from its facts.
import { printedReadiness, printedRestarts, printedStatus } from '../../../api/core/pod/printed-status.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Look } from '../../../pictures/diagram-types.ts';
import type { BoxAddress } from '../../../pictures/inside/box-types.ts';
import type { PodBox, PodContainer } from '../../../pictures/inside/pod-types.ts';
import { podHealth } from '../../view-model/pod-health.ts';
import { judgedState } from '../../view-model/judged-state.ts';
import { blamedField } from './blamed-field.ts';
import { editsOf } from './config-edit.ts';
import { containerAt } from './containers.ts';
import { historyOf } from './history.ts';
import { specPath } from './manifest-paths.ts';
import { servicesOf } from './network.ts';
import { isGone, membersOf, type PodFacts, recordsOf } from './pod-facts.ts';
import { pointOf } from './point/point.ts';
import { lifeOf } from './runs.ts';
import { sourcesOf, volumesOf } from './volumes.ts';

const MAX_PROBLEM_LENGTH = 200;

export function podBoxOf(facts: PodFacts, address: BoxAddress, look: Look | undefined): PodBox {
  const { pod, owner, atUs, nowUs } = facts;
  const { name, namespace = '', uid } = pod.metadata;
  const node = pod.spec.nodeName || undefined;
  const lives = membersOf(pod).map((member) => lifeOf(facts, member));
  const containersIn = (moment: PodFacts): readonly PodContainer[] =>
    lives.map((life) => containerAt(moment, life, lives));
  const containers = containersIn(facts);
  const present =
    atUs === nowUs ? containers : containersIn({ ...facts, atUs: nowUs, pod: facts.versions.at(-1)?.value ?? pod });
  const [services, edits] = [servicesOf(facts), editsOf(facts, lives)];
  const [ready = 0, total = 0] = printedReadiness(pod).split('/').map(Number);
  const key = `pods/${keyOf(pod)}`;
  const run = recordsOf(facts, 'run').findLast(({ sandbox }) => sandbox.createdAtUs <= atUs);
  const hasSandbox = !isGone(facts) && !isPodTerminal(pod) && (run ?? pod.status.podIP) !== undefined;
  const parts: Omit<PodBox, 'point' | 'focus'> = {
    kind: 'pod',
    address,
    atUs,
    title: `Pod ${name}`,
    parent: node === undefined ? undefined : { label: node, address: { kind: 'node', name: node, follows: key } },
    subject: { object: key },
    ...{ key, uid, namespace, name, look, node, total, containers, services },
    manifest: `${owner.kind.toLowerCase()}s/${keyOf(owner)}`,
    status: isGone(facts) ? 'Deleted' : printedStatus(pod, facts.release),
    ready: isGone(facts) ? 0 : ready,
    restarts: Number.parseInt(printedRestarts(pod, 0), 10),
    state: stateOf(facts),
    life: stageOf(facts),
    restartPolicy: pod.spec.restartPolicy ?? 'Always',
    verdict: facts.why?.verdict ?? verdictOfStatus(facts, containers),
    problem: problemOf(facts),
    blamed: blamedField(facts),
    isNodeLost: facts.isNodeLost,
    volumes: volumesOf(facts, lives, edits),
    sources: sourcesOf(facts, lives, edits),
    ip: pod.status.podIP,
    isHostNetwork: pod.spec.hostNetwork === true,
    networkPath: specPath(owner, 'hostNetwork'),
    pause: hasSandbox ? { nodePid: run?.pausePid } : undefined,
    history: historyOf(facts, { lives, services, edits, present }),
  };
  return { ...parts, ...pointOf(facts, parts) };
}

function stateOf(facts: PodFacts): PodBox['state'] {
  if (isGone(facts)) return 'stopping';
  const state = judgedState(facts.pod, facts.why);
  return facts.isNodeLost && state !== 'stopping' && state !== 'done' ? 'waiting' : state;
}

function stageOf(facts: PodFacts): PodBox['life'] {
  const { pod } = facts;
  if (isGone(facts)) return 'deleted';
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating';
  return isPodTerminal(pod) ? 'finished' : pod.spec.nodeName ? 'active' : 'unscheduled';
}

function verdictOfStatus(facts: PodFacts, containers: readonly PodContainer[]): PodBox['verdict'] {
  const { health } = podHealth(facts.pod);
  if (isGone(facts) || health === 'waiting' || health === 'ended') return 'waiting';
  return health === 'broken' ? health : containers.some(({ isAssumed }) => isAssumed) ? 'assumed' : 'works';
}

function problemOf(facts: PodFacts): PodBox['problem'] {
  const { why } = facts;
  if (why?.short === undefined || why.standing === 'past' || why.standing === 'idle') return undefined;
  if (why.verdict === 'waiting' && (why.cause?.name === 'starting' || why.cause?.name === 'terminating'))
    return undefined;
  const { because, cause, headline } = why.short;
  // The scheduler's message names no label, taint or amount.
  const detailed =
    facts.pod.spec.nodeName || why.steps[0] === undefined
      ? undefined
      : `${headline}. ${why.steps[0].replace(/\.$/, '')}`;
  const text =
    [detailed, because, cause].find((each) => each !== undefined && each.length <= MAX_PROBLEM_LENGTH) ?? headline;
  return { text, container: why.cause?.container };
}
