// The address that Traefik writes into the status of its Ingresses. Models updateIngressStatus.
import type { Task } from '../../../base/sim/sim.ts';
import type { ApiClient } from '../ingress/api-client.ts';
import { list } from '../ingress/backends.ts';
import type { Address, Backends } from '../ingress/objects.ts';
import { balancerAddresses } from '../ingress/status.ts';
import type { Published } from './rules/options.ts';

interface NodeObject {
  readonly status?: { readonly addresses?: readonly { readonly type: string; readonly address: string }[] };
}

/** Undefined if Traefik leaves the status as it is. */
export function* publishedAddresses(
  api: ApiClient,
  published: Published,
  { services }: Backends,
): Task<readonly Address[] | undefined> {
  if (published.from === 'options') {
    const { ip, hostname } = published;
    return [{ ...(ip && { ip }), ...(hostname && { hostname }) }];
  }
  const service = services.get(published.key);
  if (service === undefined) return undefined;
  const { type, externalIPs = [], externalName = '', ports = [] } = service.spec;
  const withPorts = (ip: string, field: 'port' | 'nodePort'): Address => ({
    ip,
    ports: ports.map((each) => ({ port: each[field] ?? 0, protocol: each.protocol ?? 'TCP' })),
  });
  if (type === 'LoadBalancer') return service.status?.loadBalancer?.ingress && balancerAddresses(service);
  if (type === 'NodePort') return (yield* externalAddresses(api))?.map((ip) => withPorts(ip, 'nodePort'));
  return type === 'ExternalName' ? [{ hostname: externalName }] : externalIPs.map((ip) => withPorts(ip, 'port'));
}

function* externalAddresses(api: ApiClient): Task<readonly string[] | undefined> {
  const nodes = yield* list<NodeObject>(api, '/api/v1/nodes');
  const addresses = nodes?.flatMap(({ status }) => status?.addresses ?? []);
  return addresses?.filter(({ type }) => type === 'ExternalIP').map(({ address }) => address);
}
