// The strategy of an update stops all pods before a new one is ready.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { wantedPods } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';

const words = defineWording({
  recreate: () => ({ because: 'the strategy Recreate stops all pods before it starts new ones' }),
  allUnavailable: ({ most }: { most: string }) => ({
    because: `maxUnavailable: ${most} lets the update stop all pods before a new one is ready`,
  }),
});

export const allPodsReplaced = defineCause({
  name: 'all-pods-replaced',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'no-pods') || run.disturbance !== 'update') return undefined;
    // No limit can keep the only pod of a StatefulSet.
    if (symptom.object.kind === 'StatefulSet' && wantedPods(symptom) === 1) return undefined;
    const strategy = ['spec', symptom.object.kind === 'Deployment' ? 'strategy' : 'updateStrategy'];
    if (valueAt(symptom.object, [...strategy, 'type']) === 'Recreate') return { field: [...strategy, 'type'], ...words.recreate() };
    const field = [...strategy, 'rollingUpdate', 'maxUnavailable'];
    const most = String(valueAt(symptom.object, field));
    const stopsAll =
      most === '100%' ||
      Number(most) >= wantedPods(symptom) ||
      (wantedPods(symptom) === 1 && valueAt(symptom.object, [...strategy, 'rollingUpdate', 'maxSurge']) === 0);
    return stopsAll ? { field, ...words.allUnavailable({ most }) } : undefined;
  },
});
