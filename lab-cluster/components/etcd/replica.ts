// Runs the Raft core of one member: gives it ticks, messages and a disk, and applies what it commits. Models
// etcdserver/raft.go.
import { quorumOf } from './raft/membership.ts';
import { RaftNode } from './raft/node.ts';
import type { MemberId, Ready } from './raft/types.ts';
import type { Context, Exchange, Micros, Sim, SpanStart, Timer } from '../../base/sim/sim.ts';
import { Applier } from './applier.ts';
import type { RaftStatus } from './cluster-api.ts';
import { awaitsLastVoter, type EtcdData, type MemberNode } from './data.ts';
import { Elections } from './elections.ts';
import {
  contextOfEntries,
  type LogWrite,
  type PeerMessage,
  type Proposal,
  type ReplicatedState,
  ROUTINE,
} from './log.ts';
import { Peers } from './peers.ts';
import type { Caller, Replication, Service } from './replication.ts';
import { Requests } from './requests.ts';
import { memberOf } from './roster.ts';
import type { ServerLog } from './server-log.ts';
import { StoreService } from './service.ts';
import type { StateMachine } from './state-machine.ts';
import { WalWriter } from './wal-writer.ts';

/** `--heartbeat-interval`. The election timeout is 10 to 20 ticks. */
const TICK_US = 100_000;
const ELECTION_US = 10 * TICK_US;
/** Members that start together must not tick together, or their votes would often be split. */
const TICK_OFFSET_US = 17_000;
/** If no heartbeat has come by then, the first member campaigns. etcd skips most of its first election timeout, too. */
const FIRST_CAMPAIGN_US = 2.5 * TICK_US;
const LEADER_MISSING_US = 3 * ELECTION_US;

export class Replica implements Replication {
  readonly node: MemberNode;
  readonly peers: Peers;
  readonly service: Service;
  /** True once this member has applied the first entry of its own term, and so knows every lease. */
  isLeader = false;
  readonly #sim: Sim;
  readonly #data: EtcdData;
  readonly #log: ServerLog;
  readonly #writer: WalWriter;
  readonly #requests: Requests;
  readonly #elections: Elections;
  readonly #applier: Applier;
  #tickedUs: Micros;
  #wakeUs: Micros = Infinity;
  #wakeTimer: Timer | undefined;
  #missingTimer: Timer | undefined;
  #leaderTerm = 0;
  /** Waits for another member to take over. */
  #handedOver: ((ctx: Context) => void) | undefined;
  #removedBy: Context | undefined;
  #isWorking = false;
  #isStopped = false;
  onRosterChange: ((ctx: Context) => void) | undefined;

  constructor(sim: Sim, data: EtcdData, log: ServerLog, quotaBytes: number | undefined) {
    this.#sim = sim;
    this.#data = data;
    this.#log = log;
    this.#tickedUs = sim.clock.nowUs - ((data.raftId * TICK_OFFSET_US) % TICK_US);
    const snapshot = (): { index: number; data: ReplicatedState } => ({
      index: data.applied,
      data: { state: data.state.copy(), roster: data.roster },
    });
    this.node = new RaftNode(
      { id: data.raftId, random: (limit) => sim.rng.below(limit), snapshot },
      { ...data.wal.stored, applied: data.applied },
    );
    data.run = { node: this.node, sim };
    this.peers = new Peers(sim, data, log, {
      receive: (message, ctx) => this.#receive(message, ctx),
      lost: (id, cause) => this.#lostPeer(id, cause),
      removed: (ctx) => this.#stopAsRemoved(ctx),
    });
    this.#writer = new WalWriter(sim, data.wal, log, (write, ctx) => this.#synced(write, ctx));
    this.#requests = new Requests(sim, this.node, this.peers);
    this.#elections = new Elections(sim, data, this.node, log);
    this.service = new StoreService(sim, this, quotaBytes);
    this.#applier = new Applier(sim, data, log, {
      node: this.node,
      service: this.service,
      requests: this.#requests,
      termStarted: (term) => this.#setLeading(term === this.node.term && this.node.role === 'leader'),
      rosterChanged: (ctx) => this.#rosterChanged(ctx),
    });
  }

  start(): void {
    const { node } = this;
    const { clock, startedBy } = this.#sim;
    this.#handleSigterm();
    this.#work(startedBy);
    if (awaitsLastVoter(this.#data)) return this.#leave(startedBy);
    if (node.role === 'leader' || node.membership.voters[0] !== this.#data.raftId) return;
    clock.after(FIRST_CAMPAIGN_US, true, () => {
      this.#tick();
      if (node.leader === 0) node.campaign();
      this.#work(ROUTINE);
    });
  }

  get state(): StateMachine {
    return this.#data.state;
  }

  get hasLeader(): boolean {
    return this.node.leader !== 0;
  }

  get isAlone(): boolean {
    return this.node.canReadNow;
  }

  status(): RaftStatus {
    const { roster, raftId, applied } = this.#data;
    const { term, leader, commit } = this.node;
    const own = memberOf(roster, raftId);
    return {
      clusterId: roster.clusterId,
      memberId: own?.id ?? '0',
      leader: memberOf(roster, leader)?.id ?? '0',
      term,
      index: commit,
      appliedIndex: applied,
      isLearner: own?.isLearner ?? false,
    };
  }

  propose(command: Proposal['command'], cause: Context, fields: SpanStart, caller?: Caller): void {
    const ctx = this.#sim.trace.start('commit', cause, fields);
    this.#tick();
    this.#requests.propose({ command, ctx, fields, committedUs: -1, isSpanEnded: false }, caller);
    this.#writer.awaitedBy(ctx);
    this.#work(ctx);
  }

  linearize(cause: Context, caller: Caller, read: () => void): void {
    if (this.isAlone) return read();
    this.#tick();
    this.#requests.linearize(cause, caller, read);
    this.#work(cause);
  }

  forwardToLeader(exchange: Exchange, serve = (): void => this.service.serve(exchange)): void {
    this.#requests.forward(exchange, () => {
      if (this.isLeader) serve();
      return this.isLeader;
    });
  }

  /** `done` gets the step after which another member leads, or undefined after an election timeout. */
  handOver(target: MemberId, cause: Context, done: (ctx: Context | undefined) => void): void {
    const finish = (ctx: Context | undefined): void => {
      timer.cancel();
      if (this.#handedOver === finish) this.#handedOver = undefined;
      done(ctx);
    };
    const timer = this.#sim.clock.after(ELECTION_US, cause.background, () => finish(undefined));
    this.#handedOver = finish;
    this.#log.write('info', 'leadership transfer starting', {
      'transferee-member-id': memberOf(this.#data.roster, target)?.id,
    });
    this.#tick();
    this.node.transferLeadership(target);
    this.#work(cause);
  }

  #receive(message: PeerMessage, ctx: Context): void {
    // After a restore, another member may have the address of the one that this message is for.
    if (message.to !== this.#data.raftId) return;
    this.#tick();
    this.node.step(message);
    if (message.type === 'append' || message.type === 'propose') this.#writer.awaitedBy(ctx);
    this.#work(ctx);
  }

  #synced(write: LogWrite, ctx: Context): void {
    if (this.node.role !== 'leader') {
      this.#applier.noteLag(write.entries);
      if (!ctx.background) this.#applier.traceCopies(write.entries);
    }
    this.#tick();
    this.node.advance();
    this.#work(ctx);
  }

  /** The core gets its ticks only when something happens, so an idle follower wakes once in an election timeout. */
  #tick(): void {
    const ticks = Math.floor((this.#sim.clock.nowUs - this.#tickedUs) / TICK_US);
    if (ticks === 0) return;
    this.#tickedUs += ticks * TICK_US;
    this.node.tick(ticks);
  }

  readonly #wake = (): void => {
    this.#wakeUs = Infinity;
    this.#tick();
    this.#work(ROUTINE);
  };

  #work(event: Context): void {
    if (this.#isWorking || this.#isStopped) return;
    this.#isWorking = true;
    const { node } = this;
    let ctx = event;
    while (!this.#isStopped) {
      if (this.#elections.hasChanged) ctx = this.#roleChanged(ctx);
      this.#requests.sendHeld();
      const ready = node.ready();
      if (ready === undefined) break;
      this.#handle(ready, ctx);
    }
    this.#isWorking = false;
    const dueUs = this.#tickedUs + node.ticksUntilDue * TICK_US;
    if (dueUs >= this.#wakeUs) return;
    const { clock } = this.#sim;
    this.#wakeTimer?.cancel();
    this.#wakeUs = dueUs;
    this.#wakeTimer = clock.after(dueUs - clock.nowUs, true, this.#wake);
  }

  #handle({ write, messages, restore, committed, reads }: Ready<Proposal, ReplicatedState>, ctx: Context): void {
    if (write !== undefined && !this.#writer.write(write, ctx)) {
      this.#isStopped = true;
      const error = 'write /var/lib/etcd/member/wal/0.tmp: no space left on device';
      return this.#log.fail(ctx, 'failed to save Raft hard state and entries', error);
    }
    for (const message of messages) this.peers.send(message, this.#contextOf(message, ctx));
    if (restore !== undefined) this.#applier.restore(restore, ctx);
    if (committed.length > 0) this.#applier.apply(committed);
    for (const token of reads) this.#requests.release(token);
  }

  #contextOf(message: PeerMessage, event: Context): Context {
    if (message.type === 'append') return contextOfEntries(message.entries, event);
    if (message.type === 'propose') return message.value.ctx;
    return message.type === 'voteReply' || message.type === 'preVoteReply'
      ? this.#elections.answered(message, event)
      : event;
  }

  #roleChanged(event: Context): Context {
    const ctx = this.#elections.report(event);
    const { role, leader, term } = this.node;
    if (role !== 'leader') this.#setLeading(false);
    if (leader === 0) {
      const missing = (): void => {
        this.service.leaderMissing({ span: ctx.span, background: true });
        this.peers.connectAll();
        this.#missingTimer = this.#sim.clock.after(LEADER_MISSING_US, true, missing);
      };
      this.#missingTimer ??= this.#sim.clock.after(LEADER_MISSING_US, true, missing);
      return ctx;
    }
    this.#missingTimer?.cancel();
    this.#missingTimer = undefined;
    if (term !== this.#leaderTerm) this.#requests.leaderElected();
    this.#leaderTerm = term;
    if (role !== 'leader') this.#handedOver?.(ctx);
    return ctx;
  }

  #setLeading(isLeader: boolean): void {
    if (this.isLeader === isLeader) return;
    this.isLeader = isLeader;
    this.service.leadershipChanged();
  }

  #lostPeer(id: MemberId, cause: Context | undefined): void {
    const { node, peers } = this;
    node.reportUnreachable(id);
    if (cause === undefined) return;
    const hasQuorum =
      node.membership.voters.filter((voter) => !peers.isDown(voter)).length >= quorumOf(node.membership);
    if (id === node.leader || (node.role === 'leader' && !hasQuorum)) this.#elections.expect(cause);
  }

  #rosterChanged(ctx: Context): void {
    const { roster, raftId } = this.#data;
    this.peers.dropRemoved();
    this.#elections.noteRole();
    this.#handleSigterm();
    if (roster.removed.includes(raftId)) this.#leave(ctx);
    this.onRosterChange?.(ctx);
  }

  /**
   * The delay lets the last replies and messages arrive. A peer that knows of the removal refuses the connection, which
   * stops the member.
   */
  #leave(ctx: Context, attempt = 1): void {
    this.#removedBy = ctx;
    this.#sim.clock.after(TICK_US, ctx.background, () => {
      if (!awaitsLastVoter(this.#data)) return this.#stopAsRemoved(ctx);
      this.peers.connectAll();
      // Later attempts are those of every member without a leader.
      if (attempt < 2) this.#leave(ctx, attempt + 1);
    });
  }

  #stopAsRemoved(ctx: Context): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#data.hasLeft = true;
    this.#log.stopAsRemoved(this.#removedBy ?? ctx);
  }

  /** A leader first hands over to the follower that has most entries, which saves the cluster an election timeout. */
  #handleSigterm(): void {
    const { node, peers } = this;
    const sim = this.#sim;
    if (this.#data.roster.members.length === 1) return;
    sim.onTerminate((ctx) => {
      this.#log.write('info', 'received signal; shutting down', { signal: 'terminated' });
      const able = node
        .status()
        .followers.filter(({ id, active }) => active && !peers.isDown(id) && node.membership.voters.includes(id));
      const [best] = able.sort((one, other) => other.match - one.match);
      if (best === undefined) sim.exit(ctx, 'end');
      else this.handOver(best.id, ctx, () => sim.exit(ctx, 'end'));
    });
  }
}
