// Default values for a HorizontalPodAutoscaler. Models pkg/apis/autoscaling/v2/defaults.go.
import type { Editable, WithoutDefaults } from '../../shared/object/writable.ts';
import type { AutoscalerSpec, HorizontalPodAutoscaler, MetricSpec } from './types.ts';

const CPU_PERCENT = 80;
const PERIOD_SECONDS = 15;

/** Without metrics, an autoscaler aims at 80 % of the requested CPU. */
export function defaultMetrics(): MetricSpec[] {
  return [
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: CPU_PERCENT } } },
  ];
}

export function setAutoscalerDefaults(autoscaler: WithoutDefaults<HorizontalPodAutoscaler>): void {
  autoscaler.status ??= { desiredReplicas: 0, currentMetrics: null };
  const spec: Editable<Partial<AutoscalerSpec>> = (autoscaler.spec ??= {});
  spec.scaleTargetRef ??= { kind: '', name: '' };
  spec.maxReplicas ??= 0;
  spec.minReplicas ??= 1;
  if ((spec.metrics ?? []).length === 0) spec.metrics = defaultMetrics();
  if (spec.behavior === undefined) return;
  spec.behavior = {
    scaleUp: {
      stabilizationWindowSeconds: 0,
      selectPolicy: 'Max',
      policies: [
        { type: 'Pods', value: 4, periodSeconds: PERIOD_SECONDS },
        { type: 'Percent', value: 100, periodSeconds: PERIOD_SECONDS },
      ],
      ...spec.behavior.scaleUp,
    },
    scaleDown: {
      selectPolicy: 'Max',
      policies: [{ type: 'Percent', value: 100, periodSeconds: PERIOD_SECONDS }],
      ...spec.behavior.scaleDown,
    },
  };
}
