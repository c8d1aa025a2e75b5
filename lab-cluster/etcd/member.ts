// An etcd member as a process. It commits the commands of its service through its log, and applies them to its state machine.
import type { Context, Exchange, Sim, SpanStart } from '../sim/sim.ts';
import type { RaftStatus } from './cluster-api.ts';
import { type EtcdData, openData } from './data.ts';
import { type Log, type LogEntry, SingleMemberLog } from './log.ts';
import type { Stamp } from './mvcc.ts';
import type { Caller, Replication, Service } from './replication.ts';
import { StoreService } from './service.ts';
import { type Command, describeApplied, type StateMachine } from './state-machine.ts';

export interface EtcdOptions {
  /** Address of the member, for example `etcd-0:2379`. */
  readonly address: string;
  /** Names of the processes that may connect: only the API servers. */
  readonly onlyFrom: readonly string[];
  /** Writes the new revision into a value when it is committed. */
  readonly stamp: Stamp;
  /** Number of revisions to keep. Older ones are compacted away. */
  readonly historyLimit?: number;
  /** The names of all members of a new cluster. Default: only this one. A member with data ignores it. */
  readonly initialCluster?: readonly string[];
  /** A member without data asks the others of `initialCluster` for its ID, after `memberAdd`. Models `--initial-cluster-state=existing`. */
  readonly joins?: boolean;
  /** --quota-backend-bytes. Default: 2 GiB. */
  readonly quotaBytes?: number | undefined;
  /** Gets each line of etcd's log. */
  readonly print?: (line: string) => void;
}

const RECENT_LOG_LIMIT = 64;

/** Starts a member with the data on its machine's disk. After a restart it has everything that was committed before. */
export function startEtcdMember(sim: Sim, options: EtcdOptions): void {
  const { service } = new Member(sim, options);
  service.leadershipChanged();
  sim.net.listen(options.address, (exchange) => service.serve(exchange), options.onlyFrom);
}

class Member implements Replication {
  readonly isLeader = true;
  readonly hasLeader = true;
  readonly isAlone = true;
  readonly service: Service;
  readonly #sim: Sim;
  readonly #data: EtcdData;
  readonly #log: Log;
  readonly #waiting = new Map<Command, Caller>();

  constructor(sim: Sim, options: EtcdOptions) {
    this.#sim = sim;
    this.#data = openData(sim.machine.disk, options.stamp, options.historyLimit);
    this.#log = new SingleMemberLog(sim, this.#data.hard, (entries) => this.#apply(entries));
    this.service = new StoreService(sim, this, options.quotaBytes);
  }

  get state(): StateMachine {
    return this.#data.state;
  }

  status(): RaftStatus {
    const { term, index } = this.#data.hard;
    return { clusterId: '1', memberId: '1', leader: '1', term, index, appliedIndex: index, isLearner: false };
  }

  propose(command: Command, cause: Context, fields: SpanStart, caller?: Caller): void {
    if (caller !== undefined) this.#waiting.set(command, caller);
    this.#log.propose(command, this.#sim.trace.start('commit', cause, fields));
  }

  linearize(_cause: Context, _caller: Caller, read: () => void): void {
    read();
  }

  forwardToLeader(exchange: Exchange): void {
    this.service.serve(exchange);
  }

  #apply(entries: readonly LogEntry[]): void {
    const { state, recentLog } = this.#data;
    const timeUs = this.#sim.clock.nowUs;
    for (const { index, term, command, ctx } of entries) {
      const applied = state.apply(command, timeUs, ctx);
      const { revision } = state.store;
      const first = command.op === 'txn' ? command.success[0] : undefined;
      recentLog.push({ index, term, revision, timeUs, verb: first?.type ?? command.op, object: first?.key ?? '' });
      if (recentLog.length > RECENT_LOG_LIMIT) recentLog.shift();
      this.#sim.trace.end(ctx, { revision, wrote: describeApplied(command, applied) });
      this.service.applied(command, applied);
      this.#waiting.get(command)?.reply(applied.reply, ctx);
      this.#waiting.delete(command);
    }
    this.service.appliedAll();
  }
}
