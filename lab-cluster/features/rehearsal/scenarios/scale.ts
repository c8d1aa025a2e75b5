// Adds pods to each workload, and removes them again. A workload with data of its own scales only if it has an
// autoscaler.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { autoscalersOf } from '../../../manifests/application/hazards/reading/replicas.ts';
import { MAX_ADDED_PODS } from '../release/sizing.ts';
import { holdsOwnData } from '../run/data-folders.ts';
import { underTraffic } from '../run/traffic.ts';
import { wantedPods } from '../run/workloads.ts';
import { defineScenario } from './scenario.ts';

export const scale = defineScenario({
  name: 'scale',
  series: 'pods',
  summary: 'each workload scales up, then back down',
  play(run) {
    const steps = run.workloads.flatMap((workload) => {
      const { object } = workload;
      const [scaler] = autoscalersOf(object, run.application.around);
      if (valueAt(object, ['spec', 'replicas']) === undefined || (scaler === undefined && holdsOwnData(run, workload)))
        return [];
      const low = wantedPods(workload);
      const high = Math.min(scaler?.spec.maxReplicas ?? low + 1, low + MAX_ADDED_PODS);
      return high > low ? [{ object, scaler, low, high }] : [];
    });
    if (steps.length === 0) return 'skipped';
    return underTraffic(run, 'scaling', () => {
      for (const level of ['high', 'low'] as const) {
        for (const { object, scaler, [level]: replicas } of steps) {
          // Otherwise the autoscaler would undo the change.
          if (scaler !== undefined) run.patch(scaler, { spec: { minReplicas: replicas, maxReplicas: replicas } });
          run.patch(object, { spec: { replicas } });
        }
        run.settle();
        // The new pods get requests before they are removed.
        if (level === 'high') run.wait(15);
      }
    });
  },
});
