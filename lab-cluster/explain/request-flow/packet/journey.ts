// A packet walk as a list of the places that it passed, each with its span and its part of the architecture.
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Actor, Message, Phrase } from '../../../pictures/flow-types.ts';
import type { PacketHop } from '../../../components/network/packet-walk-types.ts';
import type { Call, Station } from '../../../pictures/request/request-types.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { actorName, subjectOf } from '../actors.ts';
import type { StepDraft } from '../step-rule.ts';
import type { CallFacts } from '../path/call-facts.ts';
import { nameOf, say, strong } from '../wording.ts';

export interface Stop {
  readonly actor: Actor;
  /** 0 if the trace does not have the packet. */
  readonly span: number;
  readonly timeUs: number;
  readonly hops: readonly PacketHop[];
}

export interface Journey {
  /** The number of its call. */
  readonly number: number;
  readonly call: Call;
  readonly facts: CallFacts;
  readonly sender: Stop;
  readonly lookup: Stop | undefined;
  /** The places after the sender. */
  readonly out: readonly Stop[];
  /** The nodes that only route a pod's packet, whose destination no rule changes. They are not in `out`. */
  readonly routers: readonly Stop[];
  readonly back: readonly Stop[];
}

const OUTSIDE: ReadonlyMap<string, Actor> = new Map<string, Actor>([
  ['client', { part: 'client' }],
  ['load balancer', { part: 'balancer' }],
  ['router', { part: 'balancer', name: 'Router' }],
  ['internet', { part: 'client', name: 'Internet' }],
]);

/** The walk does not say which of its pods answered. */
export const CORE_DNS: Actor = { part: 'pod', name: 'CoreDNS' };

export function journeyOf(facts: CallFacts, call: Call, number: number): Journey {
  const { source, walk, request, pods, isReused } = facts;
  const own = source.span(walk.span);
  // A look-up, a ping and a local connection only borrow the span of their session.
  const root = own?.kind === 'packet' && !isReused ? own : undefined;
  const startUs = root?.startUs ?? request.startUs;
  const spans: SpanRow[] = [];
  for (const span of root ? source.spansFrom(startUs, root.background ? 'background' : 'foreground') : []) {
    if (span.startUs > (root?.endUs ?? 0)) break;
    if (span.kind === 'packet' && span.cause === (spans.at(-1)?.id ?? walk.span)) spans.push(span);
  }
  const origin = walk.hops.find(({ place }) => place !== 'coredns');
  const stops: (Stop & { readonly hops: PacketHop[] })[] = [];
  for (const hop of walk.hops) {
    const last = stops.at(-1);
    const isSamePlace = last?.hops[0]?.place === hop.place && last.hops[0].direction === hop.direction;
    // A node can be the sender, and then apply its own rules.
    if (isSamePlace && last.hops[0] !== origin && hop.act?.type !== 'answers') last.hops.push(hop);
    else {
      // The root span covers all that happens at the sender.
      const span = hop.place === origin?.place || isSamePlace ? undefined : spans.shift();
      const timeUs = span?.startUs ?? (hop.direction === 'back' ? root?.endUs : undefined) ?? last?.timeUs ?? startUs;
      stops.push({ actor: actorAt(hop, facts), span: span?.id ?? walk.span, timeUs, hops: [hop] });
    }
  }
  const fromPod = request.from.kind === 'internet' ? undefined : request.from.pod;
  const unsent: Stop = {
    actor: fromPod ? podActor(pods, fromPod) : { part: 'client' },
    span: walk.span,
    timeUs: startUs,
    hops: [],
  };
  const going = (direction: PacketHop['direction']): Stop[] =>
    stops.filter(({ actor, hops }) => actor !== CORE_DNS && hops[0]?.direction === direction);
  const [sender = unsent, ...passed] = going('out');
  const isDirect =
    sender.actor.part === 'pod' &&
    !walk.chain &&
    passed.every(({ hops }) => hops.every(({ destination }) => destination === sender.hops[0]?.destination));
  const routers = isDirect ? passed.slice(0, -1).filter(({ actor }) => actor.part === 'proxy') : [];
  const out = passed.filter((stop) => !routers.includes(stop));
  return {
    number,
    call,
    facts,
    sender,
    lookup: stops.find(({ actor }) => actor === CORE_DNS),
    out,
    routers,
    back: going('back'),
  };
}

function actorAt({ place, node, act }: PacketHop, { receiver }: CallFacts): Actor {
  // The walk takes a pod in the network of its node for a process of that node.
  if (act?.type === 'answers' && receiver !== undefined)
    return { part: 'pod', pod: `pods/${keyOf(receiver)}`, machine: node };
  if (place === 'coredns') return CORE_DNS;
  return (
    OUTSIDE.get(place) ??
    (place.includes('/') ? { part: 'pod', pod: `pods/${place}`, machine: node } : { part: 'proxy', machine: node })
  );
}

/** `key` is `namespace/name`. */
function podActor(pods: readonly Pod[], key: string): Actor {
  const machine = pods.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === key)?.spec.nodeName;
  return { part: 'pod', pod: `pods/${key}`, ...(machine && { machine }) };
}

/** The start of a sentence. On a node, the kernel handles the packet, not the kube-proxy process. */
export function placeName(actor: Actor): Phrase {
  if (actor.part === 'proxy') return strong(actor.machine ?? 'The node');
  return actor.pod !== undefined && actor.name === undefined ? say`Pod ${strong(nameOf(actor.pod))}` : subjectOf(actor);
}

export function traffic(from: Stop, to: Stop, ...labels: readonly string[]): Message {
  return { span: to.span, timeUs: to.timeUs, kind: 'traffic', from: from.actor, to: to.actor, labels };
}

export function stepAt({ actor, span, timeUs }: Stop): Omit<StepDraft, 'sentence' | 'evidence'> {
  const name = actor.part === 'proxy' ? 'Node' : actorName(actor);
  return {
    span,
    spans: [span],
    atUs: timeUs,
    actors: [actor],
    name,
    messages: [],
    objects: actor.pod ? [actor.pod] : [],
  };
}

export function at({ number }: Journey, station: Station): Pick<StepDraft, 'place'> {
  return { place: { call: number, station } };
}
