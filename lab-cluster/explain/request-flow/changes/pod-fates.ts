// Sorts the pods that an action has written by their workload, and by what became of them.
import { isPodReady, isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { totalOf } from '../../../pictures/layout/lists.ts';
import { slot } from '../../../base/sim/machine.ts';
import { topOwner } from '../owners.ts';
import type { Comparison } from './comparison.ts';

/** `passed`: the action created and removed it. `placed`: it had been waiting for a node. */
type Fate =
  'created' | 'removed' | 'passed' | 'released' | 'adopted' | 'placed' | 'recovered' | 'restarted' | 'unready';

export type PodFates = Readonly<Record<Fate, Pod[]>> & {
  /** The top controller, or the pod itself. */
  readonly owner: string;
};

export function podFates(comparison: Comparison): readonly PodFates[] {
  const { source, tree, untilUs } = comparison;
  const written = new Set(comparison.own.map(({ object }) => object));
  const byOwner = new Map<string, PodFates>();
  const fatesOf = (pod: Pod, timeUs: number): PodFates => {
    // A CronJob owns the Job that a user has made from it, but did not start it.
    const job = `jobs/${pod.metadata.namespace}/${controllerOf(pod)?.name}`;
    const owner =
      controllerOf(pod)?.kind === 'Job' && written.has(job) ? job : topOwner(source, podPath(pod), pod, timeUs);
    return slot(byOwner, owner, () => noFates(owner));
  };
  for (const { object, before, after, last, atUs } of comparison.edits<Pod>('pods')) {
    // A status that the kubelet sends by itself has no cause in the action.
    const stored = source.objectAt<Pod>(object, Math.min(untilUs, tree.undisturbedUntilUs(object)));
    const now = after && stored?.metadata.uid === after.metadata.uid ? stored : after;
    const isSame = before?.metadata.uid === last.metadata.uid;
    const stays = now !== undefined && now.metadata.deletionTimestamp === undefined;
    if (!isSame) fatesOf(last, atUs)[stays ? 'created' : 'passed'].push(now ?? last);
    if (before === undefined) continue;
    const fate = isSame && stays ? fateInPlace(before, now) : 'removed';
    const fates = fate === 'adopted' ? fatesOf(last, untilUs) : fatesOf(before, tree.startUs);
    if (fate !== undefined) fates[fate].push(isSame ? (now ?? last) : before);
  }
  return [...byOwner.values()];
}

export function podPath(pod: Pod): string {
  return `pods/${keyOf(pod)}`;
}

function noFates(owner: string): PodFates {
  return {
    owner,
    created: [],
    removed: [],
    passed: [],
    released: [],
    adopted: [],
    placed: [],
    recovered: [],
    restarted: [],
    unready: [],
  };
}

function fateInPlace(before: Pod, now: Pod): Fate | undefined {
  const restarts = ({ status }: Pod): number =>
    totalOf(status.containerStatuses ?? [], ({ restartCount }) => restartCount);
  if (controllerOf(before)?.uid !== controllerOf(now)?.uid) return controllerOf(now) ? 'adopted' : 'released';
  if (now.status.reason === 'Evicted' && !isPodTerminal(before)) return 'removed';
  if (!before.spec.nodeName && now.spec.nodeName) return 'placed';
  if (!isPodReady(before)) return isPodReady(now) ? 'recovered' : undefined;
  if (restarts(now) > restarts(before)) return 'restarted';
  return isPodReady(now) || isPodTerminal(now) ? undefined : 'unready';
}
