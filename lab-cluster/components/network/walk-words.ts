// What can happen to a packet at a hop, and how its way can end. Each entry defines the facts of one case, and its
// words.
import { listed } from '../../base/text/phrases.ts';
import type { RulePurpose } from '../../base/sim/netfilter.ts';

type Case<Table> = {
  [Type in keyof Table]: { readonly type: Type } & (Table[Type] extends (facts: infer Facts) => string
    ? Readonly<Facts>
    : never);
}[keyof Table];

type Side = 'ingress' | 'egress';

/** The UID of the Service or pod that a case names. Undefined for a process of a machine. */
interface Identified {
  readonly uid: string | undefined;
}

/** The policies that select a pod. All names are `namespace/name`. */
export interface Isolation {
  readonly side: Side;
  readonly pod: string;
  readonly podUid: string;
  readonly policies: readonly string[];
  /** In the order of `policies`. */
  readonly policyUids: readonly string[];
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'];
const MARKED = {
  outside: 'comes from outside the cluster',
  itself: 'the pod calls itself',
  node: 'the sender is not a pod',
};
const ordinal = (index: number): string => ORDINALS[index] ?? `${index + 1}th`;

/** A `comment` is that of a packet rule. */
const HOPS = {
  connects: (at: { address: string; port: number }) => `connects to ${at.address}:${at.port}`,
  resolved: (at: { name: string; address: string }) => `${at.name} is ${at.address}`,
  unresolved: (at: { name: string; alias: string | undefined }) => `${at.name}: ${withoutAddress(at.alias)}`,
  unanswered: (at: { name: string }) => `no DNS server answers the query for ${at.name}`,
  noListener: (at: { port: number }) => `has no listener on port ${at.port}`,
  sourceRanges: (at: { ranges: readonly string[] }) => `accepts only clients in ${at.ranges.join(', ')}`,
  noNode: () => 'has no node to send to',
  picksNode: (at: { node: string; count: number; port: number; isLocal: boolean }) =>
    `picks ${at.node}, ${at.count === 1 ? 'the only node' : `one of ${at.count} nodes`}, and sends to its port ${at.port}`,
  bgp: (at: { address: string; count: number; node: string }) =>
    `has ${at.count === 1 ? 'one route' : `${at.count} equal routes`} to ${at.address}, learned over BGP: picks the one through ${at.node}`,
  noRoute: (at: { address: string }) => `has no route to ${at.address}`,
  arp: (at: { address: string; node?: string; isService?: boolean }) =>
    `asks its network who has ${at.address}: ${at.node ?? 'no machine'} answers`,
  portal: (at: Identified & { kind: string; service: string }) =>
    `this address is the ${at.kind} of Service ${at.service}`,
  nodePort: (at: Identified & { port?: string; service: string }) =>
    `${at.port === undefined ? 'this port' : `port ${at.port}`} of every node belongs to Service ${at.service}`,
  checksSets: () => 'checks whether this address and port belong to a Service',
  staysLocal: () => 'stays on this node: externalTrafficPolicy is Local',
  marks: (at: { sender: keyof typeof MARKED }) =>
    `${MARKED[at.sender]}: marks the packet, so that the reply returns through this node`,
  onlyEndpoint: () => 'has one endpoint, which gets all connections',
  affinity: () => 'this client was here before: sessionAffinity ClientIP keeps its endpoint',
  lastRule: (at: { index: number }) => `${ordinal(at.index)} rule, the last one, gets all remaining connections`,
  drawnRule: (at: { index: number; drawn: number; probability: number }) =>
    `${ordinal(at.index)} rule matches: drew ${at.drawn.toFixed(3)}, below its probability ${at.probability.toFixed(3)}`,
  drawnEndpoint: (at: { drawn: number; endpoint: string; count: number }) =>
    `drew ${at.drawn.toFixed(3)}: chooses ${at.endpoint}, one of ${at.count}`,
  ipvs(at: Identified & { endpoint: string; count: number; scheduler: string; service: string }) {
    const choice = at.scheduler === 'rr' ? 'the next' : `by the scheduler ${at.scheduler} one`;
    return `forwards to ${at.endpoint}, ${at.count === 1 ? 'the only endpoint' : `${choice} of ${at.count} endpoints`} of Service ${at.service}`;
  },
  rewrites: (at: { address: string; port: number }) => `rewrites the destination to ${at.address}:${at.port}`,
  hostPort: (at: { hostPort: number; address: string; port: number }) =>
    `forwards host port ${at.hostPort} to ${at.address}:${at.port}`,
  masquerades: (at: { source: string }) => `masquerades: the source becomes ${at.source}`,
  rejects: (at: { comment: string }) => `rejects: ${at.comment}`,
  drops: (at: { comment: string }) => (at.comment === '' ? 'drops it' : `drops: ${at.comment}`),
  allowed: (at: { side: Side; rule: number; policy: string; uid: string }) =>
    `${at.side} rule ${at.rule} of NetworkPolicy ${at.policy} allows it`,
  leaves: (at: { address: string }) => `${at.address} is outside the cluster: sent to the router`,
  overlay: (at: { range: string; node: string; from: string; address: string }) =>
    `${at.range} is the range of ${at.node}: the overlay carries it there, inside a VXLAN packet from ${at.from} to ${at.address}`,
  toNode: (at: { node: string; address: string }) => `sent to ${at.node} at ${at.address}`,
  answers: (at: Partial<Identified> & { protocol?: string; port: number; isItself?: boolean; onlyAccepts?: boolean }) =>
    `${at.onlyAccepts ? 'accepts the connection' : 'answers'} on ${portText(at)}${at.isItself ? ', calling itself through its Service' : ''}`,
  closed: (at: Identified & { port: number }) => `no process listens on port ${at.port}`,
  noSandbox: () => 'has the address, but its network no longer exists',
  restores: (at: { address: string; port: number }) =>
    `connection tracking restores ${at.address}:${at.port} as the sender`,
  returns: (at: { node: string; address: string }) => `sends it to ${at.node}, through which ${at.address} is reached`,
  balancerReturns: () => 'forwards it with its own address as the sender',
  routerReturns: (at: { address: string }) => `sends it on to ${at.address}`,
  arrives: (at: { what: 'answer' | 'refusal' | 'packets'; address: string; port: number }) =>
    `gets ${{ answer: 'the answer', refusal: 'a refusal', packets: 'packets back' }[at.what]} from ${at.address}:${at.port}, to which it connected`,
};

const ENDS = {
  noTarget: (at: { plural: string; key: string }) => `${at.plural} "${at.key}" not found`,
  noPort: (at: Identified & { service: string; port: number | undefined }) =>
    `Service ${at.service} has no port${at.port === undefined ? '' : ` ${at.port}`}.`,
  noClusterIp: (at: Identified & { service: string }) =>
    `Service ${at.service} has no cluster IP, and a node does not use the cluster's DNS.`,
  notRunning: (at: Identified & { pod: string }) => `Pod ${at.pod} has no address: its containers do not run.`,
  pending: (at: Identified & { service: string }) =>
    `The load balancer of ${at.service} is still pending: nothing has given it an address yet.`,
  noNodes: (at: { port: number | undefined }) =>
    `The cluster has no node to which a request to port ${at.port ?? ''} can be sent.`,
  internal: (at: Identified & { service: string; serviceType: string | undefined; address: string | undefined }) =>
    `Service ${at.service} is of type ${at.serviceType}: its address ${at.address} can be reached only inside the cluster.`,
  noController: (at: { route: string }) =>
    `No controller serves ${at.route.replace(/^[^/]*\//, '')}, so it has no address.`,
  unknownHost: (at: { name: string }) =>
    `No Ingress, HTTPRoute, node or port mapping leads ${at.name} into the cluster.`,
  localClosed: (at: { service: string; port: number; servicePort: number }) =>
    `Nothing listens on port ${at.port} of this computer.`,
  badUrl: () => 'The request has no valid http or https address.',
  noSender: (at: { pod: string }) => `Pod ${at.pod} has no address, so it cannot send.`,
  noMachine: (at: { node: string }) => `No machine has the name ${at.node}.`,
  unknownName: (at: { name: string }) => `The name ${at.name} does not resolve.`,
  noNameServer: (at: { name: string }) => `No DNS server answered the query for ${at.name}.`,
  noAddress: (at: { name: string; alias: string | undefined }) =>
    `The name ${at.name} resolves to no address in the cluster: ${withoutAddress(at.alias)}.`,
  privateAddress: (at: { address: string }) =>
    `No router outside the cluster has a route to ${at.address}: the address exists only on the nodes.`,
  noListener: (at: { port: number; ports: readonly number[] }) =>
    `The load balancer has no listener on port ${at.port}; it serves ${at.ports.join(', ') || 'none'}.`,
  sourceRanges: (at: { source: string }) =>
    `The load balancer drops packets from ${at.source}: loadBalancerSourceRanges allows others.`,
  noHealthyNode: () => 'The load balancer has no node of the cluster to send to, so the packet is lost.',
  routerDown: () => 'The router is down, so nothing from outside reaches the cluster.',
  unannounced: (at: { address: string; range: string }) =>
    `The router has no route to ${at.address}: it is outside ${at.range}, and no node announces it over BGP.`,
  noArp: (at: { address: string }) => `No machine answers the router's ARP request for ${at.address}.`,
  nodeDown: (at: { node: string; address: string }) =>
    `${at.node} is down: nothing at ${at.address} receives the packet.`,
  loop: () => 'The packet was sent in circles until its time to live expired.',
  link: (at: { from: string; to: string; isCut: boolean; loss: number }) =>
    `The link between ${at.from} and ${at.to} ${at.isCut ? 'is cut' : `loses ${Math.round(at.loss * 100)}% of its packets`}, so the packet is lost.`,
  noForwarding: (at: { node: string }) =>
    `${at.node} drops the packet without a reply: net.ipv4.ip_forward is 0 there.`,
  noReadyPod: ({ service }: { service: string }) => `Service ${service} has no ready pod.`,
  noRealServer: (at: Identified & { node: string; service: string }) =>
    `${at.node} refuses the connection: ${at.service} has no endpoints that this node may use.`,
  staleRule: (at: { node: string; address: string }) =>
    `No pod on ${at.node} has ${at.address} any more: the rules are older than the pods.`,
  noRule: (at: { node: string; address: string }) => `${at.node} has no rule and no route for ${at.address}.`,
  rule: (at: { node: string; isRefused: boolean; comment: string | undefined; purpose: RulePurpose | undefined }) =>
    `${at.node} ${at.isRefused ? 'refuses the connection' : 'drops the packet without a reply'}: ${at.comment ?? 'no Service has this port'}.`,
  policy: (
    at: Isolation & { node: string; protocol: string; source: string; address: string; port: number; comment: string },
  ) => `${at.node} dropped ${at.protocol.toUpperCase()} from ${at.source} to ${at.address}:${at.port}: ${at.comment}.`,
  upstreamDown: (at: { address: string }) => `The DNS server at ${at.address} does not answer.`,
  coreDnsDown: (at: Identified & { pod: string | undefined }) => `CoreDNS in pod ${at.pod} does not answer.`,
  noSite: (at: { address: string }) => `No site of the simulated internet has the address ${at.address}.`,
  siteClosed: (at: { site: string; protocol: string; port: number }) =>
    `${at.site} does not answer on ${portText(at)}.`,
  siteAnswered: (at: { site: string }) => `${at.site} answered, which is a site of the simulated internet.`,
  answered: (at: Identified & { pod: string | undefined; node: string; page: string }) =>
    `${at.pod === undefined ? 'process' : `Pod ${at.pod}`} on ${at.node} answered${at.page && `: “${at.page}”`}.`,
  loopback: (at: Identified & { pod: string; port: number }) =>
    `Pod ${at.pod} listens on port ${at.port} only at 127.0.0.1: make its program listen at 0.0.0.0.`,
  podClosed: (at: Identified & { pod: string; port: number }) =>
    `Nothing in pod ${at.pod} listens on port ${at.port}: check targetPort against the container.`,
  nodeClosed: (at: { node: string; address: string; port: number; hasRules: boolean }) =>
    `No rule on ${at.node} forwards ${at.address}:${at.port}, and no process there listens on it${at.hasRules ? '' : '; kube-proxy has written no rules there'}.`,
  noSandbox: (at: Identified & { pod: string; address: string }) =>
    `Pod ${at.pod} has ${at.address}, but its sandbox no longer runs.`,
  resolved: (at: { name: string }) => `The name ${at.name} resolves.`,
  lost: () => 'The packet was lost.',
};

const REPLIES = {
  accepted: () => 'accepted the connection',
  unaccepted: () => 'did not accept the connection',
  closed: () => 'closed the connection without an answer',
  answered: () => 'answered',
  status: (at: { status: string }) => `answered ${at.status}`,
  silent: (at: { seconds: number }) => `sent no answer: the client gave up after ${at.seconds} s`,
};

export type ReplyAct = Case<typeof REPLIES>;
export type HopAct = Case<typeof HOPS>;
export type Allowance = Extract<HopAct, { type: 'allowed' }>;

/** With `query`, it was the DNS query for that name which ended so. */
export type WalkEnd = Case<typeof ENDS> & { readonly query?: { readonly name: string; readonly sender?: string } };

export function hopText(act: HopAct): string {
  return HOPS[act.type](act as never);
}

export function replyText(act: ReplyAct): string {
  return REPLIES[act.type](act as never);
}

export function verdictText({ query, ...end }: WalkEnd): string {
  const text = ENDS[end.type](end as never);
  if (query === undefined) return text;
  return `${query.sender === undefined ? `The DNS query for ${query.name} got no answer` : `${query.sender} cannot resolve ${query.name}`}. ${text}`;
}

/**
 * The clause that follows "refused the connection, because", or the same for a drop. Undefined if the verdict says it
 * best.
 */
export function lossReason(end: WalkEnd): string | undefined {
  if (end.type === 'podClosed') return `nothing in it listens on port ${end.port}`;
  if (end.type === 'noRealServer') return `Service ${end.service} has no endpoints that this node may use`;
  if (end.type === 'loopback') return `it listens on port ${end.port} only at 127.0.0.1`;
  if (end.type === 'policy')
    return `no ${end.side} rule allows this ${end.side === 'ingress' ? 'sender' : 'destination'} on ${portText(end)}`;
  if (end.type !== 'rule' || end.purpose === undefined) return undefined;
  const { type, name } = end.purpose;
  if (type === 'no local endpoints')
    return `Service ${name.service} has the traffic policy Local, and no ready pod on this node`;
  return type === 'no endpoints'
    ? `Service ${name.service} has no endpoints: no ready pod serves this port`
    : undefined;
}

export function lacksEndpoints(end: WalkEnd): boolean {
  return end.type === 'noRealServer' || (end.type === 'rule' && end.purpose?.type === 'no endpoints');
}

export function targetText({ kind, name }: { readonly kind: string; readonly name: string }): string {
  return kind === 'host' ? name : `${kind} ${name}`;
}

export function policyNames(policies: readonly string[]): string {
  return `${policies.length === 1 ? 'NetworkPolicy' : 'NetworkPolicies'} ${listed(policies)}`;
}

function portText({ protocol, port }: { readonly protocol?: string; readonly port: number }): string {
  return protocol === 'icmp' ? 'ICMP' : `${protocol === undefined ? '' : `${protocol.toUpperCase()} `}port ${port}`;
}

function withoutAddress(alias: string | undefined): string {
  return alias === undefined
    ? 'no such name, or no ready pod behind it'
    : `it is an alias of ${alias}, which is outside the cluster`;
}
