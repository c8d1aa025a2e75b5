// The API server evicts no pod that several budgets select.
import { listed } from '../../../base/text/phrases.ts';
import { workloadOf } from '../../../clients/application/workload.ts';
import { defineCause } from './cause.ts';
import { budgetsOf } from './evidence.ts';

export const overlappingBudgets = defineCause({
  name: 'overlapping-budgets',
  verdict: 'finding',
  explain(symptom, run) {
    const workload = symptom.type === 'not-evicted' ? workloadOf(symptom.object) : undefined;
    const budgets = workload === undefined ? [] : budgetsOf(run, workload);
    if (budgets.length < 2) return undefined;
    const because = `the budgets ${listed(budgets.map(({ metadata }) => metadata.name))} select the same pod, so the API server refuses to evict it`;
    return { object: budgets.at(-1), field: ['spec', 'selector'], because, advice: 'Keep one PodDisruptionBudget for these pods' };
  },
});
