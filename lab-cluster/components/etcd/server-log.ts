// The lines that a member logs, in etcd's JSON format, and how it ends after a fatal error.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Context, Micros, Sim } from '../../base/sim/sim.ts';
import { memberExited } from './decisions.ts';

export type MemberRole = 'leader' | 'follower' | 'candidate' | 'learner';

export interface Period {
  readonly fromUs: Micros;
  readonly untilUs: Micros;
}

/** What observers know of a machine's member, also after its process has ended. */
export interface MemberJournal {
  readonly lines: string[];
  /** Oldest first. */
  readonly roles: { readonly atUs: Micros; readonly role: MemberRole; readonly term: number }[];
  /** The periods between its runs. */
  readonly outages: Period[];
  /** Each lasts from the commit of an entry until this member got it. */
  readonly lags: Period[];
  /** When its newest run ended. Undefined while it runs. */
  endedUs: () => Micros | undefined;
  /** Why the last run ended by itself. */
  failure: string | undefined;
}

const SLOT = 'etcd journal';
const MAX_LINES = 200;
const MAX_ROLES = 500;
const MAX_PERIODS = 2000;
/** `RestartSec` of etcd's systemd unit. */
const RESTART_US = 5_000_000;

export function journalOf({ disk }: Machine): MemberJournal | undefined {
  return disk.get(SLOT) as MemberJournal | undefined;
}

export class ServerLog {
  readonly #sim: Sim;
  readonly #print: ((line: string) => void) | undefined;
  readonly #journal: MemberJournal;

  constructor(sim: Sim, print: ((line: string) => void) | undefined) {
    this.#sim = sim;
    this.#print = print;
    const empty = (): MemberJournal => ({
      lines: [],
      roles: [],
      outages: [],
      lags: [],
      endedUs: () => undefined,
      failure: undefined,
    });
    this.#journal = slot(sim.machine.disk, SLOT, empty);
    this.#note(this.#journal.outages, this.#journal.endedUs());
    this.#journal.endedUs = () => sim.endedUs();
  }

  /** The member has only now got what was committed at that instant. */
  noteLag(committedUs: Micros): void {
    this.#note(this.#journal.lags, committedUs);
  }

  #note(periods: Period[], fromUs: Micros | undefined): void {
    if (fromUs !== undefined && periods.push({ fromUs, untilUs: this.#sim.clock.nowUs }) > MAX_PERIODS) periods.shift();
  }

  write(level: 'info' | 'warn' | 'fatal', msg: string, fields: Readonly<Record<string, unknown>> = {}): void {
    const { calendar, nowUs } = this.#sim.clock;
    const line = JSON.stringify({ level, ts: calendar.microTimestamp(nowUs), msg, ...fields });
    if (this.#journal.lines.push(line) > MAX_LINES) this.#journal.lines.shift();
    this.#print?.(line);
  }

  raft(msg: string, level: 'info' | 'warn' = 'info'): void {
    this.write(level, msg, { logger: 'raft' });
  }

  noteRole(role: MemberRole, term: number): void {
    const { roles } = this.#journal;
    const last = roles.at(-1);
    this.#journal.failure = undefined;
    if (last?.role === role && last.term === term) return;
    if (roles.push({ atUs: this.#sim.clock.nowUs, role, term }) > MAX_ROLES) roles.shift();
  }

  /** Ends the process. systemd starts it again, or the kubelet if it runs in a static pod. */
  fail(cause: Context, msg: string, error: string): void {
    const sim = this.#sim;
    this.write('fatal', msg, { error });
    const span = this.#end(cause, `${msg}: ${error}`);
    sim
      .onMachine('systemd')
      .clock.after(RESTART_US, true, () => sim.exit({ span: span.span, background: true }, 'restart'));
  }

  stopAsRemoved(cause: Context): void {
    const error = 'the member has been permanently removed from the cluster';
    this.write('warn', 'server error', { error });
    this.write('warn', 'data-dir used by this member must be removed');
    this.#end(cause, error);
  }

  #end(cause: Context, failure: string): Context {
    const { trace, name } = this.#sim;
    this.#journal.failure = failure;
    const span = trace.start('life', cause, { verb: 'exit', object: name });
    trace.end(span, { ...memberExited(failure), code: 1 });
    this.#sim.exit(span, 'end');
    return span;
  }
}
