// The stations of one call that its packet shows: the entry, the Service's rules, a crossing of nodes, and the port.
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';
import type { PacketHop } from '../../../components/network/packet-walk-types.ts';
import type { RecordedClient } from '../../../components/network/record/record-types.ts';
import type {
  Call,
  NodeCrossing,
  PacketHeader,
  PathEntry,
  PathPort,
  PathService,
} from '../../../pictures/request/request-types.ts';
import { modeOf } from '../rule-table.ts';
import { actIn, addressIn, type CallFacts, portIn } from './call-facts.ts';

export function entryOf(call: CallFacts, { hasTunnel }: RecordedClient): PathEntry | undefined {
  const { request, way, walk, source, ruled } = call;
  const { address, port, via, from } = request;
  const entry = { address, port, node: actIn(way, 'picksNode')?.node ?? way.find(({ node }) => node !== '')?.node };
  // Only the Host header tells the cluster which port of the computer is forwarded.
  if (via === 'port-forward') return { ...entry, kind: via, port: portIn(call.http?.host ?? '') || port };
  if (via !== undefined) return { ...entry, kind: via };
  if (walk.end?.type === 'pending') return { kind: 'cloud balancer', address: '', port: askedPort(call) };
  const owner = source.nodes.find((node) => node.address === address)?.name;
  const isOutside = from.kind === 'internet';
  const mapped =
    isOutside && owner !== undefined && addressIn(call.http?.host ?? '') !== address
      ? source.mappedPort(owner, port)
      : undefined;
  if (mapped !== undefined) return { kind: 'port mapping', address: 'localhost', port: mapped, node: owner };
  if (actIn(way, 'hostPort')) return { ...entry, kind: 'hostPort', node: owner };
  if (!isOutside) return undefined;
  if (hasTunnel === true) return { ...entry, kind: 'tunnel' };
  if (owner !== undefined) return { ...entry, kind: 'node address', node: owner };
  if (way.some(({ place }) => place === 'load balancer')) return { ...entry, kind: 'cloud balancer' };
  const isAnnounced = ruled?.status.loadBalancer.ingress?.some(({ ip }) => ip === address) === true;
  return isAnnounced && way.some(({ place }) => place === 'router') ? { ...entry, kind: 'MetalLB' } : undefined;
}

export function serviceOf(call: CallFacts): PathService | undefined {
  const { ruled, request, walk, way, found } = call;
  if (ruled === undefined) return undefined;
  const { type, ports = [], clusterIP } = ruled.spec;
  const isInternal = request.address === clusterIP;
  const portAtNode = actIn(way, 'picksNode')?.port ?? request.port;
  const byNodePort = isInternal ? undefined : ports.find(({ nodePort }) => nodePort === portAtNode);
  const port = byNodePort?.port ?? askedPort(call);
  const policy = isInternal ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  // Inside the cluster, externalTrafficPolicy holds only for some senders.
  const applies =
    isInternal ||
    request.from.kind === 'internet' ||
    actIn(way, 'staysLocal') !== undefined ||
    walk.end?.type === 'rule';
  const lacksRule = walk.end?.type === 'noRule' && ports.some((each) => each.port === port);
  const mode = walk.chain ? modeOf(walk.chain) : (found?.mode ?? 'iptables');
  return {
    object: `services/${keyOf(ruled)}`,
    type: type === 'NodePort' || type === 'LoadBalancer' ? type : 'ClusterIP',
    node: nodeOfRules(call),
    mode: lacksRule ? undefined : mode,
    selector: selectorOf(ruled),
    port,
    ports: ports.map((each) => each.port),
    nodePort: byNodePort?.nodePort,
    targetPort: ports.find((each) => each.port === port)?.targetPort,
    localPolicy: ruled.spec[policy] === 'Local' && applies ? policy : undefined,
  };
}

export function selectorOf({ spec }: Service): string {
  return selectorText({ matchLabels: spec.selector ?? {} });
}

function askedPort({ request, walk, ruled }: CallFacts): number {
  if (walk.end?.type === 'localClosed') return walk.end.servicePort;
  return request.address === '' ? (walk.sent?.port ?? ruled?.spec.ports?.[0]?.port ?? 0) : request.port;
}

function nodeOfRules({ walk: { chain, end }, way }: CallFacts): string | undefined {
  if (chain !== undefined) return way.findLast(({ title }) => title === chain.chain)?.node;
  return end !== undefined && 'node' in end && end.type !== 'nodeDown'
    ? end.node
    : way.find(({ node }) => node !== '')?.node;
}

export function packetOf({ way, request }: CallFacts): Call['packet'] {
  const [first, last] = [way[0], way.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const headerAt = ({ source, destination }: PacketHop): PacketHeader => ({
    from: addressIn(source),
    to: request.protocol === 'icmp' ? addressIn(destination) : destination,
  });
  const balanced = way.find(({ act }) => act?.type === 'picksNode');
  return { before: headerAt(first), atNode: balanced && headerAt(balanced), after: headerAt(last) };
}

/** Of two crossings, as on the way through the node port of a third node, the last one. */
export function crossingOf({ way }: CallFacts): NodeCrossing | undefined {
  const { node: from = '', act } =
    way.findLast((hop) => hop.act?.type === 'overlay' || hop.act?.type === 'toNode') ?? {};
  if (act?.type === 'overlay')
    return { from, to: act.node, kind: 'overlay', means: 'VXLAN', outer: { from: act.from, to: act.address } };
  return act?.type === 'toNode' ? { from, to: act.node, kind: 'route', means: `${act.address} dev eth0` } : undefined;
}

export function portOf({ request, found, receiver, source, way }: CallFacts): PathPort | undefined {
  const { endpoint, outcome, protocol } = request;
  const hasArrived = (actIn(way, 'answers') ?? actIn(way, 'closed')) !== undefined;
  if (protocol === 'icmp' || (request.pod === '' && !hasArrived)) return undefined;
  const number = portIn(endpoint);
  // Only TCP sockets are recorded.
  const known = protocol === undefined ? (found?.listening ?? []) : [];
  const isOpen = hasArrived ? outcome === 'answered' : known.includes(String(number));
  if (!hasArrived && !isOpen && known.length === 0) return undefined;
  const listening = isOpen && known.length === 0 ? [String(number)] : known;
  return { number, isOpen, listening, isAssumed: receiver !== undefined && source.isAssumed(receiver) };
}

export function hostOf({ walk: { end }, receiver, request, ruled, lookup }: CallFacts): Call['host'] {
  if (receiver !== undefined || request.pod !== '' || end === undefined || end.query !== undefined) return undefined;
  if ('site' in end) return { name: end.site };
  if (end.type === 'answered' || (end.type === 'nodeClosed' && ruled === undefined))
    return { name: end.node, node: end.node };
  if (end.type === 'nodeDown' && ruled === undefined && end.address === request.address)
    return { name: end.node, node: end.node };
  const isElsewhere =
    request.address !== '' && (ruled === undefined || end.type === 'noSite' || end.type === 'staleRule');
  return isElsewhere ? { name: (ruled === undefined && lookup?.asked) || addressIn(request.endpoint) } : undefined;
}
