// One member of a Raft cluster, without network, disk or clock. Models RawNode of etcd-io/raft with asynchronous
// writes. The host calls `step`, `tick`, `propose`, `read` or `advance`, and then `ready` until that returns undefined.
import { Leader } from './leader.ts';
import { RaftLog } from './log.ts';
import { quorumOf } from './membership.ts';
import { Outbox } from './outbox.ts';
import { type Settings, settingsOf } from './settings.ts';
import type {
  Entry,
  MemberId,
  Membership,
  MembershipChange,
  Message,
  MessageBody,
  ProposalResult,
  RaftOptions,
  RaftStatus,
  Ready,
  Role,
  SnapshotMeta,
  StoredState,
} from './types.ts';

type MessageOf<V, S, Type> = Message<V, S> & { readonly type: Type };

const SESSION_LIMIT = 2 ** 30;

export class RaftNode<V, S> {
  readonly #settings: Settings<V, S>;
  readonly #log: RaftLog<V>;
  readonly #outbox: Outbox<V, S>;
  #term: number;
  #vote: MemberId;
  #role: Role = 'follower';
  #leaderId: MemberId = 0;
  #leader: Leader<V, S> | undefined;
  #votes = new Map<MemberId, boolean>();
  /** Ticks since the start. */
  #now = 0;
  #timerFrom = 0;
  #timeoutTicks = 0;
  /** The member has promised its leader to elect no other one before this tick. Leases rely on that. */
  #loyalUntil = 0;
  /** Tells the replies to this member's reads from those to reads before its restart. */
  #session = 0;

  /** The only voter of a cluster is its leader at once. */
  constructor(options: RaftOptions<V, S>, stored: StoredState<V>) {
    this.#settings = settingsOf(options);
    this.#log = new RaftLog(stored);
    this.#outbox = new Outbox(this.#log);
    this.#term = stored.hardState.term;
    this.#vote = stored.hardState.vote;
    const leases = this.#settings.readMode === 'lease';
    // The member may have renewed a lease just before it crashed.
    if (leases) this.#loyalUntil = this.#settings.electionTicks;
    const alone = this.#isVoter() && this.membership.voters.length === 1;
    if (alone && !(leases && this.#log.lastChangeIndex > this.#log.commit)) this.#campaign('election');
    else this.#becomeFollower(this.#term, 0);
  }

  get term(): number {
    return this.#term;
  }

  get role(): Role {
    return this.#role;
  }

  /** 0 if the member knows no leader. */
  get leader(): MemberId {
    return this.#leaderId;
  }

  get commit(): number {
    return this.#log.commit;
  }

  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  get membership(): Membership {
    return this.#log.membership;
  }

  /**
   * True if the state machine may answer a linearizable read now, without `read`: on the only voter, or under a lease.
   */
  get canReadNow(): boolean {
    return this.#leader !== undefined && this.#log.applied === this.#log.commit && this.#leader.isUnrivalled;
  }

  /**
   * A host may sleep this long, if it passes the elapsed ticks to `tick` before any other call. Infinity if nothing is
   * due.
   */
  get ticksUntilDue(): number {
    if (this.#leader !== undefined) return this.#leader.ticksUntilDue;
    if (!this.#isVoter() && this.#leaderId === 0) return Infinity;
    return Math.max(1, this.#timerFrom + this.#timeoutTicks - this.#now);
  }

  tick(count = 1): void {
    this.#now += count;
    if (this.#leader !== undefined) {
      if (!this.#leader.tick(count)) this.#becomeFollower(this.#term, 0);
    } else if (this.#now >= this.#timerFrom + this.#timeoutTicks) {
      if (this.#isVoter()) this.#campaign(this.#settings.preVote ? 'preVote' : 'election');
      else this.#leaderId = 0;
    }
  }

  /** Starts an election without waiting for the time-out. */
  campaign(): void {
    if (this.#isVoter() && !this.#isLoyal() && this.#leader === undefined)
      this.#campaign(this.#settings.preVote ? 'preVote' : 'election');
  }

  /**
   * Proposes an entry, which may also change the members. A follower forwards it, and does not learn if the leader
   * rejects it.
   */
  propose(value: V, change?: MembershipChange): ProposalResult {
    if (this.#leader !== undefined) return this.#leader.propose(value, change);
    if (this.#leaderId === 0) return 'noLeader';
    this.#outbox.send({
      type: 'propose',
      from: this.#settings.id,
      to: this.#leaderId,
      term: this.#term,
      value,
      change,
    });
    return 'accepted';
  }

  /**
   * Starts a linearizable read; `Ready.reads` returns the token. False without a leader. A change of the leader can
   * lose the read.
   */
  read(token: number): boolean {
    if (this.#leader !== undefined) {
      this.#leader.read(this.#settings.id, token, 0);
      return true;
    }
    this.#session ||= 1 + this.#settings.random(SESSION_LIMIT);
    return this.#forward({ type: 'read', token, session: this.#session });
  }

  /** False without a leader, or if the target is no voter. The leader gives up after an election time-out. */
  transferLeadership(target: MemberId): boolean {
    if (this.#leader !== undefined) return this.#leader.transfer(target);
    return this.membership.voters.includes(target) && this.#forward({ type: 'transfer', target });
  }

  /**
   * Optional: tells a leader that a message could not be delivered, so that it stops streaming entries to that member.
   */
  reportUnreachable(id: MemberId): void {
    this.#leader?.unreachable(id);
  }

  step(message: Message<V, S>): void {
    if (!this.#checkTerm(message)) return;
    switch (message.type) {
      case 'preVote':
      case 'vote':
        return this.#answerCandidate(message);
      case 'preVoteReply':
      case 'voteReply':
        return this.#countVote(message);
      case 'append':
      case 'commit':
      case 'heartbeat':
      case 'snapshot':
        return this.#follow(message);
      case 'appendReply':
      case 'appendReject':
      case 'heartbeatReply':
        this.#leader?.step(message);
        return this.#resignIfRemoved();
      case 'timeoutNow':
        if (this.#isVoter()) this.#campaign('transfer');
        return;
      case 'transfer':
        return void this.#leader?.transfer(message.target);
      case 'propose':
        return void this.#leader?.propose(message.value, message.change);
      case 'read':
        return this.#leader?.read(message.from, message.token, message.session);
      case 'readReply':
        if (message.session === this.#session) this.#outbox.read(message.token, message.index);
        return;
      case 'staleTerm':
        return;
    }
  }

  /** Takes the pending work. The host must finish it before it calls `ready` again. */
  ready(): Ready<V, S> | undefined {
    this.#leader?.flush();
    return this.#outbox.take(this.#term, this.#vote);
  }

  /** Reports that the last `Ready.write` is on disk. */
  advance(): void {
    this.#outbox.advance();
    this.#leader?.commit();
    this.#resignIfRemoved();
  }

  /** What a snapshot of the state machine at this applied index must be stored with. */
  snapshotMeta(index: number): SnapshotMeta {
    return this.#log.metaAt(index);
  }

  /** Forgets the entries up to this applied index. A follower that needs them gets a snapshot. */
  compact(index: number): void {
    if (index > this.#log.base.index) this.#log.compact(index);
  }

  entryAt(index: number): Entry<V> | undefined {
    return this.#log.at(index);
  }

  status(): RaftStatus {
    const { base, lastIndex, commit, applied, membership } = this.#log;
    return {
      id: this.#settings.id,
      role: this.#role,
      term: this.#term,
      vote: this.#vote,
      leader: this.#leaderId,
      firstIndex: base.index + 1,
      lastIndex,
      commit,
      applied,
      membership,
      transferTo: this.#leader?.transferTo ?? 0,
      followers: this.#leader?.followers() ?? [],
    };
  }

  #isVoter(): boolean {
    return this.#log.membership.voters.includes(this.#settings.id);
  }

  #isLoyal(): boolean {
    return this.#settings.checkQuorum && (this.#leader !== undefined || this.#now < this.#loyalUntil);
  }

  #send(to: MemberId, body: MessageBody<V, S>, term = this.#term): void {
    this.#outbox.send({ from: this.#settings.id, to, term, ...body });
  }

  #forward(body: MessageBody<V, S>): boolean {
    if (this.#leaderId !== 0) this.#send(this.#leaderId, body);
    return this.#leaderId !== 0;
  }

  /** Adopts a higher term. Returns false if the message must be dropped. */
  #checkTerm(message: Message<V, S>): boolean {
    const { type, term, from } = message;
    if (term === this.#term) return true;
    if (term < this.#term) {
      if (type === 'append' || type === 'heartbeat') this.#send(from, { type: 'staleTerm' });
      // The refusal tells a candidate the current term, and a commit index is true in any term.
      return (
        type === 'preVote' || type === 'vote' || type === 'preVoteReply' || type === 'voteReply' || type === 'propose'
      );
    }
    if ((type === 'vote' || type === 'preVote') && !message.forced && this.#isLoyal()) return false;
    // A pre-vote and its grant carry a term that has not begun.
    if (type !== 'preVote' && !(type === 'preVoteReply' && message.granted)) this.#becomeFollower(term, 0);
    return true;
  }

  #setVote(term: number, vote: MemberId): void {
    if (term === this.#term && vote === this.#vote) return;
    this.#term = term;
    this.#vote = vote;
    this.#outbox.voteChanged();
  }

  #become(role: Role, leader: MemberId): void {
    const { electionTicks, random } = this.#settings;
    this.#role = role;
    this.#leaderId = leader;
    this.#leader = role === 'leader' ? new Leader(this.#settings, this.#log, this.#outbox, this.#term) : undefined;
    this.#timerFrom = this.#now;
    if (role !== 'leader') this.#timeoutTicks = electionTicks + random(electionTicks);
  }

  #becomeFollower(term: number, leader: MemberId): void {
    if (term > this.#term) this.#setVote(term, 0);
    this.#become('follower', leader);
  }

  #resignIfRemoved(): void {
    if (this.#leader !== undefined && !this.#isVoter()) this.#becomeFollower(this.#term, 0);
  }

  #campaign(kind: 'preVote' | 'election' | 'transfer'): void {
    const { id } = this.#settings;
    const { lastIndex, lastTerm, membership } = this.#log;
    const term = this.#term + 1;
    const alone = membership.voters.length === 1;
    if (alone || kind !== 'preVote') this.#setVote(term, id);
    if (alone) return this.#become('leader', id);
    this.#become(kind === 'preVote' ? 'preCandidate' : 'candidate', 0);
    this.#votes = new Map([[id, true]]);
    const request = {
      type: kind === 'preVote' ? 'preVote' : 'vote',
      lastIndex,
      lastTerm,
      forced: kind === 'transfer',
    } as const;
    for (const voter of membership.voters) if (voter !== id) this.#send(voter, request, term);
  }

  /** A learner votes too: the candidate may know of a promotion that has not reached the learner. */
  #answerCandidate({ type, from, term, lastIndex, lastTerm }: MessageOf<V, S, 'preVote' | 'vote'>): void {
    const log = this.#log;
    const free =
      term > this.#term || (term === this.#term && (this.#vote === from || (this.#vote === 0 && this.#leaderId === 0)));
    const granted = free && (lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.lastIndex));
    if (granted && type === 'vote') {
      this.#setVote(term, from);
      this.#becomeFollower(term, this.#leaderId);
    }
    const reply = { type: `${type}Reply`, granted, commit: log.commit, commitTerm: log.termAt(log.commit) } as const;
    this.#send(from, reply, granted ? term : this.#term);
  }

  #countVote({ type, from, term, granted, commit, commitTerm }: MessageOf<V, S, 'preVoteReply' | 'voteReply'>): void {
    if (this.#leader !== undefined) return;
    const { membership } = this.#log;
    // Without this, a candidate could wait for ever for the vote of a leader that has removed itself.
    this.#commitIfMatching(commit, commitTerm);
    if (this.#log.membership !== membership) return this.#becomeFollower(this.#term, this.#leaderId);
    if (this.#role !== (type === 'voteReply' ? 'candidate' : 'preCandidate')) return;
    if (term !== (type === 'preVoteReply' && granted ? this.#term + 1 : this.#term)) return;
    this.#votes.set(from, granted);
    const count = (answer: boolean): number =>
      membership.voters.filter((voter) => this.#votes.get(voter) === answer).length;
    const quorum = quorumOf(membership);
    if (count(false) > membership.voters.length - quorum) this.#becomeFollower(this.#term, 0);
    else if (count(true) < quorum) return;
    else if (type === 'preVoteReply') this.#campaign('election');
    else this.#become('leader', this.#settings.id);
  }

  /** Returns false if the log lacks that entry. */
  #commitIfMatching(index: number, term: number): boolean {
    if (index <= this.#log.commit) return true;
    const matches = this.#log.termAt(index) === term;
    if (matches) this.#log.commitTo(index);
    return matches;
  }

  #follow(message: MessageOf<V, S, 'append' | 'commit' | 'heartbeat' | 'snapshot'>): void {
    const { from: to, term } = message;
    const from = this.#settings.id;
    if (this.#leaderId !== to) this.#becomeFollower(term, to);
    this.#timerFrom = this.#now;
    this.#loyalUntil = this.#now + this.#settings.electionTicks;
    if (message.type === 'append') return this.#append(message);
    if (message.type === 'snapshot') {
      const { snapshot } = message;
      if (!this.#commitIfMatching(snapshot.index, snapshot.term)) this.#outbox.install(snapshot);
      return this.#outbox.send({ type: 'appendReply', from, to, term, index: this.#log.commit });
    }
    // A heartbeat names only entries that this member has acknowledged. They can be missing only if its disk was
    // damaged.
    const lostEntries = !this.#commitIfMatching(message.commit, message.commitTerm);
    if (message.type === 'commit') return;
    this.#outbox.send({
      type: 'heartbeatReply',
      from,
      to,
      term,
      round: message.round,
      sentAt: message.sentAt,
      lostEntries,
    });
  }

  #append({ from: to, term, prevIndex, prevTerm, entries, commit }: MessageOf<V, S, 'append'>): void {
    const log = this.#log;
    if (prevIndex >= log.commit && log.termAt(prevIndex) !== prevTerm) {
      const hintIndex = log.lastPossibleMatch(prevIndex, prevTerm);
      return this.#send(to, { type: 'appendReject', index: prevIndex, hintIndex, hintTerm: log.termAt(hintIndex) });
    }
    log.merge(entries);
    const last = prevIndex + entries.length;
    log.commitTo(Math.min(commit, last));
    this.#outbox.send({ type: 'appendReply', from: this.#settings.id, to, term, index: Math.max(last, log.commit) });
  }
}
