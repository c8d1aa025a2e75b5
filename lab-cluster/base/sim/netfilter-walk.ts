// Follows one packet through the chains of one table, rule by rule, like the Linux kernel. The caller supplies random
// numbers.
import { isInRange } from './address.ts';
import type {
  AddressSet,
  Chain,
  ConnectionState,
  Match,
  PacketProtocol,
  Rule,
  Ruleset,
  TableName,
  Target,
  Verdict,
} from './netfilter.ts';

export interface Packet {
  readonly protocol: PacketProtocol;
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly destinationPort: number;
  /** The kernel's mark on the packet, which is valid only on this machine. */
  readonly mark: number;
}

/** What rules need to know about the machine they run on. */
export interface RuleHost {
  isLocal(address: string): boolean;
  readonly state: ConnectionState;
  /** Address of the interface that will send the packet. MASQUERADE writes it as the packet's source. */
  readonly outgoingAddress: string;
  /** The address at which other machines reach this one. */
  readonly primaryAddress?: string;
  /** Uniform in [0, 1). */
  draw(): number;
  /** The lists of `-m recent`. Absent: they are empty. */
  readonly recent?: RecentLists;
}

export interface RecentLists {
  has(list: string, address: string, seconds: number): boolean;
  add(list: string, address: string): void;
}

/** A rule that was compared with the packet. `drawn` is the random number of a rule that matches at random. */
export interface TriedRule {
  readonly chain: string;
  readonly rule: Rule;
  readonly matched: boolean;
  readonly drawn?: number;
  /** The verdict that a map or a random choice gave. */
  readonly verdict?: Verdict;
}

export interface TableVerdict {
  readonly verdict: 'accept' | 'drop' | 'reject';
  readonly packet: Packet;
  readonly tried: readonly TriedRule[];
}

/** The first port that MASQUERADE --random-fully may choose, and the number of ports. */
const FIRST_PORT = 1024;
const PORT_COUNT = 65536 - FIRST_PORT;

/**
 * Limit for nested jumps. Deeper nesting means that the rules jump in a circle, which is a bug in the component that
 * wrote them.
 */
const MAX_DEPTH = 32;

/** Runs the packet through a built-in chain. A missing chain accepts it. */
export function evaluate(
  ruleset: Ruleset,
  table: TableName,
  chain: string,
  packet: Packet,
  host: RuleHost,
): TableVerdict {
  const walk = new TableWalk(ruleset[table] ?? new Map(), packet, host);
  const verdict = walk.chain(chain, 0);
  return { verdict: verdict === 'return' ? 'accept' : verdict, packet: walk.packet, tried: walk.tried };
}

class TableWalk {
  packet: Packet;
  readonly tried: TriedRule[] = [];
  readonly #chains: ReadonlyMap<string, Chain>;
  readonly #host: RuleHost;

  constructor(chains: ReadonlyMap<string, Chain>, packet: Packet, host: RuleHost) {
    this.#chains = chains;
    this.packet = packet;
    this.#host = host;
  }

  /** Returns 'return' when the packet reached the end of the chain or a RETURN rule. */
  chain(name: string, depth: number): 'accept' | 'drop' | 'reject' | 'return' {
    if (depth > MAX_DEPTH) throw new Error(`packet rules jump in a circle through ${name}`);
    for (const rule of this.#chains.get(name)?.rules ?? []) {
      if (!this.#try(name, rule) || rule.target === undefined) continue;
      const end = this.#act(this.#chosen(rule.target), depth);
      if (end === 'return') return 'return';
      if (end !== 'next') return end;
    }
    return 'return';
  }

  /** Replaces a map or a random choice by its verdict for this packet, and records it. */
  #chosen(target: Target): Target | undefined {
    if (target.kind !== 'lookup' && target.kind !== 'choose') return target;
    const { protocol, destination, destinationPort } = this.packet;
    const key = `${protocol} . ${destinationPort}`;
    const drawn = target.kind === 'choose' ? this.#host.draw() : undefined;
    const verdict =
      target.kind === 'choose'
        ? target.verdicts[Math.floor((drawn ?? 0) * target.verdicts.length)]
        : target.map.verdicts.get(target.map.by === 'port' ? key : `${destination} . ${key}`);
    const last = this.tried.pop();
    if (last !== undefined)
      this.tried.push({
        ...last,
        ...(verdict && { verdict }),
        ...(drawn === undefined ? {} : { drawn }),
        matched: verdict !== undefined,
      });
    return verdict?.target;
  }

  #act(target: Target | undefined, depth: number): 'accept' | 'drop' | 'reject' | 'return' | 'next' {
    switch (target?.kind) {
      case undefined:
      case 'lookup':
      case 'choose':
        return 'next';
      case 'goto':
        return this.chain(target.chain, depth + 1);
      case 'jump': {
        const verdict = this.chain(target.chain, depth + 1);
        return verdict === 'return' ? 'next' : verdict;
      }
      case 'mark':
        this.packet = { ...this.packet, mark: ((this.packet.mark & ~target.mask) ^ target.value) >>> 0 };
        return 'next';
      case 'dnat':
        this.packet = { ...this.packet, destination: target.address, destinationPort: target.port };
        return 'accept';
      case 'masquerade': {
        const sourcePort = target.randomPort
          ? FIRST_PORT + Math.floor(this.#host.draw() * PORT_COUNT)
          : this.packet.sourcePort;
        this.packet = { ...this.packet, source: this.#host.outgoingAddress, sourcePort };
        return 'accept';
      }
      case 'return':
      case 'accept':
      case 'drop':
      case 'reject':
        return target.kind;
    }
  }

  #try(chain: string, rule: Rule): boolean {
    const drawn: number[] = [];
    const matched = this.#header(rule) && rule.matches.every((match) => this.#match(match, drawn));
    this.tried.push(drawn[0] === undefined ? { chain, rule, matched } : { chain, rule, matched, drawn: drawn[0] });
    return matched;
  }

  #header(rule: Rule): boolean {
    const { protocol, source, destination } = this.packet;
    if (rule.protocol !== undefined && rule.protocol !== protocol) return false;
    if (rule.source !== undefined && isInRange(source, rule.source.range) === (rule.source.negated ?? false))
      return false;
    return (
      rule.destination === undefined ||
      isInRange(destination, rule.destination.range) !== (rule.destination.negated ?? false)
    );
  }

  #match(match: Match, drawn: number[]): boolean {
    switch (match.kind) {
      case 'comment':
      case 'counter':
        return true;
      case 'port':
        return isPortInRange(this.packet.destinationPort, match.destinationPort, match.lastPort);
      case 'set': {
        const { protocol, destinationPort, sourcePort, source, destination } = this.packet;
        const [address, port] = match.side === 'src' ? [source, sourcePort] : [destination, destinationPort];
        const isIn = isInSet(
          match.set,
          match.by === 'port' ? '' : address,
          match.by === undefined ? '' : `,${protocol}:${port}`,
        );
        return isIn !== (match.negated ?? false);
      }
      case 'recent': {
        const { recent } = this.#host;
        if (match.seconds !== undefined) return recent?.has(match.list, this.packet.source, match.seconds) === true;
        recent?.add(match.list, this.packet.source);
        return true;
      }
      case 'local': {
        const address = match.side === 'src' ? this.packet.source : this.packet.destination;
        return match.isPrimary === true ? address === this.#host.primaryAddress : this.#host.isLocal(address);
      }
      case 'random': {
        const chance = this.#host.draw();
        drawn.push(chance);
        return chance < match.probability;
      }
      case 'mark':
        return ((this.packet.mark & match.mask) >>> 0 === match.value) !== (match.negated ?? false);
      case 'conntrack':
        return match.states.includes(this.#host.state) !== (match.negated ?? false);
    }
  }
}

function isPortInRange(port: number, first: number | undefined, last = first): boolean {
  return first === undefined || last === undefined || (port >= first && port <= last);
}

function isInSet({ members, ranges = [], except = [] }: AddressSet, address: string, port: string): boolean {
  if (members.has(`${address}${port}`)) return true;
  const isIn = (range: string): boolean => isInRange(address, range);
  return ranges.some(isIn) && !except.some(isIn);
}
