// Drains evict the last ready pod of a workload, and its budget allows that.
import { defineCause, isLoss } from './cause.ts';
import { budgetsOf, limitOf } from './evidence.ts';

export const looseBudget = defineCause({
  name: 'loose-budget',
  verdict: 'finding',
  explain(symptom, run) {
    const [budget] = isLoss(symptom, 'no-pods') && run.disturbance === 'eviction' ? budgetsOf(run, symptom.workload) : [];
    if (budget === undefined) return undefined;
    const { field, text } = limitOf(budget);
    return {
      object: budget,
      field,
      because: `PodDisruptionBudget ${budget.metadata.name} has ${text}, which lets drains evict all its pods`,
    };
  },
});
