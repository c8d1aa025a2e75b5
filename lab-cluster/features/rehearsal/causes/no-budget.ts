// Drains evict the last ready pod of a workload that has no budget.
import { defineCause, defineWording, isLoss } from './cause.ts';
import { budgetsOf } from './evidence.ts';

const words = defineWording({
  unprotected: () => ({ because: 'no PodDisruptionBudget selects its pods, so drains evict the last one before a replacement is ready' }),
});

export const noBudget = defineCause({
  name: 'no-budget',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'no-pods') || run.disturbance !== 'eviction' || budgetsOf(run, symptom.workload).length > 0) return undefined;
    return { field: ['spec', 'replicas'], ...words.unprotected() };
  },
});
