// Checks that a disruption budget allows no more than its healthy pods can spare, and that each eviction of a ready pod
// uses up one allowed disruption.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { type CheckerFactory, objectsOf } from './checker.ts';

export const budgets: CheckerFactory = () => {
  /** `budget's uid, pod's name` for each disruption that a budget has granted and that no eviction has used yet. */
  const granted = new Set<string>();

  function checkBudget(
    { metadata, status }: PodDisruptionBudget,
    before: PodDisruptionBudget | undefined,
  ): readonly string[] {
    if (status.disruptionsAllowed === (before?.status.disruptionsAllowed ?? 0) - 1)
      for (const pod of Object.keys(status.disruptedPods ?? {})) granted.add(`${metadata.uid} ${pod}`);
    const spare = Math.max(0, status.currentHealthy - status.desiredHealthy);
    const isRight = status.disruptionsAllowed >= 0 && status.disruptionsAllowed <= spare;
    return isRight
      ? []
      : [`budget ${metadata.name}: allows ${status.disruptionsAllowed} disruptions, but can spare ${spare} pods`];
  }

  return {
    name: 'disruption budgets are respected',
    onChange({ object, plural, next, previous }, world) {
      if (next === undefined) return [];
      if (plural === 'poddisruptionbudgets')
        return checkBudget(next as PodDisruptionBudget, previous as PodDisruptionBudget | undefined);
      if (plural !== 'pods' || previous === undefined || !isEvictedNow(next as Pod, previous as Pod)) return [];
      return objectsOf<PodDisruptionBudget>(world, 'poddisruptionbudgets')
        .filter(
          (budget) => covers(budget, next as Pod) && !granted.delete(`${budget.metadata.uid} ${next.metadata.name}`),
        )
        .map((budget) => `${object}: evicted without a disruption that ${budget.metadata.name} allowed`);
    },
  };
};

function isEvictedNow(pod: Pod, before: Pod): boolean {
  const isEvicted = ({ status }: Pod): boolean =>
    (status.conditions ?? []).some(({ reason }) => reason === 'EvictionByEvictionAPI');
  return isEvicted(pod) && !isEvicted(before) && isPodReady(before) && before.metadata.deletionTimestamp === undefined;
}

function covers({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean {
  return (
    metadata.namespace === pod.metadata.namespace &&
    spec.selector !== undefined &&
    matchesSelector(spec.selector, pod.metadata.labels)
  );
}
