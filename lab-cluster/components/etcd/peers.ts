// A member's connections to the other members: one stream to each, opened with the first message. Models rafthttp.
import type { MemberId } from './raft/types.ts';
import type { Context, Exchange, Micros, Sim, Stream } from '../../base/sim/sim.ts';
import type { EtcdData } from './data.ts';
import { type PeerMessage, ROUTINE } from './log.ts';
import { memberOf, PEER_PORT, peerAddressOf } from './roster.ts';
import type { ServerLog } from './server-log.ts';

/** Opens a stream. It has the sender's address, because a member that lags may not know a new leader yet. */
export interface Greeting {
  readonly op: 'greet';
  readonly clusterId: string;
  readonly from: MemberId;
  readonly address: string;
}

type GreetingReply = 'accepted' | 'removed' | 'otherCluster';

export interface PeerHandlers {
  receive(message: PeerMessage, ctx: Context): void;
  /** `cause`: the step that ended the peer's process. */
  lost(id: MemberId, cause: Context | undefined): void;
  removed(ctx: Context): void;
}

interface Peer {
  address: string;
  stream: Stream | undefined;
  /** The last connection failed, and nothing has arrived from the peer since. */
  isDown: boolean;
  retryUs: Micros;
  hasWarned: boolean;
}

const RETRY_US = 50_000;

export class Peers {
  readonly #sim: Sim;
  readonly #data: EtcdData;
  readonly #log: ServerLog;
  readonly #handlers: PeerHandlers;
  readonly #peers = new Map<MemberId, Peer>();
  readonly #incoming = new Set<Exchange>();

  constructor(sim: Sim, data: EtcdData, log: ServerLog, handlers: PeerHandlers) {
    this.#sim = sim;
    this.#data = data;
    this.#log = log;
    this.#handlers = handlers;
  }

  isDown(id: MemberId): boolean {
    return this.#peers.get(id)?.isDown ?? false;
  }

  addressOf(id: MemberId): string {
    return this.#peer(id).address;
  }

  /** The message is lost if there is no connection. */
  send(message: PeerMessage, ctx: Context): void {
    const peer = this.#peer(message.to);
    if (peer.stream === undefined && this.#sim.clock.nowUs >= peer.retryUs) this.#connect(message.to, peer);
    peer.stream?.write(message, ctx);
  }

  /** A learner sends nothing by itself. This way it still learns that it was removed. */
  connectAll(): void {
    const { roster, raftId } = this.#data;
    for (const { raftId: id } of roster.members)
      if (id !== raftId && this.#peer(id).stream === undefined) this.#connect(id, this.#peer(id));
  }

  accept(exchange: Exchange): void {
    const { clusterId, from, address } = exchange.request as Greeting;
    const { roster } = this.#data;
    const reply: GreetingReply =
      clusterId !== roster.clusterId ? 'otherCluster' : roster.removed.includes(from) ? 'removed' : 'accepted';
    exchange.reply(reply, ROUTINE);
    if (reply !== 'accepted') return exchange.end(ROUTINE);
    const peer = this.#peer(from);
    peer.address ||= address;
    peer.retryUs = 0;
    this.#incoming.add(exchange);
    exchange.onClose(() => this.#incoming.delete(exchange));
    exchange.onFrame((message, ctx) => {
      peer.isDown = false;
      this.#handlers.receive(message as PeerMessage, ctx);
    });
  }

  /** A removed member that has missed its removal learns of it when it connects again. */
  dropRemoved(): void {
    for (const exchange of this.#incoming) {
      if (!this.#data.roster.removed.includes((exchange.request as Greeting).from)) continue;
      this.#incoming.delete(exchange);
      exchange.end(ROUTINE);
    }
  }

  #peer(id: MemberId): Peer {
    let peer = this.#peers.get(id);
    if (peer === undefined)
      this.#peers.set(id, (peer = { address: '', stream: undefined, isDown: false, retryUs: 0, hasWarned: false }));
    if (peer.address === '') {
      const member = memberOf(this.#data.roster, id);
      if (member !== undefined) peer.address = peerAddressOf(member);
    }
    return peer;
  }

  #connect(id: MemberId, peer: Peer): void {
    const { net, name, clock } = this.#sim;
    const { roster, raftId } = this.#data;
    const greeting: Greeting = {
      op: 'greet',
      clusterId: roster.clusterId,
      from: raftId,
      address: `${name}:${PEER_PORT}`,
    };
    const warn = (msg: string, fields: Readonly<Record<string, string>>): void => {
      if (!peer.hasWarned) this.#log.write('warn', msg, { 'peer-id': memberOf(roster, id)?.id, ...fields });
      peer.hasWarned = true;
    };
    peer.stream = net.stream<GreetingReply, never>(peer.address, greeting, ROUTINE, {
      reply: (reply, ctx) => {
        if (reply === 'removed') return this.#handlers.removed(ctx);
        if (reply === 'otherCluster')
          return warn('request cluster ID mismatch', { 'local-member-cluster-id': roster.clusterId });
        peer.isDown = peer.hasWarned = false;
        this.#log.write('info', 'peer became active', { 'peer-id': memberOf(roster, id)?.id });
      },
      frame: () => {},
      close: (fault, cause) => {
        peer.stream = undefined;
        peer.isDown = true;
        peer.retryUs = clock.nowUs + RETRY_US;
        if (fault !== undefined)
          warn('peer became inactive (message send to peer failed)', { error: `${peer.address}: ${FAULTS[fault]}` });
        this.#handlers.lost(id, cause);
      },
    });
  }
}

const FAULTS = {
  refused: 'connect: connection refused',
  reset: 'connection reset by peer',
  timeout: 'i/o timeout',
} as const;
