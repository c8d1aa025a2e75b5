// Each apply writes `replicas` again, and so undoes the work of an autoscaler.
import type { HorizontalPodAutoscaler } from '../../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { hasWrittenReplicas } from '../../manifest-object.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { nameOf } from '../reading/neighbours.ts';
import { autoscalersOf } from '../reading/replicas.ts';

const causes = defineWording({
  resetsReplicas: ({
    replicas,
    scaler,
    path,
  }: {
    replicas: number;
    scaler: HorizontalPodAutoscaler;
    path: readonly string[];
  }) => ({
    state: `drops to ${counted(replicas, 'pod')} at each apply`,
    because: `${nameOf(scaler)} scales it up to ${scaler.spec.maxReplicas} pods, and replicas resets that count`,
    repair: { ...safe('Remove replicas, and let minReplicas set the lowest count'), edits: [{ op: 'remove', path }] },
  }),
});

export const fixedReplicas = defineRule<Finding>({
  kinds: ['Deployment', 'StatefulSet'],
  *find(object, around) {
    if (around.scope === 'cluster' || !hasWrittenReplicas(object)) return;
    const path = ['spec', 'replicas'];
    const replicas = Number(valueAt(object, path));
    const scaler = autoscalersOf(object, around).find(({ spec }) => spec.maxReplicas > replicas);
    // An autoscaler leaves a workload with 0 replicas alone.
    if (scaler === undefined || replicas === 0) return;
    yield {
      name: 'replicas-beside-autoscaler',
      outcome: 'can-hang',
      heading: 'Can lose pods',
      object,
      path,
      ...causes.resetsReplicas({ replicas, scaler, path }),
    };
  },
});
