// The proposals, linearizable reads and forwarded requests of one member, from their start to their reply. Models
// v3_server.go.
import type { MemberId } from './raft/types.ts';
import { diskCondition } from '../../base/sim/disk.ts';
import type { Context, Exchange, Micros, Sim } from '../../base/sim/sim.ts';
import type { EtcdReply } from './api.ts';
import { type ClusterFailure, clusterFailure } from './cluster-api.ts';
import type { MemberNode } from './data.ts';
import type { Proposal } from './log.ts';
import type { Peers } from './peers.ts';
import type { Caller } from './replication.ts';
import { isRosterCommand, membershipChangeOf } from './roster.ts';
import { WaitingRequest } from './waiting.ts';
import { entryAbandoned } from './decisions.ts';

interface Held {
  readonly request: WaitingRequest;
  /** Returns false if the request must wait longer. */
  readonly send: () => boolean;
}

/** A proposal that started this long before an election may have gone to the old leader. */
const LEADER_FAILURE_US = 2_000_000;

export class Requests {
  readonly #sim: Sim;
  readonly #node: MemberNode;
  readonly #peers: Peers;
  readonly #proposals = new Map<Proposal, Caller>();
  readonly #reads = new Map<number, { readonly request: WaitingRequest; readonly read: () => void }>();
  #held: Held[] = [];
  #lastToken = 0;
  #electedUs: Micros = -Infinity;

  constructor(sim: Sim, node: MemberNode, peers: Peers) {
    this.#sim = sim;
    this.#node = node;
    this.#peers = peers;
  }

  propose(proposal: Proposal, caller: Caller | undefined): void {
    const node = this.#node;
    // The only member commits every proposal within milliseconds, so it needs no timer.
    if (
      node.role === 'leader' &&
      node.membership.voters.length === 1 &&
      diskCondition(this.#sim.machine).syncDelayUs === 0
    ) {
      if (caller !== undefined) this.#proposals.set(proposal, caller);
      this.#sendProposal(proposal);
      return;
    }
    const startUs = this.#sim.clock.nowUs;
    const request = new WaitingRequest(this.#sim, proposal.ctx, caller, () =>
      this.#abandon(proposal, this.#timeoutOf(startUs)),
    );
    this.#proposals.set(proposal, request);
    this.#start(request, () => this.#sendProposal(proposal));
  }

  /** Does nothing on the members that did not propose it. */
  answer(proposal: Proposal, reply: EtcdReply<unknown>): void {
    const caller = this.#proposals.get(proposal);
    if (caller === undefined) return;
    this.#proposals.delete(proposal);
    caller.reply(reply, proposal.ctx);
  }

  linearize(cause: Context, caller: Caller, read: () => void): void {
    const token = ++this.#lastToken;
    const request = new WaitingRequest(this.#sim, cause, caller, () => {
      this.#reads.delete(token);
      return clusterFailure('timeout');
    });
    this.#start(request, () => {
      if (!this.#reachesLeader() || !this.#node.read(token)) return false;
      this.#reads.set(token, { request, read });
      return true;
    });
  }

  release(token: number): void {
    const waiting = this.#reads.get(token);
    this.#reads.delete(token);
    if (waiting?.request.close() === true) waiting.read();
  }

  /** `serveHere` is tried if this member becomes the leader meanwhile. It returns false if that is too early. */
  forward(exchange: Exchange, serveHere: () => boolean): void {
    const { ctx } = exchange;
    const request = new WaitingRequest(this.#sim, ctx, exchange, () => clusterFailure('timeout'));
    const send = (): boolean => {
      if (this.#node.role === 'leader') return serveHere() && request.close();
      if (!this.#reachesLeader()) return false;
      const stream = this.#sim.net.stream<EtcdReply<unknown>, never>(
        this.#peers.addressOf(this.#node.leader),
        exchange.request,
        ctx,
        {
          reply: (reply, from) => {
            stream.cancel();
            request.reply(reply, from);
          },
          frame: () => {},
          close: (fault) => {
            if (fault === 'refused') this.#held.push({ request, send });
            else request.reply(clusterFailure('timeoutConnectionLost'), ctx);
          },
        },
      );
      return true;
    };
    this.#start(request, send);
  }

  /** The reads that an earlier leader was to confirm are lost. */
  leaderElected(): void {
    this.#electedUs = this.#sim.clock.nowUs;
    for (const { request } of this.#reads.values()) request.reply(clusterFailure('leaderChanged'), request.ctx);
    this.#reads.clear();
  }

  sendHeld(): void {
    if (this.#held.length === 0) return;
    const held = this.#held;
    this.#held = [];
    for (const { request, send } of held) if (request.isOpen) this.#start(request, send);
  }

  #start(request: WaitingRequest, send: () => boolean): void {
    if (!send()) this.#held.push({ request, send });
  }

  /**
   * Simplified: etcd drops a message for a leader whose connection is closed. Here the request waits for the next
   * leader.
   */
  #reachesLeader(): boolean {
    const leader: MemberId = this.#node.leader;
    return leader !== 0 && !this.#peers.isDown(leader);
  }

  #sendProposal(proposal: Proposal): boolean {
    if (!this.#reachesLeader()) return false;
    const { command } = proposal;
    const change = isRosterCommand(command) ? membershipChangeOf(command) : undefined;
    // The checks before a change of the members hold only on the leader, and only now.
    const result =
      change !== undefined && this.#node.role !== 'leader' ? 'noLeader' : this.#node.propose(proposal, change);
    if (result === 'accepted') return true;
    if (change === undefined) return false;
    const caller = this.#proposals.get(proposal);
    caller?.reply(this.#abandon(proposal, clusterFailure('proposalDropped')), proposal.ctx);
    return true;
  }

  /** Models parseProposeCtxErr. */
  #timeoutOf(startUs: Micros): ClusterFailure {
    const isAroundElection = startUs > this.#electedUs - LEADER_FAILURE_US && startUs < this.#electedUs;
    return clusterFailure(isAroundElection ? 'timeoutLeaderFailed' : 'timeout');
  }

  #abandon(proposal: Proposal, failure: ClusterFailure): ClusterFailure {
    this.#proposals.delete(proposal);
    if (proposal.isSpanEnded) return failure;
    proposal.isSpanEnded = true;
    const isDropped = failure.error.reason === 'proposalDropped';
    const obstacle = isDropped ? 'dropped' : this.#node.leader === 0 ? 'noLeader' : 'noMajority';
    this.#sim.trace.end(proposal.ctx, { ...entryAbandoned({ obstacle, message: failure.error.message }), code: 500 });
    return failure;
  }
}
