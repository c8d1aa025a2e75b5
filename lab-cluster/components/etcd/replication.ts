// What a member's service for clients needs of replication, and what replication reports to it. Neither knows the
// other's insides.
import type { Context, Exchange, SpanStart } from '../../base/sim/sim.ts';
import type { EtcdReply } from './api.ts';
import type { RaftStatus } from './cluster-api.ts';
import type { Applied, Command, StateMachine } from './state-machine.ts';

/** Receives one reply. An exchange is one. */
export interface Caller {
  reply(reply: EtcdReply<unknown>, ctx: Context): void;
}

export interface Replication {
  /** A snapshot from the leader replaces it, so do not keep it. */
  readonly state: StateMachine;
  readonly isLeader: boolean;
  readonly hasLeader: boolean;
  /** True for the only member, once it leads. Its state is always the newest, so a read needs no `linearize`. */
  readonly isAlone: boolean;
  status(): RaftStatus;
  /** Commits a command in a span with these `fields`. The caller gets the result of applying it, or an error. */
  propose(command: Command, cause: Context, fields: SpanStart, caller?: Caller): void;
  /**
   * Calls `read` when this member has applied everything that was committed before now. Otherwise the caller gets an
   * error.
   */
  linearize(cause: Context, caller: Caller, read: () => void): void;
  /** Passes a request that only the leader can answer to the leader's service. Waits for an election if necessary. */
  forwardToLeader(exchange: Exchange): void;
}

export interface Service {
  /** Gets all requests of clients except those about members. */
  serve(exchange: Exchange): void;
  /** Called for each command, on every member. */
  applied(command: Command, applied: Applied): void;
  /** Called after a group of commands, when their callers have their replies. */
  appliedAll(): void;
  /** A snapshot has replaced the state, which was at `revision` before. */
  stateReplaced(revision: number): void;
  /** This member began or ceased to lead. */
  leadershipChanged(): void;
  /** The member has had no leader for three more election timeouts. */
  leaderMissing(cause: Context): void;
}
