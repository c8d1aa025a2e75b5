// kube-proxy's mode ipvs: the kernel's load balancer chooses endpoints, and a few packet rules with sets of addresses
// masquerade.
// Models pkg/proxy/ipvs/proxier.go. Simplified: loadBalancerSourceRanges are left to the load balancer.
import { virtualServerKey } from '../../../base/sim/ipvs.ts';
import type { AddressSet, Chain, Match, Rule, Ruleset, Target } from '../../../base/sim/netfilter.ts';
import type { IpvsTable, VirtualServer } from '../../../base/sim/virtual-server.ts';
import { baseNatChains } from './base-chains.ts';
import { ProxyRuleset } from './proxy-ruleset.ts';
import { jump, markForMasquerade, reject } from './rules.ts';
import type { ServiceBlock } from './service-block.ts';
import { type PortPlan, portPlans } from './service-rules.ts';

/** The sets that kube-proxy fills. */
interface Sets {
  readonly 'KUBE-CLUSTER-IP': Set<string>;
  readonly 'KUBE-LOAD-BALANCER': Set<string>;
  readonly 'KUBE-LOAD-BALANCER-LOCAL': Set<string>;
  readonly 'KUBE-EXTERNAL-IP': Set<string>;
  readonly 'KUBE-NODE-PORT': Set<string>;
  readonly 'KUBE-NODE-PORT-LOCAL': Set<string>;
  readonly 'KUBE-IPVS-IPS': Set<string>;
}

interface Tables extends Pick<Ruleset, 'nat' | 'filter'> {
  readonly ipvs: IpvsTable;
}

export class IpvsRuleset extends ProxyRuleset {
  readonly #scheduler: string;
  #tables: Tables | undefined;

  constructor(blocks: readonly ServiceBlock[], scheduler = 'rr') {
    super(blocks);
    this.#scheduler = scheduler;
  }

  get ipvs(): IpvsTable {
    return this.#all.ipvs;
  }

  override get nat(): Ruleset['nat'] {
    return this.#all.nat;
  }

  override get filter(): Ruleset['filter'] {
    return this.#all.filter;
  }

  get #all(): Tables {
    return (this.#tables ??= tablesOf(this.blocks, this.#scheduler));
  }
}

function tablesOf(blocks: readonly ServiceBlock[], scheduler: string): Tables {
  const sets: Sets = {
    'KUBE-CLUSTER-IP': new Set(),
    'KUBE-LOAD-BALANCER': new Set(),
    'KUBE-LOAD-BALANCER-LOCAL': new Set(),
    'KUBE-EXTERNAL-IP': new Set(),
    'KUBE-NODE-PORT': new Set(),
    'KUBE-NODE-PORT-LOCAL': new Set(),
    'KUBE-IPVS-IPS': new Set(),
  };
  const virtualServers = new Map<string, VirtualServer>();
  for (const { service, slices, site } of blocks) {
    for (const plan of portPlans(service, slices, site)) {
      for (const server of addPort(sets, plan, scheduler)) virtualServers.set(virtualServerKey(server), server);
    }
  }
  const clusterCidr = blocks[0]?.site.clusterCidr ?? '';
  return {
    ipvs: { virtualServers, addresses: sets['KUBE-IPVS-IPS'] },
    nat: byName([...baseNatChains, ...natChains(sets, clusterCidr)]),
    filter: byName(filterChains(sets)),
  };
}

function byName(chains: readonly Chain[]): ReadonlyMap<string, Chain> {
  return new Map(chains.map((chain) => [chain.name, chain]));
}

function addPort(sets: Sets, plan: PortPlan, scheduler: string): readonly VirtualServer[] {
  const { name, protocol, port, clusterIp, cluster, local, nodePort } = plan;
  const member = (address: string): string => `${address},${protocol}:${port}`;
  const server = (address: string, isLocal: boolean, at = port): VirtualServer => ({
    protocol,
    address,
    port: at,
    service: name.text,
    serviceUid: name.uid,
    scheduler,
    persistentSeconds: plan.affinitySeconds,
    servers: isLocal ? local : cluster,
  });
  sets['KUBE-CLUSTER-IP'].add(member(clusterIp));
  for (const ip of [clusterIp, ...plan.externalIps, ...plan.loadBalancerIps]) sets['KUBE-IPVS-IPS'].add(ip);
  for (const ip of plan.externalIps) sets['KUBE-EXTERNAL-IP'].add(member(ip));
  for (const ip of plan.loadBalancerIps)
    sets[plan.externalLocal ? 'KUBE-LOAD-BALANCER-LOCAL' : 'KUBE-LOAD-BALANCER'].add(member(ip));
  if (nodePort > 0)
    sets[plan.externalLocal ? 'KUBE-NODE-PORT-LOCAL' : 'KUBE-NODE-PORT'].add(`,${protocol}:${nodePort}`);
  const outside = [...plan.externalIps, ...plan.loadBalancerIps].map((ip) => server(ip, plan.externalLocal));
  return [
    server(clusterIp, plan.internalLocal),
    ...outside,
    ...(nodePort > 0 ? [server('', plan.externalLocal, nodePort)] : []),
  ];
}

function rule(comment: string, match: Match | undefined, target: Target, more: Partial<Rule> = {}): Rule {
  const text: readonly Match[] = comment === '' ? [] : [{ kind: 'comment', text: comment }];
  return { ...more, matches: [...text, ...(match === undefined ? [] : [match])], target };
}

function inSet(sets: Sets, name: keyof Sets): Match {
  const set: AddressSet = { name, members: sets[name] };
  if (name === 'KUBE-IPVS-IPS') return { kind: 'set', set, side: 'dst' };
  return { kind: 'set', set, side: 'dst', by: name.startsWith('KUBE-NODE-PORT') ? 'port' : 'address-port' };
}

function natChains(sets: Sets, clusterCidr: string): readonly Chain[] {
  const fromOutside = { source: { range: clusterCidr, negated: true } };
  return [
    {
      name: 'KUBE-SERVICES',
      rules: [
        rule('Kubernetes service lb portal', inSet(sets, 'KUBE-LOAD-BALANCER'), jump('KUBE-LOAD-BALANCER')),
        rule(
          'Kubernetes service cluster ip + port for masquerade purpose',
          inSet(sets, 'KUBE-CLUSTER-IP'),
          markForMasquerade,
          fromOutside,
        ),
        rule(
          'Kubernetes service external ip + port for masquerade and filter purpose',
          inSet(sets, 'KUBE-EXTERNAL-IP'),
          markForMasquerade,
        ),
        rule('', { kind: 'local', side: 'dst' }, jump('KUBE-NODE-PORT')),
        rule('', inSet(sets, 'KUBE-CLUSTER-IP'), { kind: 'accept' }),
        rule('', inSet(sets, 'KUBE-LOAD-BALANCER'), { kind: 'accept' }),
      ],
    },
    { name: 'KUBE-LOAD-BALANCER', rules: [{ matches: [], target: markForMasquerade }] },
    {
      name: 'KUBE-NODE-PORT',
      rules: [
        rule('Kubernetes nodeport with externalTrafficPolicy=local', inSet(sets, 'KUBE-NODE-PORT-LOCAL'), {
          kind: 'return',
        }),
        rule('Kubernetes nodeport for masquerade purpose', inSet(sets, 'KUBE-NODE-PORT'), markForMasquerade),
      ],
    },
  ];
}

function filterChains(sets: Sets): readonly Chain[] {
  const known = (
    ['KUBE-LOAD-BALANCER', 'KUBE-LOAD-BALANCER-LOCAL', 'KUBE-CLUSTER-IP', 'KUBE-EXTERNAL-IP'] as const
  ).map((name) => rule('', inSet(sets, name), { kind: 'return' }));
  const unknown: Rule = {
    matches: [{ kind: 'conntrack', states: ['NEW'] }, inSet(sets, 'KUBE-IPVS-IPS')],
    target: reject,
  };
  return [
    { name: 'INPUT', rules: [rule('kubernetes ipvs access filter', undefined, jump('KUBE-IPVS-FILTER'))] },
    { name: 'KUBE-IPVS-FILTER', rules: [...known, unknown] },
  ];
}
