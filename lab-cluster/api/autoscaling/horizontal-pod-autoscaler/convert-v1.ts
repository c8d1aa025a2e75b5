// Converts HorizontalPodAutoscalers between autoscaling/v1 and v2. Annotations hold the values for which v1 has no
// field.
// Models pkg/apis/autoscaling/v1/conversion.go.
import type { Condition } from '../../shared/object/object.ts';
import { BASE_RELEASE } from '../../shared/releases/release.ts';
import { conformShape, decodeProblem } from '../../shared/schema/schema.ts';
import { type MetricV1, metricFromV1, metricStatusFromV1, metricToV1 } from './convert-v1-metric.ts';
import { defaultMetrics } from './defaults.ts';
import type { HorizontalPodAutoscalerV1 } from './types-v1.ts';
import type { AutoscalerStatus, HorizontalPodAutoscaler, MetricSpec, MetricStatus, ScalingRules } from './types.ts';

const METRICS = 'autoscaling.alpha.kubernetes.io/metrics';
const CURRENT = 'autoscaling.alpha.kubernetes.io/current-metrics';
const BEHAVIOR = 'autoscaling.alpha.kubernetes.io/behavior';
const CONDITIONS = 'autoscaling.alpha.kubernetes.io/conditions';
const BEHAVIOR_DEPTH = 4;

type Behavior = NonNullable<HorizontalPodAutoscaler['spec']['behavior']>;

export function autoscalerToV1({ metadata, spec, status }: HorizontalPodAutoscaler): HorizontalPodAutoscalerV1 {
  const { metrics = [], behavior, scaleTargetRef, minReplicas, maxReplicas } = spec;
  const others = metrics.filter((metric) => !isCpuShare(metric));
  const share = metrics.find((metric) => metric.type === 'Resource' && metric.resource?.name === 'cpu')?.resource
    ?.target.averageUtilization;
  const annotations: Record<string, string> = {};
  if (others.length > 0) annotations[METRICS] = JSON.stringify(others.map((metric) => metricToV1(metric, 'target')));
  const current = status.currentMetrics ?? [];
  if (current.length > 0) annotations[CURRENT] = JSON.stringify(current.map((metric) => metricToV1(metric, 'current')));
  if (behavior !== undefined) annotations[BEHAVIOR] = JSON.stringify(goBehavior(behavior));
  if ((status.conditions ?? []).length > 0)
    annotations[CONDITIONS] = JSON.stringify((status.conditions ?? []).map(ordered));
  const { annotations: own, ...rest } = metadata;
  const all = { ...own, ...annotations };
  return {
    apiVersion: 'autoscaling/v1',
    kind: 'HorizontalPodAutoscaler',
    metadata: Object.keys(all).length === 0 ? rest : { ...rest, annotations: all },
    spec: {
      scaleTargetRef,
      ...(minReplicas === undefined ? {} : { minReplicas }),
      maxReplicas,
      ...(share === undefined ? {} : { targetCPUUtilizationPercentage: share }),
    },
    status: statusToV1(status, current),
  };
}

function statusToV1(status: AutoscalerStatus, current: readonly MetricStatus[]): HorizontalPodAutoscalerV1['status'] {
  const { observedGeneration, lastScaleTime, currentReplicas = 0, desiredReplicas } = status;
  const share = current.find((metric) => metric.resource?.name === 'cpu')?.resource?.current.averageUtilization;
  return {
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    ...(lastScaleTime === undefined ? {} : { lastScaleTime }),
    currentReplicas,
    desiredReplicas,
    ...(share === undefined ? {} : { currentCPUUtilizationPercentage: share }),
  };
}

export function autoscalerFromV1(
  autoscaler: HorizontalPodAutoscalerV1,
  release = BASE_RELEASE,
): HorizontalPodAutoscaler {
  const { metadata, spec, status } = autoscaler;
  const { targetCPUUtilizationPercentage: share, ...rest } = spec;
  const own = share === undefined ? [] : [cpuShare(share)];
  const notes = metadata.annotations ?? {};
  const others = fitting({
    spec: { metrics: readList<MetricV1>(notes[METRICS])?.map((one) => metricFromV1(one, release)) },
  })?.spec?.metrics;
  const metrics = others === undefined ? own : [...others, ...own];
  const behavior = fitting({ spec: { behavior: lowerKeys(readJson(notes[BEHAVIOR])) as Behavior | undefined } })?.spec
    ?.behavior;
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: withoutConversionAnnotations(metadata),
    spec: {
      ...rest,
      metrics: metrics.length === 0 ? defaultMetrics() : metrics,
      ...(behavior === undefined ? {} : { behavior }),
    },
    status: statusFromV1(status, notes),
  };
}

function statusFromV1(
  status: HorizontalPodAutoscalerV1['status'],
  notes: Readonly<Record<string, string>>,
): AutoscalerStatus {
  const { currentCPUUtilizationPercentage: share, desiredReplicas, currentReplicas, ...rest } = status ?? {};
  const measured = fitting({ status: { currentMetrics: readList<MetricV1>(notes[CURRENT])?.map(metricStatusFromV1) } })
    ?.status?.currentMetrics;
  const own: MetricStatus[] =
    share === undefined
      ? []
      : [{ type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: share } } }];
  const conditions = fitting({ status: { conditions: readList<Condition>(notes[CONDITIONS]) } })?.status?.conditions;
  const current = measured ?? own;
  return {
    ...rest,
    ...(currentReplicas ? { currentReplicas } : {}),
    desiredReplicas: desiredReplicas ?? 0,
    currentMetrics: current.length === 0 ? null : current,
    ...(conditions === undefined ? {} : { conditions }),
  };
}

function isCpuShare({ type, resource }: MetricSpec): boolean {
  return type === 'Resource' && resource?.name === 'cpu' && resource.target.averageUtilization !== undefined;
}

function cpuShare(averageUtilization: number): MetricSpec {
  return { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } };
}

/** Removes the annotations whose values are now in fields of the object. */
function withoutConversionAnnotations(
  metadata: HorizontalPodAutoscalerV1['metadata'],
): HorizontalPodAutoscalerV1['metadata'] {
  if (metadata.annotations === undefined) return metadata;
  const { [METRICS]: _m, [CURRENT]: _c, [BEHAVIOR]: _b, [CONDITIONS]: _k, ...annotations } = metadata.annotations;
  const { annotations: _annotations, ...rest } = metadata;
  return Object.keys(annotations).length === 0 ? rest : { ...rest, annotations };
}

interface Parts {
  readonly spec?: { readonly metrics?: readonly MetricSpec[] | undefined; readonly behavior?: Behavior | undefined };
  readonly status?: {
    readonly currentMetrics?: readonly MetricStatus[] | undefined;
    readonly conditions?: readonly Condition[] | undefined;
  };
}

/**
 * Users can write any text into annotations. Like upstream, ignores values that do not fit the types. May change
 * `parts`.
 */
function fitting(parts: Parts): Parts | undefined {
  const problems = conformShape({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler' }, parts);
  return decodeProblem(problems) === undefined ? parts : undefined;
}

function readList<T>(text: string | undefined): readonly T[] | undefined {
  const value = readJson(text);
  return Array.isArray(value) && value.every((item) => typeof item === 'object' && item !== null)
    ? (value as T[])
    : undefined;
}

function readJson(text: string | undefined): unknown {
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Upstream marshals its internal struct here, so the field names start with capital letters. */
function goBehavior({ scaleUp, scaleDown }: Behavior): unknown {
  return { ScaleUp: goRules(scaleUp), ScaleDown: goRules(scaleDown) };
}

function goRules(rules: ScalingRules | undefined): unknown {
  if (rules === undefined) return null;
  return {
    StabilizationWindowSeconds: rules.stabilizationWindowSeconds ?? null,
    SelectPolicy: rules.selectPolicy ?? null,
    Policies:
      rules.policies?.map(({ type, value, periodSeconds }) => ({
        Type: type,
        Value: value,
        PeriodSeconds: periodSeconds,
      })) ?? null,
    Tolerance: rules.tolerance ?? null,
  };
}

/** Stops at the depth of scaling rules. Deeper values cannot be valid. */
function lowerKeys(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null || depth > BEHAVIOR_DEPTH) return value;
  if (Array.isArray(value)) return value.map((item) => lowerKeys(item, depth + 1));
  const entries = Object.entries(value).filter(([, part]) => part !== null);
  return Object.fromEntries(
    entries.map(([key, part]) => [key.slice(0, 1).toLowerCase() + key.slice(1), lowerKeys(part, depth + 1)]),
  );
}

function ordered({ type, status, lastTransitionTime, reason, message, observedGeneration }: Condition): unknown {
  return { type, status, lastTransitionTime: lastTransitionTime ?? null, reason, message, observedGeneration };
}
