// The walks of requests that pass no packet rules, and of pings.
import type { DnsLookup, PacketWalk } from '../packet-walk-types.ts';
import { endingIn, WalkNotes, withText } from '../walk-notes.ts';
import type { WalkEnd } from '../walk-words.ts';
import { changedWalk, wordedWalk } from '../worded-walk.ts';
import type { Receiver } from './arrival.ts';

export interface LocalConnection {
  readonly via: 'localhost' | 'port-forward';
  readonly receiver: Receiver;
  /** As the client wrote it. */
  readonly address: string;
  readonly port: number;
}

/** A connection that begins in the network of its own receiver. */
export function localWalk(
  { via, receiver: { machine, pod }, address, port }: LocalConnection,
  outcome: 'answered' | 'refused',
): PacketWalk {
  const notes = new WalkNotes();
  const node = machine.name;
  const place = pod ?? node;
  const name = place.slice(place.indexOf('/') + 1);
  const packet = {
    protocol: 'tcp',
    source: address,
    sourcePort: 0,
    destination: address,
    destinationPort: port,
    mark: 0,
  } as const;
  const connects = { type: 'connects', address, port } as const;
  if (via === 'localhost') notes.hop(place, node, name, connects, packet);
  else notes.hop('client', '', 'Client', connects, packet);
  const uid = undefined;
  notes.hop(
    place,
    node,
    name,
    outcome === 'answered' ? { type: 'answers', port } : { type: 'closed', uid, port },
    packet,
  );
  if (outcome === 'answered') notes.end(outcome, { type: 'answered', pod, uid, node, page: '' });
  else if (pod === undefined) notes.end(outcome, { type: 'nodeClosed', node, address, port, hasRules: true });
  else notes.end(outcome, { type: 'podClosed', pod, uid, port });
  return via === 'localhost'
    ? notes.result({
        title: `Request to ${address}:${port} in ${place}`,
        target: { kind: 'host', name: `${address}:${port}` },
      })
    : notes.result({ title: `Request to pod ${place} through port-forward`, target: { kind: 'pod', name: place } });
}

/** A look-up after which no packet was sent. */
export function lookupWalk(title: string, name: string, end: WalkEnd, lookup?: DnsLookup): PacketWalk {
  const outcome = end.type === 'resolved' ? 'answered' : 'unroutable';
  return wordedWalk({ span: 0, title, target: { kind: 'host', name }, lookup, outcome, ...endingIn(end), hops: [] });
}

/** How the queries for a name have ended. */
export function lookupEnd(name: string, queries: DnsLookup['queries']): WalkEnd {
  if (queries.some(({ answers }) => answers.length > 0)) return { type: 'resolved', name };
  const last = queries.at(-1);
  if (last?.loss !== undefined) return { ...last.loss, query: { name } };
  return {
    type: queries.some(({ code }) => code === 'timeout' || code === 'SERVFAIL') ? 'noNameServer' : 'unknownName',
    name,
  };
}

/** The rules take a ping for a packet to a closed port. It needs no port, because the kernel answers it. */
export function answeredPing(walk: PacketWalk): PacketWalk {
  const { end, hops } = walk;
  const last = hops.find(({ act }) => act?.type === 'closed');
  if (last === undefined) return walk;
  const { pod, uid } = end?.type === 'podClosed' ? end : { pod: undefined, uid: undefined };
  const answered = hops.map((hop) => {
    if (hop === last) return withText({ ...hop, act: { type: 'answers', protocol: 'icmp', port: 0 } });
    return hop.act?.type === 'arrives' ? withText({ ...hop, act: { ...hop.act, what: 'answer' } }) : hop;
  });
  return changedWalk(walk, {
    outcome: 'answered',
    hops: answered,
    end: { type: 'answered', pod, uid, node: last.node, page: '' },
  });
}
