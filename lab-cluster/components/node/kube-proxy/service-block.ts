// One Service with its EndpointSlices and packet rules. All kube-proxies share it, and the rules are computed on first
// use.
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Chain } from '../../../base/sim/netfilter.ts';
import { clusterChain, localChain, servicePortName } from './chain-name.ts';
import { endpointsOf, hasHints, readyCount, usable } from './service-endpoints.ts';
import { type RuleSite, type ServiceRules, serviceRules } from './service-rules.ts';

/** Chain names by Service. They do not depend on endpoints, and hashing is the most expensive part of a sync. */
const chainNames = new WeakMap<Service, string>();

/** Proxies that see the same objects share one block, so compare blocks by identity. */
export class ServiceBlock {
  readonly key: string;
  readonly service: Service;
  readonly slices: readonly EndpointSlice[];
  readonly site: RuleSite;
  #rules: ServiceRules | undefined;
  #addresses: readonly string[] | undefined;

  constructor(service: Service, slices: readonly EndpointSlice[], site: RuleSite) {
    this.key = keyOf(service);
    this.service = service;
    this.slices = slices;
    this.site = site;
  }

  get rules(): ServiceRules {
    this.#rules ??= serviceRules(this.service, this.slices, this.site);
    return this.#rules;
  }

  get readyEndpoints(): number {
    let count = 0;
    for (const slice of this.slices) count += readyCount(slice);
    return count;
  }

  /** `address:port` of every endpoint in use, of every port. */
  get addresses(): readonly string[] {
    this.#addresses ??= this.#ports().flatMap(({ name, protocol }) =>
      usable(endpointsOf(this.slices, name, protocol)).map((endpoint) => endpoint.text),
    );
    return this.#addresses;
  }

  /** Name of the chain that chooses an endpoint for the first port, even if that chain does not exist now. */
  get chainName(): string {
    let name = chainNames.get(this.service);
    if (name === undefined) {
      name = this.#firstChainName();
      chainNames.set(this.service, name);
    }
    return name;
  }

  #firstChainName(): string {
    const [port] = this.#ports();
    if (port === undefined) return '';
    const name = servicePortName(this.key, port.name, port.protocol);
    return this.service.spec.internalTrafficPolicy === 'Local' ? localChain(name) : clusterChain(name);
  }

  /** The chain with the name `chainName`. Undefined while the Service has no usable endpoint. */
  get chain(): Chain | undefined {
    return this.rules.natChains.find((chain) => chain.name === this.chainName);
  }

  #ports(): readonly { readonly name: string; readonly protocol: 'tcp' | 'udp' | 'sctp' }[] {
    return (this.service.spec.ports ?? []).map((port) => ({
      name: port.name ?? '',
      protocol: (port.protocol ?? 'TCP').toLowerCase() as 'tcp' | 'udp' | 'sctp',
    }));
  }
}

/** Whether kube-proxy writes rules for this Service. */
export function isProxied(service: Service): boolean {
  const { clusterIP, type } = service.spec;
  if (type === 'ExternalName' || clusterIP === undefined || clusterIP === '' || clusterIP === 'None') return false;
  return service.metadata.labels?.['service.kubernetes.io/service-proxy-name'] === undefined;
}

/** Only the Local traffic policies, source ranges and hints make a Service's rules differ from node to node. */
function dependsOnNode({ spec }: Service, slices: readonly EndpointSlice[]): boolean {
  if (spec.internalTrafficPolicy === 'Local' || spec.externalTrafficPolicy === 'Local') return true;
  return (spec.loadBalancerSourceRanges ?? []).length > 0 || slices.some(hasHints);
}

const MAX_CACHED = 8;
const blocks = new WeakMap<Service, ServiceBlock[]>();

/** Returns the shared block for exactly these objects. The cache holds the newest states of each Service. */
export function blockOf(service: Service, slices: readonly EndpointSlice[], site: RuleSite): ServiceBlock {
  const known = blocks.get(service) ?? [];
  const found = known.find((block) => isSameList(block.slices, slices) && isSameSite(block, site));
  if (found !== undefined) return found;
  const block = new ServiceBlock(service, slices, site);
  blocks.set(service, [block, ...known.slice(0, MAX_CACHED - 1)]);
  return block;
}

function isSameSite({ site, service, slices }: ServiceBlock, other: RuleSite): boolean {
  if (site.clusterCidr !== other.clusterCidr) return false;
  return (site.nodeName === other.nodeName && site.zone === other.zone) || !dependsOnNode(service, slices);
}

/** Whether both lists contain the same objects (by identity) in the same order. */
export function isSameList<T>(a: readonly T[], b: readonly T[]): boolean {
  return a.length === b.length && a.every((item, index) => item === b[index]);
}
