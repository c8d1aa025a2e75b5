// The metrics of an autoscaler that an adapter serves: those of pods, of one object, and external ones.
// Models pkg/controller/podautoscaler (horizontal.go, replica_calculator.go) and the clients of k8s.io/metrics.
import type {
  MetricSpec,
  MetricStatus,
  MetricTarget,
} from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { Catalog } from '../../../api/catalog.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { goSelector } from '../../../api/shared/go/printed-selector.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { canonicalQuantity, isQuantity, milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';
import type { Client } from '../../client/client.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { isTolerated, type Measured, replicasForAverage, type Target } from './autoscaler-replicas.ts';

/** Where the metrics are read. */
export interface Adapters {
  readonly client: Client;
  readonly ctx: Context;
  readonly catalog: Catalog;
}

type Values = readonly { readonly name: string; readonly milli: number }[];

const CUSTOM = 'custom.metrics.k8s.io';
const EXTERNAL = 'external.metrics.k8s.io';

export function* measureByAdapter(adapters: Adapters, spec: MetricSpec, target: Target): Task<Measured> {
  if (spec.pods !== undefined) return yield* measurePods(adapters, spec.pods, target);
  if (spec.object !== undefined) return yield* measureObject(adapters, spec.object, target);
  if (spec.external !== undefined) return yield* measureExternal(adapters, spec.external, target);
  return { reason: 'InvalidMetricSourceType', problem: `unknown metric source type "${spec.type}"`, whole: spec.type };
}

/** The message of a client in Go. If the server does not have the API, the client names the request. */
export function clientError({ code, message = '', reason, details }: Status, resource: string): string {
  if (code === 503 && reason === undefined)
    return `the server is currently unable to handle the request (get ${resource})`;
  return code === 404 && details?.name === undefined
    ? `the server could not find the requested resource (get ${resource})`
    : message;
}

function* measurePods(
  adapters: Adapters,
  { metric, target: wanted }: NonNullable<MetricSpec['pods']>,
  target: Target,
): Task<Measured> {
  const failed = (problem: string): Measured => ({
    reason: 'FailedGetPodsMetric',
    problem,
    whole: `failed to get pods metric value: ${problem}`,
  });
  const query = { labelSelector: target.selector, metricLabelSelector: textOf(metric.selector) };
  const values = yield* readCustom(adapters, [target.namespace, 'pods', '*', metric.name], query);
  if (typeof values === 'string') return failed(`unable to get metric ${metric.name}: ${values}`);
  const samples = new Map(values.map(({ name, milli }) => [name, { milli, atUs: target.now.nowUs, windowUs: 0 }]));
  const proposed = replicasForAverage({ ...target, samples, resource: '' }, milliValue(wanted.averageValue));
  if ('problem' in proposed) return failed(proposed.problem);
  const status = { type: 'Pods', pods: { metric, current: { averageValue: quantityOf(proposed.averageMilli) } } };
  return { replicas: proposed.replicas, metric: `pods metric ${metric.name}`, status };
}

function* measureObject(adapters: Adapters, source: NonNullable<MetricSpec['object']>, target: Target): Task<Measured> {
  const { metric, describedObject, target: wanted } = source;
  const { apiVersion = '', kind, name } = describedObject;
  const isAverage = wanted.type === 'AverageValue';
  const failed = (problem: string): Measured => {
    const detail = isAverage ? `failed to get ${metric.name} object metric: ${problem}` : problem;
    return { reason: 'FailedGetObjectMetric', problem, whole: `failed to get object metric value: ${detail}` };
  };
  const group = apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
  const resource = adapters.catalog.kinds.find((each) => each.group === group && each.kind === kind)?.resource;
  const parts =
    resource === 'namespaces'
      ? [target.namespace, 'metrics', metric.name]
      : [target.namespace, resource ?? '', name, metric.name];
  const values =
    resource === undefined
      ? `unable to fetch metrics from custom metrics API: no matches for kind "${kind}" in group "${group}"`
      : yield* readCustom(adapters, parts, { metricLabelSelector: textOf(metric.selector) });
  if (typeof values === 'string')
    return failed(`unable to get metric ${metric.name} on ${kind} ${target.namespace}/${name}: ${values}`);
  const { replicas, current } = proposalFor(values.slice(0, 1), wanted, target);
  const status: MetricStatus = { type: 'Object', object: { metric, current, describedObject } };
  return {
    replicas,
    metric: isAverage ? `external metric ${metric.name}(${printed(metric.selector)})` : `${kind} metric ${metric.name}`,
    status,
  };
}

function* measureExternal(
  adapters: Adapters,
  source: NonNullable<MetricSpec['external']>,
  target: Target,
): Task<Measured> {
  const { metric, target: wanted } = source;
  const { name, selector } = metric;
  const path = `/apis/${EXTERNAL}/v1beta1/namespaces/${target.namespace}/${encodeURIComponent(name)}`;
  const found = yield* read(adapters, path, { labelSelector: textOf(selector) });
  const values = valuesOf(found, 'external', `${name}.${EXTERNAL}`);
  if (typeof values === 'string') {
    const problem = `unable to get external metric ${target.namespace}/${name}/${printed(selector)}: ${values}`;
    const detail =
      wanted.averageValue === undefined
        ? `failed to get external metric ${name}`
        : `failed to get ${name} external metric`;
    return {
      reason: 'FailedGetExternalMetric',
      problem,
      whole: `failed to get ${name} external metric value: ${detail}: ${problem}`,
    };
  }
  const { replicas, current } = proposalFor(values, wanted, target);
  return {
    replicas,
    metric: `external metric ${name}(${printed(selector)})`,
    status: { type: 'External', external: { metric, current } },
  };
}

/** For a metric that belongs to no pod. Its target is a total, or a value for each pod. */
function proposalFor(
  values: Values,
  wanted: MetricTarget,
  { current, pods, tolerances }: Target,
): { replicas: number; current: MetricTarget } {
  const milli = values.reduce((sum, value) => sum + value.milli, 0);
  if (wanted.averageValue === undefined) {
    const ratio = milli / milliValue(wanted.value);
    const ready = pods.filter((pod) => pod.status.phase === 'Running' && isPodReady(pod)).length;
    const replicas =
      current === 0 ? Math.ceil(ratio) : isTolerated(ratio, tolerances) ? current : Math.ceil(ratio * ready);
    return { replicas, current: { value: quantityOf(milli) } };
  }
  const needed = milli / milliValue(wanted.averageValue);
  const replicas = isTolerated(needed / current, tolerances) ? current : Math.ceil(needed);
  // Simplified: without pods, the average is the total. Upstream divides by zero.
  return { replicas, current: { averageValue: quantityOf(Math.ceil(milli / Math.max(1, current))) } };
}

/** `parts` follow `namespaces` in the path. The client uses the version that the server prefers. */
function* readCustom(
  adapters: Adapters,
  parts: readonly string[],
  query: Readonly<Record<string, string>>,
): Task<Values | string> {
  const group = yield* read(adapters, `/apis/${CUSTOM}`, {});
  if ('failure' in group)
    return `unable to fetch metrics from custom metrics API: no custom metrics API (${CUSTOM}) registered`;
  const { groupVersion } = (group.body as { readonly preferredVersion: { readonly groupVersion: string } })
    .preferredVersion;
  const found = yield* read(
    adapters,
    `/apis/${groupVersion}/namespaces/${parts.map(encodeURIComponent).join('/')}`,
    query,
  );
  return valuesOf(found, 'custom', `${parts[1]}.${CUSTOM} ${parts[2]}`);
}

type Reply = { readonly body: unknown } | { readonly failure: Status };

function* read({ client, ctx }: Adapters, path: string, query: Readonly<Record<string, string>>): Task<Reply> {
  const given = Object.fromEntries(Object.entries(query).filter(([, value]) => value !== ''));
  const sent = yield* client.transport.send({ method: 'GET', path, query: given }, ctx);
  if (!sent.ok) return { failure: { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', code: 503 } };
  return sent.value.code < 400
    ? { body: sent.value.body }
    : { failure: { ...(sent.value.body as Status), code: sent.value.code } };
}

/** An adapter can answer anything, so only items with a quantity count. */
function valuesOf(reply: Reply, api: 'custom' | 'external', resource: string): Values | string {
  if ('failure' in reply)
    return `unable to fetch metrics from ${api} metrics API: ${clientError(reply.failure, resource)}`;
  const items: unknown = isPlainObject(reply.body) ? reply.body['items'] : undefined;
  const values = (Array.isArray(items) ? items : []).filter(isPlainObject).flatMap(({ value, describedObject }) => {
    if ((typeof value !== 'string' && typeof value !== 'number') || !isQuantity(value)) return [];
    const name = isPlainObject(describedObject) ? describedObject['name'] : '';
    return { name: typeof name === 'string' ? name : '', milli: milliValue(value) };
  });
  return values.length === 0 ? `no metrics returned from ${api} metrics API` : values;
}

function quantityOf(milli: number): string {
  return canonicalQuantity(`${BigInt(Math.trunc(milli))}m`);
}

function textOf(selector: LabelSelector | undefined): string {
  return selector === undefined ? '' : selectorText(selector);
}

function printed(selector: LabelSelector | undefined): string {
  return selector === undefined ? 'nil' : goSelector(selector);
}
