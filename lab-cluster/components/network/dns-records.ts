// Answers DNS queries of all types with records, as CoreDNS's kubernetes plugin does: A, CNAME, SRV, PTR, TXT, and
// names of pods.
import type { Service } from '../../api/core/service/types.ts';
import type { Endpoint, EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { answerName, CLUSTER_DOMAIN, type DnsZone, endpointName } from './dns.ts';

export interface DnsQuery {
  /** A full name. */
  readonly name: string;
  readonly type: string;
  /** The address of the client, for CoreDNS's log. */
  readonly client?: string;
}

export interface DnsRecord {
  readonly name: string;
  readonly type: string;
  readonly ttl: number;
  readonly data: string;
}

export interface DnsResponse {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly records: readonly DnsRecord[];
}

/** What reverse lookups need besides. */
export interface WholeZone extends DnsZone {
  allServices(): Iterable<Service>;
  allSlices(): Iterable<EndpointSlice>;
  /** True until the first lists of the API server have arrived. */
  isLoading?(): boolean;
}

/** As in kubeadm's configuration of CoreDNS. */
const TTL_SECONDS = 30;
const SERVICES = `svc.${CLUSTER_DOMAIN}`;
const PODS = `pod.${CLUSTER_DOMAIN}`;
const NOT_FOUND: DnsResponse = { code: 'NXDOMAIN', records: [] };

/** Only other DNS servers can answer queries for these names. */
export function isOutsideName(asked: string): boolean {
  const name = asked.toLowerCase().replace(/\.$/, '');
  return name !== CLUSTER_DOMAIN && !name.endsWith(`.${CLUSTER_DOMAIN}`);
}

/** `aliases`: the names that led to this one. ExternalName Services can form a circle. */
export function answerQuery(
  zone: WholeZone,
  { name: asked, type }: DnsQuery,
  aliases: readonly string[] = [],
): DnsResponse {
  const name = asked.toLowerCase().replace(/\.$/, '');
  if (aliases.includes(name)) return found([]);
  if (name.endsWith('.in-addr.arpa')) return reverse(zone, name, type);
  if (isOutsideName(name)) return { code: 'SERVFAIL', records: [] };
  if (name === CLUSTER_DOMAIN || name === SERVICES || name === PODS) return found([]);
  if (name === `dns-version.${CLUSTER_DOMAIN}`) return found(type === 'TXT' ? [record(name, 'TXT', '"1.1.0"')] : []);
  if (name.endsWith(`.${PODS}`)) return podName(name, type);
  if (name.startsWith('_')) {
    const located = serviceLocation(zone, name);
    return type === 'SRV' || located.code !== 'NOERROR' ? located : found([]);
  }
  return hostName(zone, name, type, aliases);
}

function hostName(zone: WholeZone, name: string, type: string, aliases: readonly string[]): DnsResponse {
  const answer = answerName(zone, name);
  // The name of a Service stands for all of its ports.
  if (type === 'SRV' && answer.code === 'NOERROR') return serviceLocation(zone, name, `*.*.${name}`);
  switch (answer.code) {
    case 'NXDOMAIN':
      return NOT_FOUND;
    case 'NOERROR':
      return found(type === 'A' ? answer.addresses.map((address) => record(name, 'A', address)) : []);
    case 'CNAME': {
      const alias = record(name, 'CNAME', `${answer.target.replace(/\.$/, '')}.`);
      if (type === 'CNAME') return found([alias]);
      const target = answerQuery(zone, { name: answer.target, type }, [...aliases, name]);
      return { code: target.code === 'SERVFAIL' ? 'NOERROR' : target.code, records: [alias, ...target.records] };
    }
  }
}

/**
 * `10-244-1-5.default.pod.cluster.local`. Like upstream's option `pods insecure`, this does not check whether the pod
 * exists.
 */
function podName(name: string, type: string): DnsResponse {
  const [dashed = '', namespace] = name.slice(0, -PODS.length - 1).split('.');
  if (namespace === undefined || !/^\d+-\d+-\d+-\d+$/.test(dashed)) return NOT_FOUND;
  return found(type === 'A' ? [record(name, 'A', dashed.replaceAll('-', '.'))] : []);
}

/**
 * `_http._tcp.web.default.svc.cluster.local`: the ports of a Service, or of each pod behind a headless one. `*` stands
 * for all.
 */
function serviceLocation(zone: WholeZone, name: string, wanted = name): DnsResponse {
  const [port = '', protocol = '', serviceName = '', namespace = '', ...rest] = wanted.split('.');
  const service = rest.join('.') === SERVICES ? zone.service(namespace, serviceName) : undefined;
  if (service === undefined) return NOT_FOUND;
  const matches = (each: { readonly name?: string; readonly protocol?: string }): boolean =>
    (port === '*' || `_${each.name ?? ''}` === port) &&
    (protocol === '*' || `_${(each.protocol ?? 'TCP').toLowerCase()}` === protocol);
  const host = `${serviceName}.${namespace}.${SERVICES}`;
  const targets: (readonly [port: number, host: string])[] = [];
  if (service.spec.clusterIP !== 'None')
    for (const each of service.spec.ports?.filter(matches) ?? []) targets.push([each.port, host]);
  else {
    for (const slice of zone.slices(namespace, serviceName)) {
      for (const each of slice.ports?.filter(matches) ?? []) {
        for (const [endpoint, address] of readyAddresses(slice))
          targets.push([each.port ?? 0, `${endpointName(endpoint, address)}.${host}`]);
      }
    }
  }
  if (targets.length === 0) return NOT_FOUND;
  // Models SRV of plugin/backend_lookup.go: the records share a weight of 100.
  const weight = Math.max(1, Math.floor(100 / targets.length));
  return found(targets.map(([number, target]) => record(name, 'SRV', `0 ${weight} ${number} ${target}.`)));
}

/** `5.1.244.10.in-addr.arpa`: the name of the Service or endpoint with this address. */
function reverse(zone: WholeZone, name: string, type: string): DnsResponse {
  const address = name.replace('.in-addr.arpa', '').split('.').reverse().join('.');
  const answer = (host: string): DnsResponse =>
    found(type === 'PTR' ? [record(name, 'PTR', `${host}.${SERVICES}.`)] : []);
  const service = [...zone.allServices()].find(({ spec }) => spec.clusterIP === address);
  if (service !== undefined) return answer(`${service.metadata.name}.${service.metadata.namespace}`);
  for (const slice of [...zone.allSlices()].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))) {
    const owner = slice.metadata.labels?.['kubernetes.io/service-name'];
    const endpoint = readyAddresses(slice).find(([, each]) => each === address)?.[0];
    if (owner !== undefined && endpoint !== undefined)
      return answer(`${endpointName(endpoint, address)}.${owner}.${slice.metadata.namespace}`);
  }
  return NOT_FOUND;
}

function readyAddresses(slice: EndpointSlice): readonly (readonly [Endpoint, string])[] {
  const ready = (slice.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return ready.flatMap((endpoint) => endpoint.addresses.map((address) => [endpoint, address] as const));
}

function found(records: readonly DnsRecord[]): DnsResponse {
  return { code: 'NOERROR', records };
}

function record(name: string, type: string, data: string): DnsRecord {
  return { name, type, ttl: TTL_SECONDS, data };
}
