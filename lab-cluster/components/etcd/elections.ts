// Tells observers about elections, in spans and log lines. It decides nothing: it watches the Raft core of one member.
import { quorumOf } from './raft/membership.ts';
import type { MemberId, Role } from './raft/types.ts';
import type { Context, Sim, Timer } from '../../base/sim/sim.ts';
import type { EtcdData, MemberNode } from './data.ts';
import type { PeerMessage } from './log.ts';
import { memberOf, nameOf } from './roster.ts';
import type { ServerLog } from './server-log.ts';
import type { Decision } from '../../base/sim/decision.ts';
import { electionStarted, electionWon, preVoteAsked, steppedDown, voteGranted } from './decisions.ts';

/** Enough for an election, also with a split vote. After that, a cluster without a quorum is idle. */
const ELECTION_US = 4_000_000;
/** Enough for the next heartbeats, which bring a member up to date. */
const CATCH_UP_US = 250_000;

/** With disks slower than the election timeout, each election causes the next one. */
const MAX_FOREGROUND_ELECTIONS = 3;

const ROLE_NAMES: Readonly<Record<Role, string>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
};

export class Elections {
  readonly #sim: Sim;
  readonly #data: EtcdData;
  readonly #node: MemberNode;
  readonly #log: ServerLog;
  #role: Role | undefined;
  #term = 0;
  #leader: MemberId = 0;
  #lastLeader: MemberId = 0;
  /** Later attempts of a member without a quorum get no span. */
  #hasCampaigned = false;
  /** The elections that this member has started since it last had a leader. */
  #elections = 0;
  /** The step after which an election is expected. While it is set, its timer keeps the cluster from being idle. */
  #cause: Context | undefined;
  #timer: Timer | undefined;
  #lastStep: Context;
  /** A fault explains one election. Members with slow disks may hold many more, which are background work. */
  #explainedBy = 0;

  constructor(sim: Sim, data: EtcdData, node: MemberNode, log: ServerLog) {
    this.#sim = sim;
    this.#data = data;
    this.#node = node;
    this.#log = log;
    this.#lastStep = sim.startedBy;
    if (node.role !== 'leader') this.expect(sim.startedBy);
  }

  get hasChanged(): boolean {
    const node = this.#node;
    return node.role !== this.#role || node.term !== this.#term || node.leader !== this.#leader;
  }

  expect(cause: Context, forUs = ELECTION_US): void {
    this.#timer?.cancel();
    this.#cause = cause;
    this.#timer = this.#sim.clock.after(forUs, cause.background, () => (this.#cause = undefined));
  }

  /** Reports what has changed. Returns the cause of the messages that follow. */
  report(event: Context): Context {
    const { role, term, leader, membership } = this.#node;
    const before = { role: this.#role, term: this.#term, leader: this.#leader };
    this.#role = role;
    this.#term = term;
    this.#leader = leader;
    this.#writeLog(before);
    const ctx = before.role === undefined || membership.voters.length === 1 ? event : this.#trace(before, event);
    if (leader === 0) return ctx;
    this.#lastLeader = leader;
    this.#hasCampaigned = false;
    this.#elections = 0;
    if (this.#cause !== undefined) this.expect(this.#cause, CATCH_UP_US);
    return ctx;
  }

  /** Returns the cause of a message that answers a candidate. */
  answered(message: PeerMessage & { readonly granted: boolean }, event: Context): Context {
    const { type, granted, to, term } = message;
    if (type !== 'voteReply' || !granted) return event.background ? (this.#cause ?? event) : event;
    const candidate = this.#name(to);
    return this.#step('vote', this.#causeOf(event), voteGranted({ candidate, term }));
  }

  #trace(before: { readonly role: Role | undefined; readonly term: number }, event: Context): Context {
    const { role, term, membership } = this.#node;
    const majority = { quorum: quorumOf(membership), voters: membership.voters.length };
    const isNew = role !== before.role || term !== before.term;
    if (role === 'preCandidate' && isNew && !this.#hasCampaigned) {
      this.#hasCampaigned = true;
      const leader =
        this.#lastLeader === 0 || this.#lastLeader === this.#data.raftId ? undefined : this.#name(this.#lastLeader);
      const span = this.#step('campaign', this.#causeOf(event), preVoteAsked({ ...majority, leader }));
      this.expect(span);
      return span;
    }
    if (role === 'candidate' && isNew) {
      const isAsked = before.role === 'follower';
      const { span, background } = this.#causeOf(event);
      const cause = { span, background: ++this.#elections > MAX_FOREGROUND_ELECTIONS || background };
      return this.#step('run for leader', cause, electionStarted({ ...majority, term, isAsked }));
    }
    if (role === 'leader' && isNew) {
      return this.#step('lead', this.#causeOf(event), electionWon({ ...majority, term }));
    }
    if (before.role !== 'leader' || role === 'leader' || term !== before.term) return event;
    if (!membership.voters.includes(this.#data.raftId)) return event;
    this.#hasCampaigned = true;
    return this.#step('step down', this.#causeOf(event), steppedDown(majority));
  }

  /** Missing heartbeats also have a cause: the newest step that ended or cut off a member. */
  #causeOf(event: Context): Context {
    if (!event.background) return event;
    if (this.#cause !== undefined) return this.#cause;
    const { trace } = this.#sim;
    const known = this.#data.roster.members.flatMap(
      (member) => trace.endOf(nameOf(member)) ?? trace.cutOf(nameOf(member)) ?? [],
    );
    const newest = known.filter(({ background }) => !background).sort((one, other) => other.span - one.span)[0];
    if (newest === undefined || newest.span <= this.#explainedBy)
      return { span: event.span || this.#lastStep.span, background: true };
    this.#explainedBy = newest.span;
    return newest;
  }

  #step(verb: string, cause: Context, decision: Decision): Context {
    const { trace, name } = this.#sim;
    this.#lastStep = trace.start('sync', cause, { verb, object: name });
    trace.end(this.#lastStep, decision);
    if (this.#cause !== undefined) this.#cause = this.#lastStep;
    return this.#lastStep;
  }

  #writeLog(before: { readonly role: Role | undefined; readonly term: number; readonly leader: MemberId }): void {
    const { role, term, leader, membership } = this.#node;
    const { raftId } = this.#data;
    const log = this.#log;
    const id = this.#id(raftId);
    if (before.role === 'leader' && role !== 'leader' && term === before.term && membership.voters.includes(raftId))
      log.raft(`${id} stepped down to follower since quorum is not active`, 'warn');
    if (role !== before.role || term !== before.term) log.raft(`${id} became ${ROLE_NAMES[role]} at term ${term}`);
    this.noteRole();
    if (leader === before.leader) return;
    if (leader === 0) log.raft(`raft.node: ${id} lost leader ${this.#id(before.leader)} at term ${term}`);
    else if (before.leader === 0) log.raft(`raft.node: ${id} elected leader ${this.#id(leader)} at term ${term}`);
    else
      log.raft(
        `raft.node: ${id} changed leader from ${this.#id(before.leader)} to ${this.#id(leader)} at term ${term}`,
      );
  }

  noteRole(): void {
    const { role, term } = this.#node;
    const isLearner = memberOf(this.#data.roster, this.#data.raftId)?.isLearner === true;
    this.#log.noteRole(
      role === 'preCandidate' ? 'candidate' : role === 'follower' && isLearner ? 'learner' : role,
      term,
    );
  }

  #id(raftId: MemberId): string {
    return memberOf(this.#data.roster, raftId)?.id ?? '0';
  }

  #name(raftId: MemberId): string | undefined {
    const member = memberOf(this.#data.roster, raftId);
    return member && nameOf(member);
  }
}
