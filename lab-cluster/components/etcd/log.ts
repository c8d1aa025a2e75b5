// What the members put into Raft's log, and what they send to each other.
import type { Entry, Message, Snapshot, Write } from './raft/types.ts';
import type { Context, Micros, SpanStart } from '../../base/sim/sim.ts';
import type { Roster, RosterCommand } from './roster.ts';
import type { Command, StateMachine } from './state-machine.ts';

/**
 * The value of a log entry. All members share the object. Only `command` affects their state; the rest is for
 * observers.
 */
export interface Proposal {
  readonly command: Command | RosterCommand;
  /** The commit span, and its verb and object. */
  readonly ctx: Context;
  readonly fields: SpanStart;
  /** When the first member applied it. Negative before that. */
  committedUs: Micros;
  isSpanEnded: boolean;
}

/** What a leader sends to a follower that needs entries which the leader has dropped. */
export interface ReplicatedState {
  readonly state: StateMachine;
  readonly roster: Roster;
}

export type LogEntry = Entry<Proposal>;
export type LogWrite = Write<Proposal, ReplicatedState>;
export type LogSnapshot = Snapshot<ReplicatedState>;
export type PeerMessage = Message<Proposal, ReplicatedState>;

/** For work that no span causes and no user waits for, such as heartbeats. */
export const ROUTINE: Context = Object.freeze({ span: 0, background: true });

/** Sending or writing entries is foreground work if a user waits for one. Without commands, it is a part of `event`. */
export function contextOfEntries(entries: readonly LogEntry[], event: Context): Context {
  let ctx = event;
  for (const { value } of entries) {
    if (value === undefined) continue;
    if (!value.ctx.background) return value.ctx;
    ctx = ROUTINE;
  }
  return ctx;
}
