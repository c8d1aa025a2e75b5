// Drains evict the last ready pod of a workload, and its budget allows that.
import { defineCause, defineWording, isLoss } from './cause.ts';
import { budgetsOf, limitOf } from './evidence.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';

const words = defineWording({
  allowsAll: ({ budget }: { budget: KubeObject }) => ({
    because: `PodDisruptionBudget ${budget.metadata.name} has ${limitOf(budget).text}, which lets drains evict all its pods`,
  }),
});

export const looseBudget = defineCause({
  name: 'loose-budget',
  verdict: 'finding',
  explain(symptom, run) {
    const [budget] = isLoss(symptom, 'no-pods') && run.disturbance === 'eviction' ? budgetsOf(run, symptom.workload) : [];
    if (budget === undefined) return undefined;
    const { field } = limitOf(budget);
    return { object: budget, field, ...words.allowsAll({ budget }) };
  },
});
