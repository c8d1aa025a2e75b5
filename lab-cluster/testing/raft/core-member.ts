// A small host of the Raft core for random runs: a key-value store, a disk that loses and tears writes, and a timer.
import type { RaftNode } from '../../components/etcd/raft/node.ts';
import type {
  Entry,
  MemberId,
  Message,
  RaftOptions,
  Ready,
  Snapshot,
  StoredState,
  Write,
} from '../../components/etcd/raft/types.ts';
import type { Rng, Timer } from '../../base/sim/sim.ts';
import type { Call, History } from './history.ts';
import { type Request, resultOf, type Value } from './linearizability.ts';
import type { SafetyChecker } from './safety.ts';
import type { Tally } from './tally.ts';

const TICK_MS = 100;

/** A membership change has no request. */
export interface Command {
  readonly id: number;
  readonly request?: Request;
}

export interface Store {
  readonly values: Readonly<Record<string, Value>>;
  /** A hash of all applied commands, in their order. */
  readonly digest: number;
}

export type CoreNode = RaftNode<Command, Store>;
export type CoreMessage = Message<Command, Store>;
export type CreateNode = (options: RaftOptions<Command, Store>, stored: StoredState<Command>) => CoreNode;

/** What the members of one run share. */
export interface World {
  readonly rng: Rng;
  readonly tally: Tally;
  readonly safety: SafetyChecker;
  readonly history: History;
  /** Reads that missed a committed entry. A client notices that only if the entry changed its key. */
  readonly staleReads: string[];
  readonly options: Omit<RaftOptions<Command, Store>, 'id' | 'random' | 'snapshot'>;
  readonly snapshotEvery: number;
  readonly createNode: CreateNode;
  readonly nowMs: number;
  after(delayMs: number, act: () => void): Timer;
  send(message: CoreMessage): void;
  /** Lets faults strike at the instants that matter most. */
  onMilestone(member: CoreMember): void;
}

interface PendingRead {
  readonly call: Call;
  /** The highest commit index when the read started. */
  readonly commit: number;
}

export class CoreMember {
  readonly id: MemberId;
  /** Undefined while the member is down. */
  node: CoreNode | undefined;
  applied = 0;
  diskDelayMs = 0;
  readonly #world: World;
  #disk: {
    hardState: StoredState<Command>['hardState'];
    snapshot: Snapshot<Store>;
    entries: readonly Entry<Command>[];
  };
  #store: Store = { values: {}, digest: 0 };
  #writing: Write<Command, Store> | undefined;
  #waiting = new Map<number, Call>();
  /** The position is the token, so tokens repeat after a restart. */
  #reads: (PendingRead | undefined)[] = [];
  #tickedAtMs = 0;
  #pausedUntilMs = 0;
  #timer: Timer | undefined;
  #timerAtMs = Infinity;

  constructor(world: World, id: MemberId, { hardState, base }: StoredState<Command>) {
    this.#world = world;
    this.id = id;
    this.#disk = { hardState, snapshot: { ...base, data: this.#store }, entries: [] };
  }

  start(): void {
    if (this.node !== undefined) return;
    const { rng, options, createNode, nowMs } = this.#world;
    const { hardState, snapshot: base, entries } = this.#disk;
    this.#store = base.data;
    this.applied = base.index;
    this.#tickedAtMs = nowMs;
    const snapshot = (): { index: number; data: Store } => ({ index: this.applied, data: this.#store });
    this.node = createNode(
      { ...options, id: this.id, random: (limit) => rng.below(limit), snapshot },
      { hardState, base, entries },
    );
    this.run(() => {});
  }

  crash(): void {
    if (this.node === undefined) return;
    const { rng, tally } = this.#world;
    tally.fault('crashes');
    if (this.#writing !== undefined) {
      const records = rng.below(2) === 0 ? 0 : 1 + rng.below(2 + this.#writing.entries.length);
      tally.fault(records === 0 ? 'lost writes' : 'torn writes');
      this.#persist(this.#writing, records);
    }
    this.node = this.#writing = undefined;
    this.#waiting = new Map();
    this.#reads = [];
    this.#pausedUntilMs = 0;
    this.#timer?.cancel();
    this.#timerAtMs = Infinity;
  }

  /** The member's clock stops too. So a leader wakes up without knowing that it was replaced. */
  pause(durationMs: number): void {
    if (this.#world.nowMs < this.#pausedUntilMs) return;
    this.#pausedUntilMs = this.#world.nowMs + durationMs;
    this.#tickedAtMs += durationMs;
  }

  request(call: Call): void {
    const { request, start: id } = call;
    if (this.node === undefined) return this.#world.history.reject(call);
    this.run((node) => {
      const read = { call, commit: this.#world.safety.lastCommitted };
      if (request.type === 'get' && node.canReadNow) {
        return this.#answer(read, node.membership.voters.length > 1 ? 'lease reads' : 'reads of a single voter');
      }
      if (request.type !== 'get') this.#waiting.set(id, call);
      const result = request.type === 'get' ? node.read(this.#reads.push(read) - 1) : node.propose({ id, request });
      if (result === 'overloaded') this.#world.tally.reached('proposals over the limit');
      if (result !== true && result !== 'accepted') this.#world.history.reject(call);
    });
  }

  /** One step of the member: the elapsed ticks, the action, the work that follows, and the safety checks. */
  run(act: (node: CoreNode) => void): void {
    const { node } = this;
    const world = this.#world;
    if (node === undefined) return;
    if (world.nowMs < this.#pausedUntilMs) {
      world.after(this.#pausedUntilMs - world.nowMs + world.rng.below(5), () => this.node === node && this.run(act));
      return;
    }
    const { role, term, membership } = node;
    const ticks = Math.floor((world.nowMs - this.#tickedAtMs) / TICK_MS);
    if (ticks > 0) {
      this.#tickedAtMs += ticks * TICK_MS;
      node.tick(ticks);
      if (role === 'leader' && node.role !== role) world.tally.reached('leaders that lost their quorum');
    }
    act(node);
    world.safety.observe(this.id, node);
    for (let ready = node.ready(); ready !== undefined; ready = node.ready()) this.#handle(node, ready);
    this.#snapshotIfDue(node);
    this.#setTimer(node);
    if (node.role !== role || node.term !== term || node.membership !== membership) world.onMilestone(this);
  }

  #handle(node: CoreNode, { write, messages, restore, committed, reads }: Ready<Command, Store>): void {
    const world = this.#world;
    if (write !== undefined) {
      this.#writing = write;
      world.after(
        1 + world.rng.below(8 + this.diskDelayMs),
        () => this.node === node && this.run(() => this.#synced(node, write)),
      );
    }
    for (const message of messages) {
      this.#checkPromise(message);
      world.send(message);
    }
    if (restore !== undefined) {
      world.tally.reached('snapshots installed');
      this.#store = restore.data;
      this.applied = restore.index;
      world.safety.observeState(this.id, this.applied, this.#store.digest);
    }
    for (const entry of committed) this.#apply(entry);
    for (const token of reads) {
      const read = this.#reads[token];
      this.#reads[token] = undefined;
      if (read !== undefined)
        this.#answer(read, node.role === 'leader' ? 'index reads on a leader' : 'index reads on a follower');
    }
  }

  #answer({ call, commit }: PendingRead, kind: string): void {
    const { tally, history, staleReads } = this.#world;
    tally.reached(kind);
    history.finish(call, { found: this.#store.values[call.request.key] ?? null });
    if (this.applied < commit)
      staleReads.push(`member ${this.id} read at entry ${this.applied}, after ${commit} was committed`);
  }

  /** A crash rarely strikes just between a message and its write, so this looks at the disk with each message. */
  #checkPromise(message: CoreMessage): void {
    const { hardState, snapshot, entries } = this.#disk;
    const { type, term, to } = message;
    if (hardState.term > term) return;
    const vote = type === 'vote' ? this.id : type === 'voteReply' && message.granted ? to : undefined;
    const lacksVote = vote !== undefined && (hardState.term < term || hardState.vote !== vote);
    const lacksEntry = type === 'appendReply' && snapshot.index + entries.length < message.index;
    if (lacksVote || lacksEntry)
      throw new Error(`durability: member ${this.id} sent ${JSON.stringify(message)} before it was on disk`);
  }

  #synced(node: CoreNode, write: Write<Command, Store>): void {
    this.#persist(write, Infinity);
    this.#writing = undefined;
    node.advance();
  }

  /** Stores the first records of a write: hard state, snapshot, and each entry. */
  #persist({ hardState, snapshot, entries }: Write<Command, Store>, records: number): void {
    const disk = this.#disk;
    if (records >= 1) disk.hardState = hardState;
    if (records >= 2 && snapshot !== undefined) this.#disk = { hardState, snapshot, entries: [] };
    const first = entries[0];
    if (records < 3 || first === undefined) return;
    const kept = this.#disk.entries.filter(({ index }) => index < first.index);
    if (kept.length < this.#disk.entries.length) this.#world.tally.reached('conflicting entries replaced');
    this.#disk.entries = kept.concat(entries.slice(0, records - 2));
  }

  #apply({ index, value: command }: Entry<Command>): void {
    const { values, digest } = this.#store;
    const request = command?.request;
    const found = request === undefined ? null : (values[request.key] ?? null);
    this.applied = index;
    this.#store = {
      values: request === undefined ? values : { ...values, [request.key]: resultOf(request, found) },
      digest: (Math.imul(digest, 31) + (command?.id ?? -1) + 2) | 0,
    };
    this.#world.safety.observeState(this.id, index, this.#store.digest);
    const call = command && this.#waiting.get(command.id);
    if (call !== undefined)
      this.#world.history.finish(call, request?.type === 'swap' ? { found, swapped: found === request.expected } : {});
  }

  #snapshotIfDue(node: CoreNode): void {
    const { applied } = this;
    if (applied - this.#disk.snapshot.index < this.#world.snapshotEvery || applied < node.status().firstIndex) return;
    this.#disk.snapshot = { ...node.snapshotMeta(applied), data: this.#store };
    this.#disk.entries = this.#disk.entries.filter(({ index }) => index > applied);
    node.compact(applied - this.#world.rng.below(4));
  }

  #setTimer(node: CoreNode): void {
    const dueMs = this.#tickedAtMs + node.ticksUntilDue * TICK_MS;
    if (dueMs >= this.#timerAtMs) return;
    this.#timer?.cancel();
    this.#timerAtMs = dueMs;
    this.#timer = this.#world.after(dueMs - this.#world.nowMs, () => {
      this.#timerAtMs = Infinity;
      this.run(() => {});
    });
  }
}
