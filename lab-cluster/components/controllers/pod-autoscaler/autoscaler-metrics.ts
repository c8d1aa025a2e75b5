// Reads the metrics of an autoscaler, and calculates the number of pods that each of them asks for.
// Models computeStatusFor… of pkg/controller/podautoscaler/horizontal.go and its metrics client.
import type { MetricSpec, MetricTarget } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { podMetrics, type PodMetrics } from '../../../api/metrics/pod-metrics/kind.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { canonicalQuantity, isQuantity, milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Client } from '../../client/client.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { type Adapters, clientError, measureByAdapter } from './autoscaler-adapters.ts';
import {
  type Measured,
  type Proposal,
  replicasForAverage,
  replicasForUtilization,
  type Sample,
  type Samples,
  type Target,
  type Usage,
  usageOf,
} from './autoscaler-replicas.ts';

export function* measure(adapters: Adapters, spec: MetricSpec, target: Target): Task<Measured> {
  const { client, ctx } = adapters;
  if (spec.resource !== undefined) {
    const { name, target: wanted } = spec.resource;
    const found = yield* measureResource(client, ctx, target, { name, wanted, container: '' });
    if (typeof found === 'string')
      return {
        reason: 'FailedGetResourceMetric',
        problem: found,
        whole: `failed to get ${name} resource metric value: ${found}`,
      };
    const unit = wanted.averageValue === undefined ? ' utilization (percentage of request)' : '';
    return {
      replicas: found.replicas,
      usage: found.usage,
      metric: `${name} resource${unit}`,
      status: { type: 'Resource', resource: { name, current: currentOf(found) } },
    };
  }
  if (spec.containerResource !== undefined) {
    const { name, container, target: wanted } = spec.containerResource;
    const found = yield* measureResource(client, ctx, target, { name, wanted, container });
    if (typeof found === 'string') {
      const whole = `failed to get ${container} container metric value: ${found}`;
      return { reason: 'FailedGetContainerResourceMetric', problem: found, whole };
    }
    const metric =
      wanted.averageValue === undefined
        ? `${name} container resource utilization (percentage of request)`
        : `${name} resource`;
    return {
      replicas: found.replicas,
      usage: found.usage,
      metric,
      status: { type: 'ContainerResource', containerResource: { name, container, current: currentOf(found) } },
    };
  }
  return yield* measureByAdapter(adapters, spec, target);
}

interface ResourceTarget {
  readonly name: string;
  readonly wanted: MetricTarget;
  readonly container: string;
}

/** Returns an error message if there is no result. */
function* measureResource(
  client: Client,
  ctx: Context,
  target: Target,
  { name, wanted, container }: ResourceTarget,
): Task<(Proposal & { readonly usage: Usage }) | string> {
  const { averageValue, averageUtilization } = wanted;
  const failed = `failed to get ${name} ${averageValue === undefined ? 'utilization' : 'usage'}`;
  const answer = yield* client.list(ctx, podMetrics, { namespace: target.namespace, labelSelector: target.selector });
  const unread = `${failed}: unable to get metrics for resource ${name}`;
  if (!answer.ok)
    return `${unread}: unable to fetch metrics from resource metrics API: ${clientError(answer.status, 'pods.metrics.k8s.io')}`;
  const items = wellFormed(answer.value);
  if (items.length === 0) return `${unread}: no metrics returned from resource metrics API`;
  const question = { ...target, samples: samplesOf(items, name, container, target.now.calendar), resource: name };
  const proposed =
    averageValue === undefined
      ? replicasForUtilization(question, averageUtilization ?? 0, container)
      : replicasForAverage(question, milliValue(averageValue));
  return 'problem' in proposed
    ? `${failed}: ${proposed.problem}`
    : { ...proposed, usage: usageOf(question, container) };
}

/** A user's own server may be behind the APIService, and it can answer anything. */
function wellFormed(list: unknown): readonly PodMetrics[] {
  const items: unknown = isPlainObject(list) ? list['items'] : undefined;
  const hasUsage = (container: unknown): boolean =>
    isPlainObject(container) &&
    isPlainObject(container['usage']) &&
    Object.values(container['usage']).every((amount) => typeof amount === 'string' && isQuantity(amount));
  return (Array.isArray(items) ? items : []).filter(
    (item: Partial<PodMetrics> | null) =>
      isPlainObject(item?.metadata) &&
      typeof item.timestamp === 'string' &&
      Array.isArray(item.containers) &&
      item.containers.every(hasUsage),
  ) as readonly PodMetrics[];
}

/** What pods used, or one of their containers. Pods without complete data are absent. */
function samplesOf(items: readonly PodMetrics[], resource: string, container: string, calendar: Calendar): Samples {
  const samples = new Map<string, Sample>();
  for (const { metadata, timestamp, window, containers } of items) {
    const counted = containers.filter(({ name }) => container === '' || name === container);
    const amounts = counted.map(({ usage }) => usage[resource]);
    if (amounts.length === 0 || amounts.includes(undefined)) continue;
    const milli = amounts.reduce((sum, amount) => sum + milliValue(amount), 0);
    samples.set(metadata.name, {
      milli,
      atUs: calendar.instantOf(timestamp),
      windowUs: Math.round(Number.parseFloat(window) * 1_000_000),
    });
  }
  return samples;
}

function currentOf({ averageMilli, utilization }: Proposal): MetricTarget {
  return {
    averageValue: canonicalQuantity(`${averageMilli}m`),
    ...(utilization === undefined ? {} : { averageUtilization: utilization }),
  };
}
