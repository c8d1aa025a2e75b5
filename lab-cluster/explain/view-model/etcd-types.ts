// What views show of etcd: rows for the picture, and details for the explanation. Plain data.

export interface EtcdMemberRow {
  readonly name: string;
  /** Its machine. Empty for a member that was added but has none. */
  readonly host: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner' | 'down';
  readonly term: number;
  /** Revision applied by this member. */
  readonly index: number;
  /** For each of the newest log entries, oldest first: whether this member has it. */
  readonly log: readonly boolean[];
  /** Why a running member takes no part. Only the live picture has it. */
  readonly absence?: 'paused' | 'cut off';
}

/**
 * The state of all members together. In a picture of the past, every running voter counts as available, and there are
 * no alarms.
 */
export interface EtcdStatus {
  readonly voters: number;
  /** The majority of the voters. */
  readonly quorum: number;
  /** The largest group of running voters that reach each other. */
  readonly available: number;
  /** NOSPACE or CORRUPT. */
  readonly alarms: readonly string[];
}

export interface MemberDetails {
  readonly name: string;
  readonly id: string;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly sizeBytes: number;
  /** In etcd's JSON format, oldest first. */
  readonly logLines: readonly string[];
}

export interface EntryDetails {
  readonly index: number;
  readonly term: number;
  /** Such as `put`. `elect` is the empty entry of a new leader. */
  readonly verb: string;
  /** The first key that it writes, a lease or a member. */
  readonly object: string;
  readonly isCommitted: boolean;
  /** The members that have it on disk. */
  readonly holders: readonly string[];
}

/** Only the present has these. */
export interface EtcdDetails {
  readonly members: readonly MemberDetails[];
  /** The end of the leader's log, or of the newest log. Oldest first. */
  readonly entries: readonly EntryDetails[];
  /** A sentence for each member that does not work as it should. */
  readonly troubles: readonly string[];
}
