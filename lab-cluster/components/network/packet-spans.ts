// Records a packet walk in the trace while virtual time passes: a span for the whole request, and one for each place it
// passes.
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { PacketHop, PacketWalk, PolicyDrop } from './packet-walk-types.ts';
import { DNS_PORT } from './name-servers.ts';
import { packetPassed, packetSent, type Passage } from './decisions.ts';
import { changedWalk } from './worded-walk.ts';

/** Time between two places, in ms. Simplified: it is constant and does not depend on the size of the data. */
const INTERNET_MS = 12;
const CLOUD_MS = 0.4;
const CLUSTER_MS = 0.2;
/** Processing time at a place: a kernel evaluates its rules, a server creates its response. */
const KERNEL_MS = 0.05;
const SERVER_MS = 1.5;

/** Places of hops that are no part of the cluster. */
const OUTSIDE: ReadonlySet<string> = new Set(['client', 'load balancer', 'router']);

/** The detail of the span for a whole request. The report on a fault counts lost packets by it. */
export interface PacketEnds {
  readonly outcome: PacketWalk['outcome'];
  readonly policyDrop?: PolicyDrop;
  /** `namespace/name`, if a user has named the Service. */
  readonly service: string;
  /** `namespace/name` of a pod, or another place. */
  readonly sender: string;
  /** Whether it is a DNS query. */
  readonly isLookUp: boolean;
  /** Each destination that the packet had on its way. */
  readonly addresses: readonly string[];
}

/** Returns the walk with its span, once the reply or the refusal is back at the sender. */
export function* sendRecorded(sim: Sim, cause: Context, walk: PacketWalk): Task<PacketWalk> {
  const groups = byPlace(walk.hops);
  // A DNS lookup comes before the packet, but its server is not the sender.
  const origin = walk.hops.find(({ place }) => place !== 'coredns') ?? walk.hops[0];
  const lane = sim.child(origin === undefined ? 'Internet client' : laneOf(origin));
  const root = lane.trace.start('packet', cause, { verb: 'send', object: walk.title });
  let previous = root;
  let from = origin;
  for (const [index, group] of groups.entries()) {
    const [first] = group;
    if (first === undefined || from === undefined) continue;
    if (first.place !== from.place) yield* sleep(sim, wayMs(from, first), cause.background);
    from = first;
    // The root span covers what happens at the sender.
    if (first.place === origin?.place) continue;
    const placeSim = sim.child(laneOf(first));
    const span = placeSim.trace.start('packet', previous, {
      verb: first.direction === 'out' ? 'forward' : 'return',
      object: first.destination,
    });
    yield* sleep(sim, isServer(first) ? SERVER_MS : KERNEL_MS, cause.background);
    const { source, destination } = first;
    const hops = group.flatMap(({ title, act }) => (act ? { title, act } : []));
    placeSim.trace.end(
      span,
      packetPassed({ passage: passageOf(group, groups[index + 1]?.[0], walk), source, destination, hops }),
    );
    previous = span;
  }
  lane.trace.end(root, {
    ...packetSent({ outcome: walk.outcome, target: walk.target, end: walk.end }),
    detail: endsOf(walk),
  });
  return changedWalk(walk, { span: root.span });
}

/**
 * Takes as long as `sendRecorded`, but writes no spans, and never keeps the cluster from being idle. For steady
 * traffic.
 */
export function* sendQuietly(sim: Sim, walk: PacketWalk): Task<PacketWalk> {
  const places = byPlace(walk.hops).flatMap((group) => group.slice(0, 1));
  let ms = 0;
  for (const [index, hop] of places.entries()) {
    const from = places[index - 1];
    if (from === undefined) continue;
    if (hop.place !== from.place) ms += wayMs(from, hop);
    if (hop.place !== places[0]?.place) ms += isServer(hop) ? SERVER_MS : KERNEL_MS;
  }
  yield* sleep(sim, ms, true);
  return walk;
}

function endsOf({ sent, outcome, hops, policyDrop }: PacketWalk): PacketEnds {
  const way = hops.filter(({ direction, place }) => direction === 'out' && place !== 'coredns');
  const addresses = new Set(way.map(({ destination }) => destination.split(':')[0] ?? ''));
  return {
    outcome,
    ...(policyDrop && { policyDrop }),
    service: sent?.service ?? '',
    sender: way[0]?.place ?? sent?.fromPod ?? '',
    isLookUp: way[0]?.destination.endsWith(`:${DNS_PORT}`) === true,
    addresses: [...addresses],
  };
}

/** What one place did with the packet. */
function passageOf(
  group: readonly PacketHop[],
  next: PacketHop | undefined,
  { chain, hops, outcome }: PacketWalk,
): Passage {
  const [first] = group;
  if (first === undefined) return { type: 'arrives' };
  if (first.direction === 'back')
    return next === undefined ? { type: 'arrives' } : { type: 'returns', to: laneOf(next) };
  if (first.place === 'coredns') return { type: 'lookup' };
  if (isServer(first)) return { type: outcome === 'answered' ? 'answers' : 'ends' };
  // The sender may be a pod too, so only later hops count.
  const server = hops.slice(hops.indexOf(first)).findLast((hop) => hop.direction === 'out' && isServer(hop));
  if (server !== undefined && chain !== undefined && group.some(({ title }) => title === chain.chain)) {
    const podUid = server.act?.type === 'answers' || server.act?.type === 'closed' ? server.act.uid : undefined;
    const [serviceUid] = group.flatMap(({ act }) => (act && 'service' in act ? [act.uid] : []));
    return { type: 'picks', pod: server.place, podUid, count: chain.rows.length, service: chain.service, serviceUid };
  }
  return next === undefined ? { type: 'ends' } : { type: 'forwards', node: next.node, place: next.place };
}

function wayMs(from: PacketHop, to: PacketHop): number {
  const places = [from.place, to.place];
  if (places.includes('client') || places.includes('internet')) return INTERNET_MS;
  return places.includes('load balancer') || places.includes('router')
    ? CLOUD_MS
    : from.node === to.node
      ? 0
      : CLUSTER_MS;
}

/** True for a pod, false for the network of a node. */
function isServer({ place, node }: PacketHop): boolean {
  return place !== node && !OUTSIDE.has(place);
}

function laneOf({ place, node }: PacketHop): string {
  if (place === 'client') return 'Internet client';
  if (place === 'load balancer') return 'Load balancer';
  if (place === 'router') return 'Router';
  if (place === 'internet') return 'Internet';
  return place === node ? `${node} network` : place;
}

/** Groups consecutive hops at the same place and in the same direction. */
function byPlace(hops: readonly PacketHop[]): readonly (readonly PacketHop[])[] {
  const groups: PacketHop[][] = [];
  for (const hop of hops) {
    const last = groups.at(-1);
    if (last?.[0]?.place === hop.place && last[0].direction === hop.direction) last.push(hop);
    else groups.push([hop]);
  }
  return groups;
}
