// kube-proxy's mode nftables: maps find the chain of a Service in one step, and a random number chooses its endpoint.
// Models pkg/proxy/nftables/proxier.go. Simplified: the range of cluster IPs is fixed, and does not follow ServiceCIDR
// objects.
import type { Chain, Match, Rule, Ruleset, Target, Verdict, VerdictMap } from '../../../base/sim/netfilter.ts';
import { base32 } from '../../../base/text/base32.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { ProxyRuleset } from './proxy-ruleset.ts';
import { MASQUERADE_MARK, drop, jump, reject, rule, serving } from './rules.ts';
import type { ServiceBlock } from './service-block.ts';
import type { ProxyEndpoint } from './service-endpoints.ts';
import { allowedSources, choicesOf, isExternal, type PortPlan, portPlans } from './service-rules.ts';

const goto = (chain: string): Target => ({ kind: 'goto', chain });
const markForMasquerade = jump('mark-for-masquerade');
const isNew = { kind: 'conntrack', states: ['NEW'] } as const;
const rejectChain = 'reject-chain';
const CLUSTER_IP_RANGE = '10.96.0.0/16';

interface Maps {
  readonly services: Map<string, Verdict>;
  readonly nodePorts: Map<string, Verdict>;
  readonly emptyServices: Map<string, Verdict>;
  readonly emptyNodePorts: Map<string, Verdict>;
  readonly firewalls: Map<string, Verdict>;
}

type Tables = Required<Pick<Ruleset, 'nat' | 'filter' | 'raw'>>;

export class NftablesRuleset extends ProxyRuleset {
  readonly format = 'nftables';
  #tables: Tables | undefined;

  override get nat(): Ruleset['nat'] {
    return (this.#tables ??= tablesOf(this.blocks)).nat;
  }

  override get filter(): Ruleset['filter'] {
    return (this.#tables ??= tablesOf(this.blocks)).filter;
  }

  get raw(): Tables['raw'] {
    return (this.#tables ??= tablesOf(this.blocks)).raw;
  }
}

function tablesOf(blocks: readonly ServiceBlock[]): Tables {
  const maps: Maps = {
    services: new Map(),
    nodePorts: new Map(),
    emptyServices: new Map(),
    emptyNodePorts: new Map(),
    firewalls: new Map(),
  };
  const chains = blocks.flatMap(({ service, slices, site }) =>
    portPlans(service, slices, site).flatMap((plan) => addPort(maps, plan)),
  );
  const clusterIps = new Set(blocks.flatMap(({ service }) => service.spec.clusterIP ?? []));
  const isFirewall = ({ name }: Chain): boolean => name.startsWith('firewall-');
  return {
    nat: byName([...baseNat(maps), ...chains.filter((chain) => !isFirewall(chain))]),
    filter: byName(baseFilter(maps, clusterIps)),
    raw: byName([...baseRaw(maps), ...chains.filter(isFirewall)]),
  };
}

function byName(chains: readonly Chain[]): ReadonlyMap<string, Chain> {
  return new Map(chains.map((chain) => [chain.name, chain]));
}

function lookup(name: string, comment: string, by: VerdictMap['by'], verdicts: VerdictMap['verdicts']): Target {
  return { kind: 'lookup', map: { name, comment, by, verdicts } };
}

function baseNat({ services, nodePorts }: Maps): readonly Chain[] {
  const toServices = { matches: [], target: jump('services') };
  const traffic = 'ClusterIP, ExternalIP and LoadBalancer IP traffic';
  return [
    { name: 'PREROUTING', rules: [toServices] },
    { name: 'OUTPUT', rules: [toServices] },
    { name: 'POSTROUTING', rules: [{ matches: [], target: jump('masquerading') }] },
    {
      name: 'mark-for-masquerade',
      rules: [{ matches: [], target: { kind: 'mark', value: MASQUERADE_MARK, mask: MASQUERADE_MARK } }],
    },
    {
      name: 'masquerading',
      rules: [
        { matches: [{ kind: 'mark', value: 0, mask: MASQUERADE_MARK }], target: { kind: 'return' } },
        { matches: [], target: { kind: 'mark', value: 0, mask: MASQUERADE_MARK } },
        { matches: [], target: { kind: 'masquerade', randomPort: true } },
      ],
    },
    {
      name: 'services',
      rules: [
        { matches: [], target: lookup('service-ips', traffic, 'address-port', services) },
        { matches: [isNodePortAddress], target: lookup('service-nodeports', 'NodePort traffic', 'port', nodePorts) },
      ],
    },
  ];
}

/** In this mode, node ports answer at the address of the node only, not at 127.0.0.1. */
const isNodePortAddress: Match = { kind: 'local', side: 'dst', isPrimary: true };

/** These rules see the address to which the client connected, before it is translated. */
function baseRaw({ firewalls }: Maps): readonly Chain[] {
  const check: Rule = { matches: [isNew], target: jump('firewall-check') };
  const about = 'destinations that are subject to LoadBalancerSourceRanges';
  return [
    { name: 'PREROUTING', rules: [check] },
    { name: 'OUTPUT', rules: [check] },
    {
      name: 'firewall-check',
      rules: [{ matches: [], target: lookup('firewall-ips', about, 'address-port', firewalls) }],
    },
  ];
}

function baseFilter({ emptyServices, emptyNodePorts }: Maps, clusterIps: ReadonlySet<string>): readonly Chain[] {
  const check = (chain: string): Rule => ({ matches: [isNew], target: jump(chain) });
  const noServices = lookup(
    'no-endpoint-services',
    'vmap to drop or reject packets to services with no endpoints',
    'address-port',
    emptyServices,
  );
  const noPorts = lookup(
    'no-endpoint-nodeports',
    'vmap to drop or reject packets to service nodeports with no endpoints',
    'port',
    emptyNodePorts,
  );
  const invalid = { kind: 'comment', text: 'Reject traffic to invalid ports of ClusterIPs' } as const;
  return [
    { name: 'INPUT', rules: [check('nodeport-endpoints-check'), check('service-endpoints-check')] },
    { name: 'FORWARD', rules: [check('service-endpoints-check'), check('cluster-ips-check')] },
    { name: 'OUTPUT', rules: [check('service-endpoints-check'), check('cluster-ips-check')] },
    { name: 'service-endpoints-check', rules: [{ matches: [], target: noServices }] },
    { name: 'nodeport-endpoints-check', rules: [{ matches: [isNodePortAddress], target: noPorts }] },
    {
      name: 'cluster-ips-check',
      rules: [
        {
          matches: [{ kind: 'set', set: { name: 'cluster-ips', members: clusterIps }, side: 'dst' }, invalid],
          target: reject,
        },
        rule({ destination: CLUSTER_IP_RANGE, comment: 'Drop traffic to unallocated ClusterIPs' }, drop),
      ],
    },
    {
      name: rejectChain,
      comment: 'helper for @no-endpoint-services / @no-endpoint-nodeports',
      rules: [{ matches: [], target: reject }],
    },
  ];
}

/** Adds the port to the maps, and returns its chains. */
function addPort(maps: Maps, plan: PortPlan): readonly Chain[] {
  const { name, protocol, port, clusterIp, cluster, local, nodePort } = plan;
  const key = (address: string): string => `${address} . ${protocol} . ${port}`;
  const none = (isLocal: boolean): Verdict => ({
    ...serving(name, cluster.length === 0 ? 'no endpoints' : 'no local endpoints'),
    label: name.text,
    target: isLocal && cluster.length > 0 ? drop : goto(rejectChain),
  });
  const base = baseName(plan);
  const chosen = plan.internalLocal ? local : cluster;
  if (chosen.length === 0) maps.emptyServices.set(key(clusterIp), none(plan.internalLocal));
  else
    maps.services.set(key(clusterIp), {
      ...serving(name, 'cluster IP'),
      target: goto(`${plan.internalLocal ? 'local' : 'service'}-${base}`),
    });
  const outside = [
    ...plan.externalIps.map((ip) => [ip, 'external IP'] as const),
    ...plan.loadBalancerIps.map((ip) => [ip, 'loadbalancer IP'] as const),
  ];
  const reachable = plan.externalLocal ? local : cluster;
  const external = goto(`external-${base}`);
  for (const [ip, kind] of outside) {
    if (cluster.length > 0) maps.services.set(key(ip), { ...serving(name, kind), target: external });
    if (reachable.length === 0) maps.emptyServices.set(key(ip), none(plan.externalLocal));
  }
  if (nodePort > 0 && cluster.length > 0)
    maps.nodePorts.set(`${protocol} . ${nodePort}`, { ...serving(name, 'node port'), target: external });
  if (nodePort > 0 && reachable.length === 0)
    maps.emptyNodePorts.set(`${protocol} . ${nodePort}`, none(plan.externalLocal));
  if (plan.sourceRanges.length === 0 || plan.loadBalancerIps.length === 0) return chainsOf(plan, base);
  const firewall = `firewall-${base}`;
  for (const ip of plan.loadBalancerIps)
    maps.firewalls.set(key(ip), {
      comment: `${name.text} accepts only clients in its loadBalancerSourceRanges`,
      target: goto(firewall),
    });
  return [...chainsOf(plan, base), firewallChain(plan, firewall)];
}

function firewallChain(plan: PortPlan, name: string): Chain {
  const allowed = { name: '', members: new Set<string>(), ranges: allowedSources(plan) };
  return { name, rules: [{ matches: [{ kind: 'set', set: allowed, side: 'src', negated: true }], target: drop }] };
}

function chainsOf(plan: PortPlan, base: string): readonly Chain[] {
  const { cluster, local, site, clusterIp } = plan;
  if (cluster.length === 0) return [];
  const { usesCluster, usesLocal } = choicesOf(plan);
  const masquerade = rule({ destination: clusterIp, notSource: site.clusterCidr }, markForMasquerade);
  const chains: Chain[] = usesCluster
    ? [{ name: `service-${base}`, rules: [masquerade, ...choice(plan, cluster)] }]
    : [];
  if (usesLocal) {
    chains.push({
      name: `local-${base}`,
      rules: [...(plan.internalLocal ? [masquerade] : []), ...choice(plan, local)],
    });
  }
  if (isExternal(plan)) chains.push(externalChain(plan, base));
  for (const endpoint of new Set([...(usesCluster ? cluster : []), ...(usesLocal ? local : [])]))
    chains.push(endpointChain(plan, endpoint));
  return chains;
}

function externalChain({ externalLocal, local, site }: PortPlan, base: string): Chain {
  const service = goto(`service-${base}`);
  const rules = externalLocal
    ? [
        rule({ source: site.clusterCidr, comment: 'short-circuit pod traffic' }, service),
        rule({ comment: 'masquerade local traffic', local: 'src' }, markForMasquerade),
        rule({ comment: 'short-circuit local traffic', local: 'src' }, service),
        ...(local.length > 0 ? [{ matches: [], target: goto(`local-${base}`) }] : []),
      ]
    : [
        { matches: [], target: markForMasquerade },
        { matches: [], target: service },
      ];
  return { name: `external-${base}`, rules };
}

/** With session affinity, the endpoint of the client's last connection comes first. */
function choice(plan: PortPlan, endpoints: readonly ProxyEndpoint[]): readonly Rule[] {
  const { affinitySeconds: seconds } = plan;
  const toEndpoint = (endpoint: ProxyEndpoint): Target => goto(endpointName(plan, endpoint));
  const remembered = endpoints.map((endpoint) =>
    rule({ recent: { list: affinityName(plan, endpoint), seconds } }, toEndpoint(endpoint)),
  );
  const verdicts = endpoints.map((endpoint) => ({ comment: endpoint.text, target: toEndpoint(endpoint) }));
  return [...(seconds > 0 ? remembered : []), { matches: [], target: { kind: 'choose', verdicts } }];
}

function endpointChain(plan: PortPlan, endpoint: ProxyEndpoint): Chain {
  const { protocol, affinitySeconds } = plan;
  return {
    name: endpointName(plan, endpoint),
    rules: [
      rule({ source: endpoint.address }, markForMasquerade),
      ...(affinitySeconds > 0 ? [rule({ recent: { list: affinityName(plan, endpoint) } }, undefined)] : []),
      rule({ protocol }, { kind: 'dnat', address: endpoint.address, port: endpoint.port }),
    ],
  };
}

/** `ULMVA6XW-ns1/svc1/tcp/p80`: a hash keeps names unique that the kernel cuts. */
function baseName({ name, protocol }: PortPlan): string {
  return hashed(plainName(name.text, protocol));
}

function plainName(text: string, protocol: string): string {
  const [service = '', port = ''] = text.split(':');
  return `${service}/${protocol}/${port}`;
}

function endpointPart({ name, protocol }: PortPlan, { address, port }: ProxyEndpoint): string {
  return hashed(`${plainName(name.text, protocol)}__${address}/${port}`);
}

function endpointName(plan: PortPlan, endpoint: ProxyEndpoint): string {
  return `endpoint-${endpointPart(plan, endpoint)}`;
}

function affinityName(plan: PortPlan, endpoint: ProxyEndpoint): string {
  return `affinity-${endpointPart(plan, endpoint)}`;
}

function hashed(name: string): string {
  return `${base32(sha256(name)).slice(0, 8)}-${name}`;
}
