// One random run of the Raft core: random options, clients and faults. Then all faults end, and the members must
// converge.
import { foundingState, joiningState } from '../../components/etcd/raft/membership.ts';
import { RaftNode } from '../../components/etcd/raft/node.ts';
import type { MemberId, MembershipChange } from '../../components/etcd/raft/types.ts';
import { EventQueue } from '../../base/sim/event-queue.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng, Timer } from '../../base/sim/sim.ts';
import { pick } from '../soak/chaos-faults.ts';
import { CoreMember, type CoreMessage, type CreateNode, type World } from './core-member.ts';
import { History, KEYS } from './history.ts';
import { SafetyChecker } from './safety.ts';
import type { Tally } from './tally.ts';

const FAULTS_END_MS = 20_000;
const RECOVERY_LIMIT_MS = 120_000;
const DURATIONS_MS = [30, 300, 1500, 1500, 4000];
const MAX_MEMBERS = 8;
const FAULTS = [
  'crash',
  'powerCut',
  'partition',
  'isolate',
  'oneWay',
  'badNetwork',
  'slowDisk',
  'pause',
  'transfer',
  'change',
] as const;

export interface CoreRunOptions {
  /** Tests plant bugs with it. */
  readonly createNode?: CreateNode;
  /** Gets a line for each fault and message. */
  readonly log?: (line: string) => void;
}

/** Throws an error if a property is violated. */
export function runCore(seed: number, tally: Tally, options: CoreRunOptions = {}): void {
  new CoreRun(createRng(seed, 'raft'), tally, options).run();
}

class CoreRun implements World {
  readonly rng: Rng;
  readonly tally: Tally;
  readonly safety = new SafetyChecker();
  readonly history = new History();
  readonly staleReads: string[] = [];
  readonly options: World['options'];
  readonly snapshotEvery: number;
  readonly createNode: CreateNode;
  nowMs = 0;
  readonly #log: CoreRunOptions['log'];
  readonly #queue = new EventQueue();
  readonly #members: CoreMember[] = [];
  /** Each cut decides whether it drops a message. */
  readonly #cuts = new Set<(from: MemberId, to: MemberId) => boolean>();
  /** Each run has only some kinds of faults, because one kind can hide the effects of another. */
  readonly #faults: readonly (typeof FAULTS)[number][];
  readonly #milestonePercent: number;
  #badPercent = 0;
  readonly #lastDeliveryMs: number[] = [];

  constructor(rng: Rng, tally: Tally, { createNode, log }: CoreRunOptions) {
    this.rng = rng;
    this.tally = tally;
    this.createNode = createNode ?? ((options, stored) => new RaftNode(options, stored));
    this.#log = log;
    const checkQuorum = rng.below(3) > 0;
    this.options = {
      checkQuorum,
      preVote: rng.below(3) > 0,
      readMode: checkQuorum && rng.below(2) === 0 ? 'lease' : 'index',
      electionTicks: pick(rng, [5, 10]),
      heartbeatTicks: pick(rng, [1, 2]),
      maxMessageSize: pick(rng, [1, 3, 1000]),
      maxInflight: pick(rng, [1, 4, 512]),
      maxUncommitted: pick(rng, [8, Infinity]),
    };
    this.snapshotEvery = pick(rng, [5, 20, Infinity]);
    this.#faults = ['crash', ...FAULTS.filter(() => rng.below(3) > 0)];
    this.#milestonePercent = pick(rng, [0, 10, 30]);
    const voters = [1, 2, 3, 4, 5].slice(0, pick(rng, [1, 2, 3, 3, 3, 3, 4, 5, 5]));
    for (const id of voters) this.#members.push(new CoreMember(this, id, foundingState(voters)));
    log?.(`${voters.length} voters, ${JSON.stringify(this.options)}`);
  }

  run(): void {
    const { rng, tally, history, safety } = this;
    for (const member of this.#members) member.start();
    this.#repeat(pick(rng, [150, 400]), () => {
      for (let burst = pick(rng, [1, 1, 1, 4]); burst > 0; burst--)
        this.#target().request(history.begin(history.randomRequest(rng)));
    });
    this.#repeat(pick(rng, [600, 2000]), () => this.#inject(pick(rng, this.#faults), this.#target()));
    if (this.#faults.includes('change')) this.#repeat(pick(rng, [500, 3000]), () => this.#changeMembers());
    this.#runFor(FAULTS_END_MS + Math.max(...DURATIONS_MS));
    this.#recover();
    history.check();
    if (this.staleReads.length > 0) throw new Error(`stale read: ${this.staleReads[0]}`);
    tally.steps += safety.steps;
    tally.operations += history.operations;
    tally.answered += history.answered;
    tally.reached('leaders elected', safety.leadersElected);
  }

  after(delayMs: number, act: () => void): Timer {
    return this.#queue.push(this.nowMs + delayMs, undefined, true, act);
  }

  send(message: CoreMessage): void {
    const { rng, tally } = this;
    const { from, to, type } = message;
    if (type === 'preVote') tally.reached('pre-votes');
    if (type === 'appendReject') tally.reached('appends rejected');
    if (type === 'vote' && message.forced) tally.reached('votes in a leadership transfer');
    for (const drops of this.#cuts) {
      if (!drops(from, to)) continue;
      if (rng.below(8) === 0) this.after(1, () => this.#members[from - 1]?.run((node) => node.reportUnreachable(to)));
      return;
    }
    const happens = (): boolean => this.#badPercent > 0 && rng.below(100) < this.#badPercent;
    if (happens()) return tally.fault('lost messages');
    // A host must not duplicate a forwarded proposal, because that is a second request.
    if (type !== 'propose' && happens()) {
      tally.fault('duplicated messages');
      this.#deliver(message, rng.below(pick(rng, DURATIONS_MS)));
    }
    const delayed = happens();
    if (delayed) tally.fault('delayed messages');
    this.#deliver(message, 1 + rng.below(delayed ? pick(rng, DURATIONS_MS) : 10));
  }

  onMilestone(member: CoreMember): void {
    if (this.nowMs >= FAULTS_END_MS - 100 || this.rng.below(100) >= this.#milestonePercent) return;
    this.after(this.rng.below(pick(this.rng, [5, 20, 60])), () =>
      this.#inject(pick(this.rng, ['crash', 'isolate'] as const), member),
    );
  }

  #deliver(message: CoreMessage, delayMs: number): void {
    const link = message.from * (MAX_MEMBERS + 1) + message.to;
    const atMs = this.nowMs + delayMs;
    if (atMs < (this.#lastDeliveryMs[link] ?? 0)) this.tally.fault('reordered messages');
    this.#lastDeliveryMs[link] = atMs;
    this.after(delayMs, () => {
      this.#log?.(`${this.nowMs} ms: ${JSON.stringify(message)}`);
      this.#members[message.to - 1]?.run((node) => node.step(message));
    });
  }

  #repeat(maxGapMs: number, act: () => void): void {
    this.after(this.rng.below(maxGapMs), () => {
      if (this.nowMs >= FAULTS_END_MS) return;
      act();
      this.#repeat(maxGapMs, act);
    });
  }

  #runFor(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    for (let event = this.#queue.peek(); event !== undefined && event.atUs <= endMs; event = this.#queue.peek()) {
      const { act } = event;
      this.#queue.pop();
      this.nowMs = event.atUs;
      event.act = undefined;
      act?.();
    }
    this.nowMs = endMs;
  }

  #leaders(): CoreMember[] {
    return this.#members.filter(({ node }) => node?.role === 'leader');
  }

  /** Half of the targets are leaders, also deposed ones. */
  #target(): CoreMember {
    const leaders = this.#leaders();
    return pick(this.rng, leaders.length > 0 && this.rng.below(2) === 0 ? leaders : this.#members);
  }

  #inject(fault: (typeof FAULTS)[number], member: CoreMember): void {
    const { rng, tally } = this;
    const durationMs = rng.below(pick(rng, DURATIONS_MS));
    const other = pick(rng, this.#members).id;
    const cut = (name: string, drops: (from: MemberId, to: MemberId) => boolean): void => {
      tally.fault(name);
      this.#cuts.add(drops);
      this.after(durationMs, () => this.#cuts.delete(drops));
    };
    this.#log?.(`${this.nowMs} ms: ${fault}, member ${member.id}, for ${durationMs} ms`);
    switch (fault) {
      case 'crash':
      case 'powerCut':
        for (const victim of fault === 'crash' ? [member] : this.#members) {
          victim.crash();
          this.after(rng.below(durationMs), () => victim.start());
        }
        return;
      case 'partition': {
        const sides = rng.below(2 << MAX_MEMBERS);
        return cut('partitions', (from, to) => ((sides >> from) & 1) !== ((sides >> to) & 1));
      }
      case 'isolate':
        return cut('partitions', (from, to) => from === member.id || to === member.id);
      case 'oneWay':
        return cut(
          'one-way cuts',
          rng.below(2) === 0 ? (_, to) => to === member.id : (from, to) => from === member.id && to === other,
        );
      case 'badNetwork':
        this.#badPercent = pick(rng, [5, 25]);
        return void this.after(durationMs, () => (this.#badPercent = 0));
      case 'slowDisk':
        tally.fault('slow disks');
        member.diskDelayMs = pick(rng, [50, 400, 2000]);
        return void this.after(durationMs, () => (member.diskDelayMs = 0));
      case 'pause':
        // Lease reads assume that no clock stops.
        if (this.options.readMode === 'lease') return;
        tally.fault('pauses');
        return member.pause(durationMs);
      case 'transfer':
        return member.run((node) => (rng.below(4) === 0 ? node.campaign() : node.transferLeadership(other)));
      case 'change':
        return this.#changeMembers();
    }
  }

  /** Removed members keep running, and must not disturb the others. */
  #changeMembers(): void {
    const { rng } = this;
    this.#target().run((node) => {
      const { voters, learners } = node.membership;
      const type = pick(rng, ['addVoter', 'addLearner', 'promote', 'promote', 'remove', 'remove'] as const);
      const adds = type === 'addVoter' || type === 'addLearner';
      const ids = type === 'promote' ? learners : [...voters, ...learners];
      if (adds ? this.#members.length === MAX_MEMBERS : ids.length === 0) return;
      const change: MembershipChange = { type, id: adds ? this.#members.length + 1 : pick(rng, ids) };
      if (node.propose({ id: -2 }, change) !== 'accepted') return;
      this.tally.fault(`membership changes (${type})`);
      if (!adds) return;
      const added = new CoreMember(this, change.id, joiningState());
      this.#members.push(added);
      this.after(rng.below(500), () => added.start());
    });
  }

  /** A leader must answer a read of each key and commit a write, and each member must apply all of its log. */
  #recover(): void {
    const { history } = this;
    while (this.nowMs < RECOVERY_LIMIT_MS) {
      const leader = this.#leaders().sort((a, b) => (b.node?.term ?? 0) - (a.node?.term ?? 0))[0];
      const requests = [
        ...KEYS.map((key) => ({ type: 'get', key }) as const),
        { type: 'put', key: 'last', value: 'x' } as const,
      ];
      const calls = leader === undefined ? [] : requests.map((request) => history.begin(request));
      for (const call of calls) leader?.request(call);
      this.#runFor(500);
      if (leader?.node === undefined || calls.some(({ reply }) => reply === undefined)) continue;
      const { membership, lastIndex } = leader.node;
      if ([...membership.voters, ...membership.learners].every((id) => this.#members[id - 1]?.applied === lastIndex))
        return;
    }
    const states = this.#members.map(({ node }) => JSON.stringify(node?.status()));
    throw new Error(`liveness: the members did not converge after the last fault:\n${states.join('\n')}`);
  }
}
