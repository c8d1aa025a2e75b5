// Adds a second pod, with the rules that keep one of the two running.
import { isLoss } from '../causes/cause.ts';
import { ZONE_KEY } from '../run/placement.ts';
import { budgetPlan } from './add-budget.ts';
import { defineRepair, editing, joined } from './repair.ts';
import { spreadPlan } from './spread.ts';

export const secondReplica = defineRepair({
  causes: ['single-replica'],
  plan({ symptom, explanation: { object, field = [] }, run }) {
    if (!isLoss(symptom)) return undefined;
    const { workload } = symptom;
    const isSpread = workload.spec.topologySpreadConstraints?.some(({ topologyKey }) => topologyKey === ZONE_KEY) === true;
    const second = editing(object ?? workload.object, `Set ${field.at(-1)} to 2, if the program can run twice`, [
      { op: 'set', path: field, value: 2 },
    ]);
    return joined([second, isSpread ? undefined : spreadPlan(workload), budgetPlan(run, workload)]);
  },
});
