// Collects the result of a packet walk: its hops, what the addresses belong to, the chain that chose an endpoint, and
// the outcome.
import type { ChainTable, PacketHop, PacketWalk, DnsLookup } from './packet-walk-types.ts';
import type { Packet } from '../../base/sim/netfilter-walk.ts';
import { type HopAct, hopText, type WalkEnd } from './walk-words.ts';
import type { AddressOwner } from './address-owner.ts';
import { wordedWalk } from './worded-walk.ts';

export type Outcome = PacketWalk['outcome'];

export interface HopOptions {
  readonly rule?: string;
  readonly assignedBy?: string;
  readonly direction?: 'out' | 'back';
}

export class WalkNotes {
  lookup: DnsLookup | undefined;
  readonly #hops: PacketHop[] = [];
  readonly #owners = new Map<string, AddressOwner>();
  #chain: ChainTable | undefined;
  #end: { readonly outcome: Outcome; readonly end: WalkEnd } | undefined;

  get outcome(): Outcome | undefined {
    return this.#end?.outcome;
  }

  /** Adds a hop. `packet` is the packet after this hop. */
  hop(place: string, node: string, title: string, act: HopAct, packet: Packet, options: HopOptions = {}): void {
    const source = `${packet.source}:${packet.sourcePort}`;
    const destination = `${packet.destination}:${packet.destinationPort}`;
    const { rule = '', assignedBy = '', direction = 'out' } = options;
    this.#hops.push(withText({ place, node, title, act, source, destination, rule, assignedBy, direction }));
  }

  /** Adds a hop that is not a packet of this connection, for example a DNS lookup. */
  say(
    place: string,
    title: string,
    act: HopAct,
    ends: { readonly source: string; readonly destination: string },
  ): void {
    this.#hops.push(withText({ place, node: '', title, act, ...ends, rule: '', assignedBy: '', direction: 'out' }));
  }

  /** Records what an address belongs to. The first record of an address counts. */
  name(address: string, owner: AddressOwner): void {
    if (!this.#owners.has(address)) this.#owners.set(address, owner);
  }

  /** Records the chain that chose an endpoint. The last record counts. */
  choice(chain: ChainTable): void {
    this.#chain = chain;
  }

  /** Records the outcome. The first record counts. */
  end(outcome: Outcome, end: WalkEnd): void {
    this.#end ??= { outcome, end };
  }

  result({ title, target }: Pick<PacketWalk, 'title' | 'target'>): PacketWalk {
    const { outcome, end } = this.#end ?? { outcome: 'dropped', end: { type: 'lost' } };
    return wordedWalk({
      span: 0,
      title,
      target,
      outcome,
      ...endingIn(end),
      lookup: this.lookup,
      hops: this.#hops,
      ...(this.#chain === undefined ? {} : { chain: this.#chain }),
      owners: [...this.#owners],
    });
  }
}

export function endingIn(end: WalkEnd): Pick<PacketWalk, 'end' | 'policyDrop'> {
  if (end.type !== 'policy') return { end };
  const { side, address, source, protocol, port } = end;
  return {
    end,
    policyDrop: { side, podIP: side === 'ingress' ? address : source, protocol: protocol.toUpperCase(), port },
  };
}

/** Enumerable, so that a copy for a view has the text. */
const TEXT = {
  enumerable: true,
  get(this: { readonly act: HopAct }): string {
    return hopText(this.act);
  },
};

/** Few hops are ever shown, so the text is made when it is read. */
export function withText(hop: Omit<PacketHop, 'text'> & { readonly act: HopAct }): PacketHop {
  return Object.defineProperty(hop, 'text', TEXT) as PacketHop;
}
