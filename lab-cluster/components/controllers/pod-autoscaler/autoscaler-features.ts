// The rules of an autoscaler that depend on the release: its own tolerances, and scaling to zero and back.
// Models tolerancesForHpa and shouldComputeMetricsForZeroReplicas of pkg/controller/podautoscaler/horizontal.go.
import type {
  AutoscalerSpec,
  HorizontalPodAutoscaler,
  ScalingRules,
} from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { parseQuantity } from '../../../api/shared/quantities/quantity.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { conditionOf } from '../shared/conditions.ts';
import type { Tolerances } from './autoscaler-replicas.ts';

export function tolerancesOf({ behavior }: AutoscalerSpec, release: Release): Tolerances {
  return release.has('HPAConfigurableTolerance')
    ? { up: toleranceOf(behavior?.scaleUp), down: toleranceOf(behavior?.scaleDown) }
    : {};
}

function toleranceOf(rules: ScalingRules | undefined): number | undefined {
  const quantity = rules?.tolerance === undefined ? '' : parseQuantity(rules.tolerance);
  return typeof quantity === 'string' ? undefined : Number(quantity.nanos) / 1e9;
}

/** A user pauses an autoscaler by scaling its workload to zero. */
export function mayScaleFromZero({ spec, status }: HorizontalPodAutoscaler, release: Release): boolean {
  if (!release.has('ScaledToZeroCondition')) return spec.minReplicas === 0;
  if (!release.has('HPAScaleToZero') || conditionOf(status.conditions, 'ScaledToZero')?.status !== 'True') return false;
  return spec.minReplicas !== 0 || measuresWithoutPods(spec);
}

export function measuresWithoutPods({ metrics = [] }: AutoscalerSpec): boolean {
  return metrics.some(({ type }) => type === 'Object' || type === 'External');
}
