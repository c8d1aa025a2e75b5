// The metrics of nodes and pods: what their containers use, as the kubelets measure it.
// Simplified: the metrics server only collects the figures. The API server makes the objects, while upstream it passes
// requests on.
import {
  type ContainerUsage,
  type KubeletUsage,
  metricsServerAddress,
  type NodeUsages,
  type UsageQuestion,
} from '../../../api/core/node/kubelet-usage.ts';
import { notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { nodeMetrics, nodeMetricsV1 } from '../../../api/metrics/node-metrics/kind.ts';
import { podMetrics, podMetricsV1 } from '../../../api/metrics/pod-metrics/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { UNAVAILABLE } from '../aggregation/proxy.ts';
import { endpointOf } from '../aggregation/send.ts';
import { plainNotFound } from '../request/route.ts';
import { createMatcher } from '../storage/matcher.ts';
import type { Operation } from '../operation.ts';
import { parseListQuery } from '../rest/options.ts';
import type { ResourceCall } from '../call.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { negotiate, representList, representObject } from '../rest/tables.ts';
import { type ComputedResource, defineComputed } from './computed.ts';
import { sumUsage, systemUsage, usageList, usageOf, windowOf } from './usage.ts';
import { usageRead, serveEnd } from '../decisions.ts';

/** Returns the metrics of one namespace, or of all. Undefined if no metrics server answers. */
type Measure = (call: ResourceCall, server: Server) => Task<readonly KubeObject[] | undefined>;

export const metricsOfNodes = measured(nodeMetrics, measureNodes);
export const metricsOfPods = measured(podMetrics, measurePods);
export const metricsOfNodesV1 = measured(nodeMetricsV1, measureNodes);
export const metricsOfPodsV1 = measured(podMetricsV1, measurePods);

function measured(kind: Kind, measure: Measure): ComputedResource {
  const answer =
    (read: typeof readOne): Operation =>
    (call, server) =>
      isRegistered(server) ? read(call, server, measure) : finished(refusal(call, plainNotFound()));
  const get = answer(readOne);
  const list = answer(readAll);
  return defineComputed({ kind, operations: { get, list } });
}

/** A user can take the API away by deleting its APIService. */
function isRegistered({ remotes }: Server): boolean {
  return remotes.get(podMetrics.apiVersion)?.apiService.spec.service !== undefined;
}

function* readOne(call: ResourceCall, server: Server, measure: Measure): Task<Answer> {
  const { kind, namespace, name = '' } = call.route;
  const form = negotiate(call.request, { kind, shape: 'object' });
  if (!form.ok) return refusal(call, form.status);
  const measured = yield* measure(call, server);
  if (measured === undefined) return refusal(call, UNAVAILABLE);
  const found = measured.find(({ metadata }) => metadata.name === name);
  if (found === undefined) {
    const fullName = namespace === undefined ? name : `${namespace}/${name}`;
    return refusal(
      call,
      notFoundStatus(
        { ...kind, plural: kind.kind.toLowerCase(), resource: `${kind.kind.toLowerCase()}.${kind.group}` },
        fullName,
      ),
    );
  }
  const body = representObject(
    kind,
    { ...found, apiVersion: kind.apiVersion },
    form.value,
    server.sim.clock,
    server.release,
  );
  return { response: { code: 200, body }, end: serveEnd(call, usageRead({ count: 1, plural: kind.plural }), 200) };
}

function* readAll(call: ResourceCall, server: Server, measure: Measure): Task<Answer> {
  const { kind, namespace } = call.route;
  const form = negotiate(call.request, { kind, shape: 'list' });
  if (!form.ok) return refusal(call, form.status);
  const query = parseListQuery(kind, call.request.query, false);
  if (!query.ok) return refusal(call, query.status);
  const matches = createMatcher(kind, { namespace, labels: query.value.labels, fields: query.value.fields });
  const measured = yield* measure(call, server);
  if (measured === undefined) return refusal(call, UNAVAILABLE);
  const items = measured
    .filter((object) => matches(object))
    .map((object) => ({ ...object, apiVersion: kind.apiVersion }));
  const plain = { kind: `${kind.kind}List`, apiVersion: kind.apiVersion, metadata: { resourceVersion: '' }, items };
  const body = representList(kind, plain, form.value, server.sim.clock, server.release);
  return {
    response: { code: 200, body },
    end: serveEnd(call, usageRead({ count: items.length, plural: kind.plural }), 200),
  };
}

function* measureNodes({ ctx }: ResourceCall, server: Server): Task<readonly KubeObject[] | undefined> {
  const all = server.cache.of(nodes).list(undefined, () => true);
  const used = yield* usageOfNodes(server, ctx);
  if (used === undefined) return undefined;
  return all.flatMap((node) => {
    const found = used.get(node.metadata.name);
    if (found === undefined) return [];
    const { windowUs, containers } = found;
    const usage = sumUsage([
      systemUsage(node.metadata.uid, found),
      ...containers.map((each) => usageOf(each, windowUs)),
    ]);
    return { ...measurement('NodeMetrics', node, found, server), usage: usageList(usage) } as unknown as KubeObject;
  });
}

function* measurePods(
  { ctx, route: { namespace } }: ResourceCall,
  server: Server,
): Task<readonly KubeObject[] | undefined> {
  const used = yield* usageOfNodes(server, ctx);
  if (used === undefined) return undefined;
  const byPod = new Map<string, ContainerUsage[]>();
  for (const { containers } of used.values()) {
    for (const container of containers) {
      const known = byPod.get(container.podUid);
      if (known === undefined) byPod.set(container.podUid, [container]);
      else known.push(container);
    }
  }
  return server.cache
    .of(pods)
    .list(namespace, () => true)
    .flatMap((pod) => {
      const node = used.get(pod.spec.nodeName ?? '');
      const containers = byPod.get(pod.metadata.uid);
      return node === undefined || containers === undefined ? [] : (metricsOfPod(pod, containers, node, server) ?? []);
    });
}

/** Undefined until all running containers have figures. */
function metricsOfPod(
  pod: Pod,
  containers: readonly ContainerUsage[],
  node: KubeletUsage,
  server: Server,
): KubeObject | undefined {
  const windows = containers.flatMap((each) => windowOf(each, node) ?? []);
  if (windows.length < containers.length) return undefined;
  const window = { ...node, windowUs: Math.min(...windows) };
  const list = containers.map((each, index) => ({
    name: each.name,
    usage: usageList(usageOf(each, windows[index] ?? node.windowUs)),
  }));
  return { ...measurement('PodMetrics', pod, window, server), containers: list } as unknown as KubeObject;
}

/** Asks a metrics server behind the APIService. */
function* usageOfNodes(server: Server, ctx: Context): Task<NodeUsages | undefined> {
  const remote = server.remotes.get(podMetrics.apiVersion);
  const endpoint = remote && endpointOf(server, remote.apiService);
  if (typeof endpoint !== 'object') return undefined;
  const ready = server.cache
    .of(nodes)
    .list(undefined, () => true)
    .filter(isReady);
  const question: UsageQuestion = { nodes: ready.map(({ metadata }) => metadata.name) };
  const answer = yield* server.sim.net.call<NodeUsages>(metricsServerAddress(endpoint.host), question, ctx);
  if (!answer.ok) remote?.suspect();
  return answer.ok ? answer.value : undefined;
}

function isReady({ status }: KubeNode): boolean {
  return status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;
}

function measurement(
  kind: string,
  { metadata: { name, namespace, labels } }: KubeObject,
  { untilUs, windowUs }: KubeletUsage,
  { sim: { clock } }: Server,
): object {
  return {
    kind,
    apiVersion: 'metrics.k8s.io/v1beta1',
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      creationTimestamp: clock.timestamp,
      ...(labels === undefined ? {} : { labels }),
    },
    timestamp: clock.calendar.timestamp(untilUs),
    window: `${Math.round(windowUs / 1000) / 1000}s`,
  };
}
