// Finds the server to which a request for pods/proxy, services/proxy or nodes/proxy goes.
// Models ResourceLocation of pkg/registry/core/pod/strategy.go, service/storage/storage.go and node/strategy.go.
import { endpoints, type EndpointSubset } from '../../../api/core/endpoints/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { KUBELET_PORT } from '../../../api/core/pod/kubelet-log.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { badRequest, notFoundStatus, serviceUnavailable } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

export type ProxyTarget =
  | { readonly type: 'kubelet'; readonly nodeName: string }
  | { readonly type: 'server'; readonly scheme: 'http' | 'https'; readonly address: string; readonly port: number };

interface Requested {
  readonly scheme: 'http' | 'https';
  readonly name: string;
  /** A number, the name of a Service's port, or empty. */
  readonly port: string;
}

const DEFAULT_PORTS = { http: 80, https: 443 } as const;

/** `id`: the name in the path, which may contain a scheme and a port: `web`, `web:80`, `https:web:443`. */
export function findProxyTarget(server: Server, plural: string, namespace: string, id: string): Result<ProxyTarget> {
  const requested = parseId(id);
  if (requested === undefined) return failed(badRequest(`invalid ${plural.slice(0, -1)} request "${id}"`));
  if (plural === 'pods') return podTarget(server, namespace, requested);
  return plural === 'services' ? serviceTarget(server, namespace, id, requested) : nodeTarget(server, requested);
}

/** Models SplitSchemeNamePort of apimachinery/pkg/util/net. */
function parseId(id: string): Requested | undefined {
  const parts = id.split(':');
  const [scheme = '', name = '', port = ''] = parts.length < 3 ? ['', ...parts] : parts;
  if (parts.length > 3 || name === '' || !['', 'http', 'https'].includes(scheme)) return undefined;
  return { scheme: scheme === 'https' ? 'https' : 'http', name, port };
}

function podTarget(server: Server, namespace: string, { scheme, name, port }: Requested): Result<ProxyTarget> {
  const pod = server.cache.get(pods, registryKey(pods, namespace, name)) as Pod | undefined;
  if (pod === undefined) return failed(notFoundStatus(pods, name));
  const address = pod.status.podIP ?? '';
  if (address === '') return failed(badRequest('address not allowed'));
  const declared = pod.spec.containers.find(({ ports = [] }) => ports.length > 0)?.ports?.[0]?.containerPort;
  return at(scheme, address, port === '' ? (declared ?? DEFAULT_PORTS[scheme]) : port);
}

function serviceTarget(
  server: Server,
  namespace: string,
  id: string,
  { scheme, name, port }: Requested,
): Result<ProxyTarget> {
  let portName = port;
  if (/^\d+$/.test(port)) {
    const service = server.cache.get(services, registryKey(services, namespace, name));
    if (service === undefined) return failed(notFoundStatus(services, name));
    const declared = service.spec.ports?.find((each) => each.port === Number(port));
    if (declared === undefined)
      return failed(serviceUnavailable(`no service port ${Number(port)} found for service "${name}"`));
    portName = declared.name ?? '';
  }
  const readsSlices = server.release.has('ServiceProxyReadsSlices');
  const found = readsSlices
    ? { subsets: subsetsOfSlices(server, namespace, name) }
    : server.cache.get(endpoints, registryKey(endpoints, namespace, name));
  if (found === undefined) return failed(notFoundStatus(endpoints, name));
  const { subsets = [] } = found;
  if (subsets.length === 0) return failed(serviceUnavailable(`no endpoints available for service "${name}"`));
  const choices = subsets.flatMap((subset) => podsOf(server, subset, portName));
  const choice = choices[choices.length < 2 ? 0 : server.sim.rng.below(choices.length)];
  if (choice === undefined)
    return failed(serviceUnavailable(`no endpoints available for service "${readsSlices ? name : id}"`));
  return at(scheme, choice.address, choice.port);
}

function subsetsOfSlices({ cache }: Server, namespace: string, service: string): readonly EndpointSubset[] {
  const slices = cache
    .of(endpointSlices)
    .list(namespace, ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service);
  return slices.map((slice) => ({
    ports: (slice.ports ?? []).flatMap(({ name = '', port }) => (port === undefined ? [] : [{ name, port }])),
    addresses: (slice.endpoints ?? []).flatMap(({ addresses: [ip = ''], conditions, targetRef }) =>
      conditions?.ready === false || targetRef?.namespace !== namespace ? [] : [{ ip, targetRef }],
    ),
  }));
}

/**
 * Only addresses that belong to a pod. So a Service with addresses that its user wrote does not lead to other servers.
 */
function podsOf(
  server: Server,
  { addresses = [], ports = [] }: EndpointSubset,
  portName: string,
): readonly { readonly address: string; readonly port: number }[] {
  const port = ports.find(({ name = '' }) => name === portName)?.port;
  if (port === undefined) return [];
  return addresses.flatMap(({ ip, targetRef }) => {
    const key = registryKey(pods, targetRef?.namespace ?? '', targetRef?.name ?? '');
    const pod = targetRef?.kind === 'Pod' ? (server.cache.get(pods, key) as Pod | undefined) : undefined;
    return pod?.status.podIP === ip ? [{ address: ip, port }] : [];
  });
}

function nodeTarget(server: Server, { scheme, name, port }: Requested): Result<ProxyTarget> {
  const node = server.cache.get(nodes, registryKey(nodes, undefined, name));
  if (node === undefined) return failed(notFoundStatus(nodes, name));
  if (port === '' || port === String(KUBELET_PORT)) return { ok: true, value: { type: 'kubelet', nodeName: name } };
  return at(scheme, node.status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? name, port);
}

function at(scheme: 'http' | 'https', address: string, port: number | string): Result<ProxyTarget> {
  const number = Number(port);
  if (Number.isInteger(number) && number > 0 && number < 65_536)
    return { ok: true, value: { type: 'server', scheme, address, port: number } };
  const why = Number.isInteger(number) ? `address ${port}: invalid port` : `lookup tcp/${port}: unknown port`;
  return failed(unreachable(`dial tcp: ${why}`));
}

/** The error of a request that got no answer. `problem`: in the words of Go's HTTP client. */
export function unreachable(problem: string): Status {
  return serviceUnavailable(`error trying to reach service: ${problem}`);
}

function failed(status: Status): Result<never> {
  return { ok: false, status };
}
