// What the texts of the view say about a pod, and how far it has come, which decides what its menu offers.
import type { PodRow } from '../../lab-cluster/index.ts';
import { podState, stateWords } from '../../lab-cluster/pictures/legend/states.ts';
import { plural } from './format.ts';

export type PodLook = 'ready' | 'starting' | 'pending' | 'broken' | 'terminating' | 'ended' | 'notReady';

export function podLook(pod: PodRow): PodLook {
  if (pod.terminating) {
    return 'terminating';
  }
  if (pod.lost === 'machine') {
    return 'notReady';
  }
  if (pod.health === 'broken') {
    return 'broken';
  }
  if (pod.node === '') {
    return 'pending';
  }
  if (pod.ready) {
    return 'ready';
  }
  if (pod.status === 'Completed' || pod.status === 'Succeeded') {
    return 'ended';
  }
  return pod.containers.some((dot) => dot.state === 'running' || dot.state === 'ready') ? 'notReady' : 'starting';
}

const lostReasons = { machine: 'its node is off', node: 'its node is not ready' } as const;

/** The legend's word for its state, and the reason where that says more: `failing: CrashLoopBackOff`. */
export function podWords(pod: PodRow): string {
  const state = podState(pod);
  const reason = pod.lost === undefined ? pod.healthReason || pod.status : lostReasons[pod.lost];
  return stateWords(state, state === 'ready' || reason === 'Running' ? '' : reason)[0] ?? state;
}

/** The text for screen readers. */
export function podLabel(pod: PodRow): string {
  const ready = pod.containers.filter((dot) => dot.state === 'ready').length;
  const words = podWords(pod);
  const version = pod.version === undefined ? '' : `, ${pod.version} version`;
  return `${pod.name}, ${ready} of ${plural(pod.containers.length, 'container')} ready${words === 'ready' ? '' : `, ${words}`}${version}${pod.isAssumed === true ? ', assumed' : ''}`;
}

/** `2 old, 1 new` for each workload in a rollout. */
export function rollouts(pods: Iterable<PodRow>): ReadonlyMap<string, string> {
  const counts = new Map<string, { old: number; new: number }>();
  for (const { workload, version } of pods) {
    if (version === undefined) continue;
    const known = counts.get(workload) ?? { old: 0, new: 0 };
    known[version]++;
    counts.set(workload, known);
  }
  return new Map([...counts].map(([workload, amounts]) => [workload, `${amounts.old} old, ${amounts.new} new`]));
}

export function podObject(pod: Pick<PodRow, 'namespace' | 'name'>): string {
  return `pods/${pod.namespace}/${pod.name}`;
}
