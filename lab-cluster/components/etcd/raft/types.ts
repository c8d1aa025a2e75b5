// The data that the Raft core exchanges with its host. `V` is the value of an entry, `S` the data of a snapshot. The
// core reads neither.

/** A positive integer. 0 means "no member". The ID of a removed member must never be used again. */
export type MemberId = number;

export interface Membership {
  readonly voters: readonly MemberId[];
  /** Learners receive the log, but do not count for a quorum. */
  readonly learners: readonly MemberId[];
}

export interface MembershipChange {
  readonly type: 'addVoter' | 'addLearner' | 'promote' | 'remove';
  readonly id: MemberId;
}

export interface Entry<V> {
  readonly index: number;
  readonly term: number;
  /** Undefined in the empty entry that starts a leader's term. */
  readonly value: V | undefined;
  /** The members after this entry, if it changes them. The change takes effect when the entry is committed. */
  readonly membership?: Membership;
}

/** Must be on disk before a member answers. Only `commit` may be stale. */
export interface HardState {
  readonly term: number;
  readonly vote: MemberId;
  readonly commit: number;
}

/** The last entry that a snapshot covers, and the members at that entry. */
export interface SnapshotMeta {
  readonly index: number;
  readonly term: number;
  readonly membership: Membership;
}

export interface Snapshot<S> extends SnapshotMeta {
  readonly data: S;
}

/** What a member reads from its disk when it starts. */
export interface StoredState<V> {
  readonly hardState: HardState;
  /** Where the log starts. */
  readonly base: SnapshotMeta;
  /** The entries after `base`, without gaps. */
  readonly entries: readonly Entry<V>[];
  /** The last entry that the state machine already contains. The default is `base.index`. */
  readonly applied?: number;
}

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

export type MessageBody<V, S> =
  /** `forced` marks an election that the leader asked for. Voters then vote although they have a leader. */
  | {
      readonly type: 'preVote' | 'vote';
      readonly lastIndex: number;
      readonly lastTerm: number;
      readonly forced: boolean;
    }
  | {
      readonly type: 'preVoteReply' | 'voteReply';
      readonly granted: boolean;
      readonly commit: number;
      readonly commitTerm: number;
    }
  | {
      readonly type: 'append';
      readonly prevIndex: number;
      readonly prevTerm: number;
      readonly entries: readonly Entry<V>[];
      readonly commit: number;
    }
  | { readonly type: 'appendReply'; readonly index: number }
  /** The follower lacks the entry at `index`. Its log may match up to `hintIndex`. */
  | { readonly type: 'appendReject'; readonly index: number; readonly hintIndex: number; readonly hintTerm: number }
  /** Announces a new commit index. It needs no reply. */
  | { readonly type: 'commit'; readonly commit: number; readonly commitTerm: number }
  /** The reply repeats `round`, which confirms reads, and `sentAt`, the leader's tick, which extends its lease. */
  | {
      readonly type: 'heartbeat';
      readonly commit: number;
      readonly commitTerm: number;
      readonly round: number;
      readonly sentAt: number;
    }
  | { readonly type: 'heartbeatReply'; readonly round: number; readonly sentAt: number; readonly lostEntries: boolean }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot<S> }
  /** Tells a deposed leader the current term. */
  | { readonly type: 'staleTerm' }
  | { readonly type: 'timeoutNow' }
  | { readonly type: 'transfer'; readonly target: MemberId }
  | { readonly type: 'propose'; readonly value: V; readonly change: MembershipChange | undefined }
  | { readonly type: 'read'; readonly token: number; readonly session: number }
  | { readonly type: 'readReply'; readonly token: number; readonly session: number; readonly index: number };

/**
 * Messages may be lost, delayed, reordered or duplicated. Only a duplicate of `propose` has an effect: a second entry.
 */
export type Message<V, S> = { readonly from: MemberId; readonly to: MemberId; readonly term: number } & MessageBody<
  V,
  S
>;

/** One write to disk. A crash may keep any prefix of it, in the order: hard state, snapshot, entries. */
export interface Write<V, S> {
  readonly hardState: HardState;
  /** Replaces the whole stored log. */
  readonly snapshot: Snapshot<S> | undefined;
  /** They replace all stored entries from the index of the first one. */
  readonly entries: readonly Entry<V>[];
}

/** Work for the host, to be done in the order of the fields. */
export interface Ready<V, S> {
  /** The host calls `advance` when this is on disk. Until then it gets no other write, but it does get other work. */
  readonly write: Write<V, S> | undefined;
  /** To be sent at once. The core holds back each message that must wait for the disk. */
  readonly messages: readonly Message<V, S>[];
  /** Replaces the state machine. It is already on disk. */
  readonly restore: Snapshot<S> | undefined;
  /** To be applied. They are committed, and on this member's disk. */
  readonly committed: readonly Entry<V>[];
  /** Tokens of reads that the state machine may now answer. */
  readonly reads: readonly number[];
}

export interface RaftOptions<V, S> {
  readonly id: MemberId;
  /** Returns a random integer from 0 to `limit` - 1. */
  readonly random: (limit: number) => number;
  /** Returns the state machine for a follower that needs compacted entries. `index` is the last entry in it. */
  readonly snapshot: () => { readonly index: number; readonly data: S };
  /** A follower campaigns after 1 to 2 times this many ticks without a leader. Default: 10. */
  readonly electionTicks?: number;
  /** Default: 1. */
  readonly heartbeatTicks?: number;
  /** Default: true. */
  readonly preVote?: boolean;
  /** A leader steps down when no quorum answers, and followers with a leader ignore candidates. Default: true. */
  readonly checkQuorum?: boolean;
  /**
   * `index` (default) asks a quorum for each read. `lease` saves that, but is correct only if all members tick at the
   * same rate.
   */
  readonly readMode?: 'index' | 'lease';
  /** The size of a value, in the unit of `maxMessageSize`. Default: 1. */
  readonly sizeOf?: (value: V) => number;
  /** Limits the entries of one message. A larger entry is sent alone. Default: 1024. */
  readonly maxMessageSize?: number;
  /** Unanswered appends for each follower. Default: 512. */
  readonly maxInflight?: number;
  /** A leader rejects proposals while this many entries are uncommitted. Default: no limit. */
  readonly maxUncommitted?: number;
}

/** `accepted` promises nothing: a proposal can still be lost, and the host must time it out. */
export type ProposalResult = 'accepted' | 'noLeader' | 'transferring' | 'overloaded' | 'changePending' | ChangeError;

export type ChangeError = 'memberExists' | 'memberNotFound' | 'notLearner' | 'lastVoter';

/**
 * `probe`: one append at a time, until the logs match. `replicate`: a stream of appends. `snapshot`: waits for a
 * snapshot's reply.
 */
export type FlowState = 'probe' | 'replicate' | 'snapshot';

export interface FollowerStatus {
  readonly id: MemberId;
  readonly match: number;
  readonly next: number;
  readonly state: FlowState;
  readonly inflight: number;
  /** It has answered within the election time-out. */
  readonly active: boolean;
}

export interface RaftStatus extends HardState {
  readonly id: MemberId;
  readonly role: Role;
  readonly leader: MemberId;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly applied: number;
  readonly membership: Membership;
  readonly transferTo: MemberId;
  /** Empty except on a leader. */
  readonly followers: readonly FollowerStatus[];
}
