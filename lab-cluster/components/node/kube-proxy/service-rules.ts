// Computes the packet rules of one Service from the Service and its EndpointSlices.
// Models pkg/proxy/iptables/proxier.go (syncProxyRules and writeServiceToEndpointRules).
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { isInRange } from '../../../base/sim/address.ts';
import type { Chain, Protocol, Rule } from '../../../base/sim/netfilter.ts';
import {
  type ServicePortName,
  clusterChain,
  endpointChain,
  externalChain,
  firewallChain,
  localChain,
  servicePortName,
} from './chain-name.ts';
import { type Where, drop, jump, markForMasquerade, reject, rule, serving } from './rules.ts';
import { type ProxyEndpoint, endpointsOf, nearest, usable } from './service-endpoints.ts';

/** The rules that one Service adds to each table and chain. */
export interface ServiceRules {
  /** nat KUBE-SERVICES. */
  readonly portals: readonly Rule[];
  /** nat KUBE-NODEPORTS. */
  readonly nodePorts: readonly Rule[];
  readonly natChains: readonly Chain[];
  /** filter KUBE-SERVICES: cluster IPs without endpoints. */
  readonly rejected: readonly Rule[];
  /** filter KUBE-EXTERNAL-SERVICES: node ports and external addresses without endpoints. */
  readonly externallyRejected: readonly Rule[];
  /** filter KUBE-PROXY-FIREWALL. */
  readonly firewall: readonly Rule[];
  /** filter KUBE-NODEPORTS: the ports that answer the health checks of load balancers. */
  readonly healthChecks: readonly Rule[];
}

/** The node that the rules are for. Packets from `clusterCidr` come from pods. */
export interface RuleSite {
  readonly nodeName: string;
  readonly clusterCidr: string;
  /** The node's own address. */
  readonly nodeAddress?: string;
  /** The node's label topology.kubernetes.io/zone. */
  readonly zone?: string;
}

type Draft = { [Part in keyof ServiceRules]: ServiceRules[Part][number][] };

// Simplified: node ports answer on every address of the node.
export function serviceRules(service: Service, slices: readonly EndpointSlice[], site: RuleSite): ServiceRules {
  const draft: Draft = {
    portals: [],
    nodePorts: [],
    natChains: [],
    rejected: [],
    externallyRejected: [],
    firewall: [],
    healthChecks: [],
  };
  for (const plan of portPlans(service, slices, site)) addPort(draft, plan);
  const { healthCheckNodePort = 0 } = service.spec;
  if (healthCheckNodePort > 0) {
    const comment = `${keyOf(service)} health check node port`;
    draft.healthChecks.push(rule({ comment, protocol: 'tcp', port: healthCheckNodePort }, { kind: 'accept' }));
  }
  return draft;
}

/** What the rules of each port depend on, in every mode of kube-proxy. */
export function portPlans(service: Service, slices: readonly EndpointSlice[], site: RuleSite): readonly PortPlan[] {
  return (service.spec.ports ?? []).map((port) => portPlan(service, port, slices, site));
}

export interface PortPlan {
  readonly name: ServicePortName & { readonly uid: string };
  readonly protocol: Protocol;
  readonly clusterIp: string;
  readonly port: number;
  readonly nodePort: number;
  readonly externalIps: readonly string[];
  readonly loadBalancerIps: readonly string[];
  readonly sourceRanges: readonly string[];
  readonly internalLocal: boolean;
  readonly externalLocal: boolean;
  /** sessionAffinity ClientIP: how long a client keeps its endpoint. 0 without it. */
  readonly affinitySeconds: number;
  readonly cluster: readonly ProxyEndpoint[];
  readonly local: readonly ProxyEndpoint[];
  readonly site: RuleSite;
}

function portPlan(service: Service, port: ServicePort, slices: readonly EndpointSlice[], site: RuleSite): PortPlan {
  const { spec, status } = service;
  const protocol = (port.protocol ?? 'TCP').toLowerCase() as Protocol;
  const endpoints = endpointsOf(slices, port.name ?? '', protocol);
  const ingress = spec.type === 'LoadBalancer' ? (status.loadBalancer.ingress ?? []) : [];
  return {
    name: { ...servicePortName(keyOf(service), port.name ?? '', protocol), uid: service.metadata.uid },
    protocol,
    clusterIp: spec.clusterIP ?? '',
    port: port.port,
    nodePort: port.nodePort ?? 0,
    externalIps: spec.externalIPs ?? [],
    loadBalancerIps: ingress.flatMap(({ ip, ipMode }) =>
      ip === undefined || ip === '' || ipMode === 'Proxy' ? [] : [ip],
    ),
    sourceRanges: (spec.loadBalancerSourceRanges ?? []).map((range) => range.trim()),
    internalLocal: spec.internalTrafficPolicy === 'Local',
    externalLocal: spec.externalTrafficPolicy === 'Local',
    affinitySeconds:
      spec.sessionAffinity === 'ClientIP' ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800) : 0,
    cluster: nearest(endpoints, site.nodeName, site.zone ?? ''),
    local: usable(endpoints.filter((endpoint) => endpoint.nodeName === site.nodeName)),
    site,
  };
}

export function isExternal(plan: PortPlan): boolean {
  return plan.nodePort > 0 || plan.externalIps.length > 0 || plan.loadBalancerIps.length > 0;
}

function addPort(draft: Draft, plan: PortPlan): void {
  const { name, protocol, port, clusterIp } = plan;
  const internal = plan.internalLocal ? plan.local : plan.cluster;
  const toCluster = { protocol, destination: clusterIp, port } as const;
  if (internal.length > 0) {
    const target = plan.internalLocal ? localChain(name) : clusterChain(name);
    draft.portals.push(rule({ ...serving(name, 'cluster IP'), ...toCluster }, jump(target)));
  } else {
    const [why, target] = refusal(plan);
    draft.rejected.push(rule({ ...serving(name, why), ...toCluster }, target));
  }
  if (isExternal(plan)) addExternal(draft, plan);
  addBackends(draft, plan);
}

/**
 * Without endpoints, packets are rejected. If other nodes have endpoints, packets are dropped, because those nodes may
 * serve them.
 */
function refusal(
  plan: PortPlan,
): readonly ['no endpoints', typeof reject] | readonly ['no local endpoints', typeof drop] {
  return plan.cluster.length === 0 ? ['no endpoints', reject] : ['no local endpoints', drop];
}

/** Rules for the node port, external IPs and load balancer IPs. They jump to KUBE-EXT, or reject the packet. */
function addExternal(draft: Draft, plan: PortPlan): void {
  const { name, protocol, port, sourceRanges } = plan;
  const reachable = (plan.externalLocal ? plan.local : plan.cluster).length > 0;
  // Pods may use endpoints on every node, so KUBE-EXT exists as soon as the Service has any endpoint.
  const captured = plan.cluster.length > 0;
  const restricted = sourceRanges.length > 0 && plan.loadBalancerIps.length > 0;
  const at = (address: string): Where => ({ protocol, destination: address, port });
  const target = jump(externalChain(name));
  if (captured) {
    for (const ip of plan.externalIps) draft.portals.push(rule({ ...serving(name, 'external IP'), ...at(ip) }, target));
    for (const ip of plan.loadBalancerIps) {
      draft.portals.push(
        rule({ ...serving(name, 'loadbalancer IP'), ...at(ip) }, restricted ? jump(firewallChain(name)) : target),
      );
    }
    if (plan.nodePort > 0) {
      const toPort = { ...serving(name, 'node port'), protocol, port: plan.nodePort } as const;
      draft.nodePorts.push(
        rule({ ...toPort, destination: '127.0.0.0/8', counter: 'localhost_nps_accepted_pkts' }, target),
      );
      draft.nodePorts.push(rule(toPort, target));
    }
    addExternalChain(draft, plan);
    if (restricted) addFirewall(draft, plan);
  }
  if (reachable) return;
  const [why, refused] = refusal(plan);
  const unserved = serving(name, why);
  for (const ip of [...plan.externalIps, ...plan.loadBalancerIps])
    draft.externallyRejected.push(rule({ ...unserved, ...at(ip) }, refused));
  if (plan.nodePort > 0)
    draft.externallyRejected.push(rule({ ...unserved, local: 'dst', protocol, port: plan.nodePort }, refused));
}

function addExternalChain(draft: Draft, plan: PortPlan): void {
  const { name, site } = plan;
  const destinations = `${name.text} external destinations`;
  const cluster = jump(clusterChain(name));
  const rules: Rule[] = [];
  if (plan.externalLocal) {
    rules.push(rule({ source: site.clusterCidr, comment: `pod traffic for ${destinations}` }, cluster));
    rules.push(rule({ comment: `masquerade LOCAL traffic for ${destinations}`, local: 'src' }, markForMasquerade));
    rules.push(rule({ comment: `route LOCAL traffic for ${destinations}`, local: 'src' }, cluster));
    if (plan.local.length > 0) rules.push(rule({}, jump(localChain(name))));
  } else {
    rules.push(rule({ comment: `masquerade traffic for ${destinations}` }, markForMasquerade));
    rules.push(rule({}, cluster));
  }
  draft.natChains.push({ name: externalChain(name), rules });
}

/** loadBalancerSourceRanges: packets from these ranges continue to KUBE-EXT. The filter table drops all others. */
function addFirewall(draft: Draft, plan: PortPlan): void {
  const { name, protocol, port } = plan;
  const comment = `${name.text} loadbalancer IP`;
  const rules = allowedSources(plan).map((source) => rule({ source, comment }, jump(externalChain(name))));
  rules.push(rule({ comment: `other traffic to ${name.text} will be dropped by KUBE-PROXY-FIREWALL` }, undefined));
  draft.natChains.push({ name: firewallChain(name), rules });
  for (const destination of plan.loadBalancerIps) {
    const refused = `${name.text} traffic not accepted by ${firewallChain(name)}`;
    draft.firewall.push(rule({ comment: refused, protocol, destination, port }, drop));
  }
}

/**
 * A node in the ranges may also use the load balancer's address as its source, because the kernel sends such packets to
 * itself.
 */
export function allowedSources({ sourceRanges, loadBalancerIps, site }: PortPlan): readonly string[] {
  const hasNode =
    site.nodeAddress !== undefined && sourceRanges.some((range) => isInRange(site.nodeAddress ?? '', range));
  return hasNode ? [...sourceRanges, ...loadBalancerIps] : sourceRanges;
}

/** Which endpoints the rules of the port choose from. */
export function choicesOf(plan: PortPlan): { readonly usesCluster: boolean; readonly usesLocal: boolean } {
  return {
    usesCluster: plan.cluster.length > 0 && (!plan.internalLocal || isExternal(plan)),
    usesLocal: plan.local.length > 0 && (plan.internalLocal || (plan.externalLocal && isExternal(plan))),
  };
}

/** KUBE-SVC, KUBE-SVL and one KUBE-SEP for each endpoint they can choose. */
function addBackends(draft: Draft, plan: PortPlan): void {
  const { usesCluster, usesLocal } = choicesOf(plan);
  if (usesCluster) draft.natChains.push(balancer(plan, clusterChain(plan.name), plan.cluster, !plan.internalLocal));
  if (usesLocal) draft.natChains.push(balancer(plan, localChain(plan.name), plan.local, plan.internalLocal));
  const reachable = new Map<string, ProxyEndpoint>();
  if (usesCluster) for (const endpoint of plan.cluster) reachable.set(endpoint.text, endpoint);
  if (usesLocal) for (const endpoint of plan.local) reachable.set(endpoint.text, endpoint);
  for (const endpoint of reachable.values()) draft.natChains.push(backend(plan, endpoint));
}

/**
 * Gives each endpoint the same share. The kernel tries the rules in order. So the first of n rules matches with the
 * probability 1/n, the second with 1/(n − 1), and the last always matches.
 */
function balancer(plan: PortPlan, chain: string, endpoints: readonly ProxyEndpoint[], internal: boolean): Chain {
  const { name, protocol, clusterIp, port, site } = plan;
  const rules: Rule[] = [];
  const purpose = { type: 'endpoint', name } as const;
  if (internal) {
    const fromOutside = { notSource: site.clusterCidr, destination: clusterIp, protocol, port } as const;
    rules.push(rule({ ...serving(name, 'cluster IP'), ...fromOutside }, markForMasquerade));
  }
  if (plan.affinitySeconds > 0) {
    for (const { text } of endpoints) {
      const list = endpointChain(name, text);
      rules.push(
        rule(
          { comment: `${name.text} -> ${text}`, purpose, recent: { list, seconds: plan.affinitySeconds } },
          jump(list),
        ),
      );
    }
  }
  endpoints.forEach((endpoint, index) => {
    const left = endpoints.length - index;
    const where: Where = {
      comment: `${name.text} -> ${endpoint.text}`,
      purpose,
      ...(left > 1 ? { probability: 1 / left } : {}),
    };
    rules.push(rule(where, jump(endpointChain(name, endpoint.text))));
  });
  return { name: chain, rules };
}

/** Masquerades packets from a pod to itself through its Service. Otherwise the pod would reply to itself directly. */
function backend(plan: PortPlan, endpoint: ProxyEndpoint): Chain {
  const { name, protocol } = plan;
  const chain = endpointChain(name, endpoint.text);
  const recent = plan.affinitySeconds > 0 ? { recent: { list: chain } } : {};
  return {
    name: chain,
    rules: [
      rule({ source: endpoint.address, comment: name.text }, markForMasquerade),
      rule(
        { comment: name.text, ...recent, protocol },
        { kind: 'dnat', address: endpoint.address, port: endpoint.port },
      ),
    ],
  };
}
