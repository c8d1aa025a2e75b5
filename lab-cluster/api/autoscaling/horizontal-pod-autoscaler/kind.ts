// HorizontalPodAutoscaler: scales a workload by the load of its pods. The server stores this version, v2.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import { printedMetrics } from './columns.ts';
import { setAutoscalerDefaults } from './defaults.ts';
import type { AutoscalerSpec, HorizontalPodAutoscaler } from './types.ts';
import { validateAutoscaler, validateAutoscalerStatus, validateAutoscalerUpdate } from './validate.ts';

export const horizontalPodAutoscalers: Kind<HorizontalPodAutoscaler> = defineKind<HorizontalPodAutoscaler>({
  group: 'autoscaling',
  version: 'v2',
  kind: 'HorizontalPodAutoscaler',
  plural: 'horizontalpodautoscalers',
  singular: 'horizontalpodautoscaler',
  shortNames: ['hpa'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  setDefaults: setAutoscalerDefaults,
  prepareForCreate: (autoscaler, release) => {
    writable(autoscaler).status = { desiredReplicas: 0, currentMetrics: null };
    if (!release.has('HPAConfigurableTolerance')) dropTolerance(autoscaler.spec, undefined);
    if (release.has('HPAGeneration')) beginGeneration(autoscaler);
  },
  prepareForUpdate: (next, previous, release) => {
    next.status = previous.status;
    if (!release.has('HPAConfigurableTolerance')) dropTolerance(next.spec, previous.spec);
    if (release.has('HPAGeneration')) countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
  },
  validate: validateAutoscaler,
  validateUpdate: validateAutoscalerUpdate,
  validateStatusUpdate: validateAutoscalerStatus,
  columns: [
    nameColumn,
    column(
      'Reference',
      'The workload that it scales.',
      ({ spec }) => `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`,
    ),
    column('Targets', 'The current and the target value of the first two metrics.', ({ spec, status }) =>
      printedMetrics(spec, status),
    ),
    column('MinPods', 'The smallest number of pods.', ({ spec }) =>
      spec.minReplicas === undefined ? '<unset>' : String(spec.minReplicas),
    ),
    column('MaxPods', 'The largest number of pods.', ({ spec }) => spec.maxReplicas),
    column('Replicas', 'The current number of pods.', ({ status }) => status.currentReplicas ?? 0),
    ageColumn,
  ],
});

/** Both tolerances stay if the stored object has one. */
function dropTolerance(spec: AutoscalerSpec, previous: AutoscalerSpec | undefined): void {
  const { scaleUp, scaleDown } = previous?.behavior ?? {};
  if (scaleUp?.tolerance !== undefined || scaleDown?.tolerance !== undefined) return;
  for (const rules of [spec.behavior?.scaleUp, spec.behavior?.scaleDown])
    if (rules?.tolerance !== undefined) delete writable(rules).tolerance;
}
