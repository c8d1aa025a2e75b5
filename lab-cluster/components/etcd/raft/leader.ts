// What a member does for one term as the leader: it replicates and commits entries, confirms reads, and hands over to a
// successor.
import type { RaftLog } from './log.ts';
import { changeMembership, quorumOf } from './membership.ts';
import type { Outbox } from './outbox.ts';
import { Progress } from './progress.ts';
import type { Settings } from './settings.ts';
import type {
  Entry,
  FollowerStatus,
  MemberId,
  Membership,
  MembershipChange,
  Message,
  ProposalResult,
} from './types.ts';

/**
 * Members count whole ticks that start at different instants. So a lease ends this many ticks before a follower may
 * vote again.
 */
const LEASE_MARGIN_TICKS = 2;

interface PendingRead {
  readonly from: MemberId;
  readonly token: number;
  readonly session: number;
  /** The first round of heartbeats that started after the read arrived. */
  readonly round: number;
}

export class Leader<V, S> {
  transferTo: MemberId = 0;
  readonly #settings: Settings<V, S>;
  readonly #log: RaftLog<V>;
  readonly #outbox: Outbox<V, S>;
  readonly #term: number;
  /** The empty entry that starts the term. Until it is committed, the leader does not know the true commit index. */
  readonly #firstIndex: number;
  #membership: Membership;
  #followers: Progress[] = [];
  /** Ticks since the election. */
  #now = 0;
  #heartbeatAt: number;
  #quorumCheckAt: number;
  #transferEndsAt = 0;
  /** A `timeoutNow` may arrive at any later time, and its election ignores leases. */
  #leaseRevoked = false;
  #round = 0;
  readonly #reads: PendingRead[] = [];

  constructor(settings: Settings<V, S>, log: RaftLog<V>, outbox: Outbox<V, S>, term: number) {
    this.#settings = settings;
    this.#log = log;
    this.#outbox = outbox;
    this.#term = term;
    this.#heartbeatAt = settings.heartbeatTicks;
    this.#quorumCheckAt = settings.electionTicks;
    this.#firstIndex = log.lastIndex + 1;
    this.#membership = log.membership;
    log.push({ index: this.#firstIndex, term, value: undefined });
    this.#trackMembers();
  }

  get ticksUntilDue(): number {
    return this.#followers.length === 0 ? Infinity : Math.max(1, this.#heartbeatAt - this.#now);
  }

  /** True if no other leader can exist now, so that a read needs no messages. */
  get isUnrivalled(): boolean {
    if (this.#log.commit < this.#firstIndex) return false;
    if (this.#membership.voters.length === 1) return true;
    if (this.#settings.readMode !== 'lease' || this.#leaseRevoked) return false;
    return this.#now < this.#quorumValue(this.#now, leaseFromOf) + this.#settings.electionTicks - LEASE_MARGIN_TICKS;
  }

  /** Returns false if the leader has lost its quorum. */
  tick(count: number): boolean {
    const { electionTicks, checkQuorum } = this.#settings;
    this.#now += count;
    if (this.#now >= this.#transferEndsAt) this.transferTo = 0;
    if (checkQuorum && this.#now >= this.#quorumCheckAt) {
      if (this.#quorumValue(this.#now, heardAtOf) < this.#quorumCheckAt - electionTicks) return false;
      this.#quorumCheckAt = this.#now + electionTicks;
    }
    if (this.#now >= this.#heartbeatAt) this.#sendHeartbeats();
    return true;
  }

  propose(value: V, change: MembershipChange | undefined): ProposalResult {
    const log = this.#log;
    if (this.transferTo !== 0) return 'transferring';
    if (log.lastIndex - log.commit >= this.#settings.maxUncommitted) return 'overloaded';
    if (change === undefined) {
      log.push({ index: log.lastIndex + 1, term: this.#term, value });
      return 'accepted';
    }
    // The host checks a change against its state machine, which must therefore contain the previous one.
    if (log.applied < Math.max(this.#firstIndex, log.lastChangeIndex)) return 'changePending';
    const membership = changeMembership(log.membership, change);
    if (typeof membership === 'string') return membership;
    log.push({ index: log.lastIndex + 1, term: this.#term, value, membership });
    return 'accepted';
  }

  read(from: MemberId, token: number, session: number): void {
    const read = { from, token, session, round: this.#round + 1 };
    if (this.isUnrivalled) this.#answer(read);
    else this.#reads.push(read);
  }

  transfer(target: MemberId): boolean {
    if (!this.#membership.voters.includes(target)) return false;
    const follower = this.#follower(target);
    this.transferTo = follower === undefined ? 0 : target;
    this.#transferEndsAt = this.#now + this.#settings.electionTicks;
    if (follower !== undefined) this.#handOverIfCaughtUp(follower);
    return true;
  }

  step(message: Message<V, S>): void {
    const follower = this.#follower(message.from);
    if (follower === undefined) return;
    follower.heardAt = this.#now;
    if (message.type === 'appendReply') {
      follower.acknowledged(message.index);
      this.#handOverIfCaughtUp(follower);
      // The second reply for an entry finds it committed.
      if (follower.match > this.#log.commit) this.commit();
    } else if (message.type === 'appendReject') {
      follower.rejected(message.index, this.#log.lastPossibleMatch(message.hintIndex, message.hintTerm));
    } else if (message.type === 'heartbeatReply') {
      follower.round = Math.max(follower.round, message.round);
      follower.leaseFrom = Math.max(follower.leaseFrom, message.sentAt);
      if (message.lostEntries) {
        follower.match = 0;
        follower.probe(this.#log.lastIndex);
      } else this.#retryIfStalled(follower, message.sentAt);
      this.#confirmReads();
    }
  }

  /** Commits what a quorum has on disk. Entries of earlier terms are committed only together with one of this term. */
  commit(): void {
    const log = this.#log;
    const index = this.#quorumValue(log.durable, matchOf);
    if (index <= log.commit || index < this.#firstIndex) return;
    log.commitTo(index);
    if (log.membership !== this.#membership) {
      // A removed member gets this last message, so that it learns of its removal.
      for (const follower of this.#followers) this.#replicate(follower);
      this.#membership = log.membership;
      this.#trackMembers();
      if (!this.#membership.voters.includes(this.#settings.id)) return this.#nameSuccessor();
      this.commit();
    }
    this.#confirmReads();
  }

  /** Sends what has piled up since the last call, so that proposals and reads of one instant share their messages. */
  flush(): void {
    for (const follower of this.#followers) this.#replicate(follower);
    if (this.#reads.length > 0 && (this.#reads.at(-1) as PendingRead).round > this.#round) this.#sendHeartbeats();
  }

  unreachable(id: MemberId): void {
    const follower = this.#follower(id);
    if (follower === undefined || follower.state === 'probe') return;
    follower.probe(follower.match + 1);
    // Counts as an unanswered probe, so the next attempt waits for the reply to a heartbeat.
    follower.sent(follower.match, this.#now);
  }

  followers(): FollowerStatus[] {
    return this.#followers.map((follower) => {
      const { id, match, next, state, inflight } = follower;
      return { id, match, next, state, inflight: inflight.length, active: this.#isActive(follower) };
    });
  }

  #follower(id: MemberId): Progress | undefined {
    for (const follower of this.#followers) if (follower.id === id) return follower;
    return undefined;
  }

  #isActive(follower: Progress): boolean {
    return this.#now - follower.heardAt <= this.#settings.electionTicks;
  }

  #trackMembers(): void {
    const { voters, learners } = this.#membership;
    const others = [...voters, ...learners].filter((id) => id !== this.#settings.id);
    this.#followers = others.map((id) => this.#follower(id) ?? new Progress(id, this.#log.lastIndex));
    if (!voters.includes(this.transferTo)) this.transferTo = 0;
    // A new voter gets a whole election time-out for its first answer.
    this.#quorumCheckAt = this.#now + this.#settings.electionTicks;
  }

  /** The highest value that a quorum of the voters has reached. */
  #quorumValue(own: number, valueOf: (follower: Progress) => number): number {
    const { voters } = this.#membership;
    if (voters.length === 1) return own;
    const values = voters.map((id) => (id === this.#settings.id ? own : valueOf(this.#follower(id) as Progress)));
    const quorum = quorumOf(this.#membership);
    let best = -Infinity;
    for (const value of values) {
      let reached = 0;
      for (const other of values) if (other >= value) reached++;
      if (reached >= quorum && value > best) best = value;
    }
    return best;
  }

  #replicate(follower: Progress): void {
    const log = this.#log;
    const { id: from, maxInflight } = this.#settings;
    const term = this.#term;
    while (follower.canSend(maxInflight) && (follower.next <= log.lastIndex || follower.state === 'probe')) {
      const prevIndex = follower.next - 1;
      if (prevIndex < log.base.index) return this.#sendSnapshot(follower);
      const entries = this.#batchFrom(follower.next);
      const prevTerm = log.termAt(prevIndex);
      this.#outbox.send({
        type: 'append',
        from,
        to: follower.id,
        term,
        prevIndex,
        prevTerm,
        entries,
        commit: log.commit,
      });
      follower.sent(prevIndex + entries.length, this.#now);
      if (follower.state === 'replicate') follower.sentCommit = Math.min(log.commit, follower.next - 1);
    }
    const commit = Math.min(log.commit, follower.state === 'replicate' ? follower.next - 1 : follower.match);
    if (commit <= follower.sentCommit || commit < log.base.index) return;
    follower.sentCommit = commit;
    this.#outbox.send({ type: 'commit', from, to: follower.id, term, commit, commitTerm: log.termAt(commit) });
  }

  #batchFrom(first: number): readonly Entry<V>[] {
    const { sizeOf, maxMessageSize } = this.#settings;
    const log = this.#log;
    if (first >= log.lastIndex) return log.slice(first, log.lastIndex);
    let last = first - 1;
    for (let size = 0; last < log.lastIndex; last++) {
      const { value } = log.at(last + 1) as Entry<V>;
      size += value === undefined ? 0 : sizeOf(value);
      if (size > maxMessageSize && last >= first) break;
    }
    return log.slice(first, last);
  }

  /** A snapshot is expensive, so only a follower that answers gets one. */
  #sendSnapshot(follower: Progress): void {
    if (!this.#isActive(follower)) return;
    const { index, data } = this.#settings.snapshot();
    const snapshot = { ...this.#log.metaAt(index), data };
    this.#outbox.send({ type: 'snapshot', from: this.#settings.id, to: follower.id, term: this.#term, snapshot });
    follower.sentSnapshot(index, this.#now);
  }

  #sendHeartbeats(): void {
    const { id: from, heartbeatTicks } = this.#settings;
    const log = this.#log;
    const round = ++this.#round;
    this.#heartbeatAt = this.#now + heartbeatTicks;
    for (const { id: to, match } of this.#followers) {
      const commit = match < log.base.index ? 0 : Math.min(log.commit, match);
      this.#outbox.send({
        type: 'heartbeat',
        from,
        to,
        term: this.#term,
        commit,
        commitTerm: log.termAt(commit),
        round,
        sentAt: this.#now,
      });
    }
  }

  /** The follower answers a later heartbeat, but not the entries. So they or their reply may be lost. */
  #retryIfStalled(follower: Progress, heartbeatSentAt: number): void {
    const { state, inflight, sentAt } = follower;
    if (inflight.length === 0) return this.#handOverIfCaughtUp(follower);
    if (heartbeatSentAt - sentAt < (state === 'snapshot' ? this.#settings.electionTicks : 1)) return;
    // In the state `replicate` this probe has no entries, unless new ones wait. A follower that is only slow gets no
    // entry twice.
    follower.probe(follower.next);
  }

  #confirmReads(): void {
    if (this.#reads.length === 0 || this.#log.commit < this.#firstIndex) return;
    const round = this.#quorumValue(Infinity, roundOf);
    const waiting = this.#reads.findIndex((read) => read.round > round);
    for (const read of this.#reads.splice(0, waiting < 0 ? this.#reads.length : waiting)) this.#answer(read);
  }

  #answer({ from: to, token, session }: PendingRead): void {
    const from = this.#settings.id;
    if (to === from) this.#outbox.read(token, this.#log.commit);
    else this.#outbox.send({ type: 'readReply', from, to, term: this.#term, token, session, index: this.#log.commit });
  }

  #handOverIfCaughtUp(follower: Progress): void {
    if (follower.id === this.transferTo && follower.match === this.#log.lastIndex) this.#handOver(follower);
  }

  #handOver(follower: Progress): void {
    this.#leaseRevoked = true;
    this.#outbox.send({ type: 'timeoutNow', from: this.#settings.id, to: follower.id, term: this.#term });
  }

  /** A leader that has removed itself saves the cluster an election time-out. */
  #nameSuccessor(): void {
    const voters = this.#followers.filter(({ id }) => this.#membership.voters.includes(id));
    this.#handOver(voters.reduce((best, follower) => (follower.match > best.match ? follower : best)));
  }
}

const matchOf = (follower: Progress): number => follower.match;
const roundOf = (follower: Progress): number => follower.round;
const heardAtOf = (follower: Progress): number => follower.heardAt;
const leaseFromOf = (follower: Progress): number => follower.leaseFrom;
