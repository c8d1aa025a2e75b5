// Finds out whether the server behind an APIService is available. Models sync of
// kube-aggregator/pkg/controllers/status/remote.
import type { APIService } from '../../../api/apiregistration/api-service/kind.ts';
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { metricsServerAddress, type UsageQuestion } from '../../../api/core/node/kubelet-usage.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { podMetrics } from '../../../api/metrics/pod-metrics/kind.ts';
import { METRICS_SERVICE } from '../../../api/metrics/api-service-name.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Context, NetFault, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import { hostWithPort } from '../webhooks/dial.ts';
import { apiVersionOf, isAvailable } from './remotes.ts';
import { type Endpoint, endpointOf, ownRequest, sendTo } from './send.ts';

export type Finding = Required<Pick<Condition, 'status' | 'reason' | 'message'>>;

export const SERVICE_NAME = 'kubernetes.io/service-name';
export const PASSED: Finding = { status: 'True', reason: 'Passed', message: 'all checks passed' };

const FAULTS: Readonly<Record<NetFault, string>> = {
  refused: 'connect: connection refused',
  reset: 'EOF',
  timeout: 'i/o timeout',
};
const ATTEMPTS = 5;
const STARTING_US = 60_000_000;

/** What the Service and its EndpointSlices say. Undefined if a request has to decide. */
export function serviceProblem({ cache }: Server, { spec }: APIService): Finding | undefined {
  const { namespace = '', name = '', port } = spec.service ?? {};
  const named = `service/${name} in "${namespace}"`;
  const service = cache.get(services, registryKey(services, namespace, name));
  if (service === undefined) return unavailable('ServiceNotFound', `${named} is not present`);
  if (service.spec.type !== 'ClusterIP') return undefined;
  const declared = service.spec.ports?.find((each) => each.port === port);
  if (declared === undefined) return unavailable('ServicePortError', `${named} is not listening on port ${port}`);
  const slices = slicesOf(cache, namespace, name);
  if (slices.length === 0) return unavailable('EndpointsNotFound', `cannot find endpointslices for ${named}`);
  const { name: portName = '' } = declared;
  const serves = ({ endpoints, ports }: EndpointSlice): boolean =>
    (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false) &&
    (ports ?? []).some((each) => (each.name ?? '') === portName);
  if (slices.some(serves)) return undefined;
  return unavailable('MissingEndpoints', `endpointslices for ${named} have no addresses with port name "${portName}"`);
}

/** Whether the Service leads to pods of the metrics server, whose answers the API server makes itself. */
export function leadsToMetricsServer({ cache }: Server, { spec }: APIService): boolean {
  if (spec.group !== podMetrics.group || !cache.catalog.isServed(`${spec.group}/${spec.version}`)) return false;
  const { namespace, name } = spec.service ?? {};
  const targets = slicesOf(cache, namespace, name).flatMap(({ endpoints }) =>
    (endpoints ?? []).map(({ targetRef }) => targetRef?.name ?? ''),
  );
  return targets.some((pod) =>
    cache.get(pods, registryKey(pods, namespace, pod))?.spec.containers.some(runsMetricsServer),
  );
}

/**
 * Simplified: for a minute after the API server's start, discovery lists the resources of a metrics server that is not
 * ready. Otherwise `kubectl api-resources` would fail, and no namespace could be deleted, just when a user begins to
 * use the cluster.
 */
export function isStartingMetricsServer({ cache, sim, startedUs }: Server, apiService: APIService): boolean {
  if (
    sim.clock.nowUs - startedUs > STARTING_US ||
    apiService.metadata.name !== METRICS_SERVICE ||
    isAvailable(apiService)
  )
    return false;
  const { namespace, name = '' } = apiService.spec.service ?? {};
  const spec = cache.get(deployments, registryKey(deployments, namespace, name))?.spec;
  return spec !== undefined && spec.replicas !== 0 && spec.template.spec.containers.some(runsMetricsServer);
}

function runsMetricsServer({ image = '' }: { readonly image?: string }): boolean {
  return /\/metrics-server(?:[:@]|$)/.test(image);
}

/** Returns an endpoint that answers. One of several is enough. */
export function* answeringEndpoint(server: Server, apiService: APIService, ctx: Context): Task<Endpoint | Finding> {
  const tried = new Set<string>();
  let message = '';
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const endpoint = endpointOf(server, apiService);
    if (typeof endpoint === 'string') return unavailable('FailedDiscoveryCheck', endpoint);
    if (tried.has(endpoint.host)) continue;
    tried.add(endpoint.host);
    const path = `/apis/${apiVersionOf(apiService)}`;
    const url = `https://${hostWithPort(endpoint.host, endpoint.port)}${path}`;
    const problem = yield* leadsToMetricsServer(server, apiService)
      ? askMetricsServer(server, endpoint, ctx)
      : askServer(server, apiService, endpoint, path, ctx);
    if (problem === undefined) return endpoint;
    const said = typeof problem === 'number' ? `bad status from ${url}: ${problem}` : `Get "${url}": ${problem}`;
    message = `failing or missing response from ${url}: ${said}`;
  }
  return unavailable('FailedDiscoveryCheck', message);
}

/** Upstream does not verify the certificate here. So a wrong `caBundle` fails only the requests of clients. */
function* askServer(
  server: Server,
  apiService: APIService,
  to: Endpoint,
  path: string,
  ctx: Context,
): Task<string | number | undefined> {
  const trusting = { ...apiService, spec: { ...apiService.spec, insecureSkipTLSVerify: true } };
  const answer = yield* sendTo(server, trusting, to, ownRequest(path), ctx);
  if (!answer.ok) return answer.problem;
  return answer.code >= 200 && answer.code < 300 ? undefined : answer.code;
}

function* askMetricsServer({ sim }: Server, { host, port }: Endpoint, ctx: Context): Task<string | undefined> {
  const question: UsageQuestion = { nodes: [] };
  const answer = yield* sim.net.call(metricsServerAddress(host), question, ctx);
  return answer.ok ? undefined : `dial tcp ${host}:${port}: ${FAULTS[answer.fault]}`;
}

function slicesOf(
  cache: Server['cache'],
  namespace: string | undefined,
  name: string | undefined,
): readonly EndpointSlice[] {
  return cache.of(endpointSlices).list(namespace, ({ metadata }) => metadata.labels?.[SERVICE_NAME] === name);
}

function unavailable(reason: string, message: string): Finding {
  return { status: 'False', reason, message };
}
