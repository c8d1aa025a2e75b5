// Why can a pod not be evicted? The status of its PodDisruptionBudget allows no disruption, or it has several budgets.
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../../api/policy/pod-disruption-budget/kind.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { coversPod } from '../../../api/policy/pod-disruption-budget/covers-pod.ts';
import { conditionOf } from '../../view-model/loop-row.ts';
import type { Advised, Diagnosed } from '../diagnosis.ts';
import { selectedPods } from '../healthy/users.ts';
import { ownMistakes } from '../mistakes.ts';
import { type Ask, defineQuestion, type Remark, type WhySource } from '../question.ts';
import { budgetCauses, type EvictionBlock } from '../wording/node-not-ready.ts';

export const budgetRefuses = defineQuestion<PodDisruptionBudget>({
  kinds: ['PodDisruptionBudget'],
  cause: 'eviction-blocked',
  answer(budget, source, ask) {
    const refused = coveredPods(budget, source).filter((pod) => source.wasEvictionRefused?.(pod));
    const block = evictionBlock(refused, source, ask);
    return block && budgetCauses.refusesEviction({ block });
  },
});

/** For a budget that no eviction has met yet. */
export function budgetRemarks(object: KubeObject, source: WhySource, ask: Ask): readonly Remark[] {
  if (object.kind !== 'PodDisruptionBudget' || ownMistakes(object, source).length > 0) return [];
  const block = evictionBlock(coveredPods(object as PodDisruptionBudget, source), source, ask);
  return block === undefined
    ? []
    : [{ ...budgetCauses.allowsNone({ block }), outcome: 'note', facts: { cause: 'eviction-blocked' } }];
}

/** For the first of the pods that the API server would not evict now. */
export function evictionBlock(pods: readonly Pod[], source: WhySource, ask: Ask): EvictionBlock | undefined {
  for (const pod of pods.filter((each) => isPodActive(each) && each.status.phase !== 'Pending')) {
    const budgets = source
      .list<PodDisruptionBudget>('poddisruptionbudgets', pod.metadata.namespace)
      .filter((each) => coversPod(each, pod));
    const [budget, second] = budgets;
    if (second !== undefined) return { pod, budgets, reason: budgetCauses.several() };
    if (budget !== undefined && protects(budget, pod)) return { pod, budgets, reason: reasonOf(budget, source, ask) };
  }
  return undefined;
}

function protects({ spec, status }: PodDisruptionBudget, pod: Pod): boolean {
  const isMet = status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0;
  if (!isPodReady(pod) && (isMet || spec.unhealthyPodEvictionPolicy === 'AlwaysAllow')) return false;
  return status.observedGeneration !== undefined && status.disruptionsAllowed <= 0;
}

function reasonOf(budget: PodDisruptionBudget, source: WhySource, ask: Ask): Diagnosed<Advised> {
  const { conditions, expectedPods, desiredHealthy } = budget.status;
  const pods = coveredPods(budget, source);
  const allowed = conditionOf(conditions, 'DisruptionAllowed');
  if (allowed?.reason === 'SyncFailed') return budgetCauses.uncounted({ message: allowed.message ?? '' });
  const bare = pods.find((pod) => controllerOf(pod) === undefined);
  if (expectedPods === 0 && bare !== undefined) return budgetCauses.unmanaged({ podName: bare.metadata.name });
  const unready = pods.find((pod) => !isPodReady(pod));
  const needsAll = desiredHealthy >= expectedPods;
  return budgetCauses.tooFewReady({
    budget,
    needsAll,
    podName: unready?.metadata.name,
    found: unready && ask(unready),
  });
}

function coveredPods(budget: PodDisruptionBudget, source: WhySource): readonly Pod[] {
  return budget.spec.selector === undefined
    ? []
    : selectedPods(budget, budget.spec.selector, source).filter(isPodActive);
}
