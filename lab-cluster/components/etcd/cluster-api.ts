// The requests and replies about etcd's members, and the errors of a cluster that cannot reach an agreement.

/** A member, as all members have agreed on it. */
export interface MemberInfo {
  /** A 64-bit number in hexadecimal, as etcdctl prints it. */
  readonly id: string;
  /** Empty until the member has started for the first time. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface MemberListRequest {
  readonly op: 'memberList';
  /** Answers from the member's own list, also without a quorum. */
  readonly serializable?: boolean;
}

export interface MemberAddRequest {
  readonly op: 'memberAdd';
  /** The host is the name of the new member's process, or the address of its machine: `https://etcd-3:2380`. */
  readonly peerUrls: readonly string[];
  readonly isLearner?: boolean;
}

/** Only the leader accepts `moveLeader`. */
export interface MemberRequest {
  readonly op: 'memberRemove' | 'memberPromote' | 'moveLeader';
  readonly id: string;
}

/** A member answers from its own state, also without a quorum. */
export interface StatusRequest {
  readonly op: 'status';
}

export type ClusterRequest = MemberListRequest | MemberAddRequest | MemberRequest | StatusRequest;

/** The reply to all requests of this file except `status`. */
export interface MembersResult {
  readonly members: readonly MemberInfo[];
  /** Only for `memberAdd`. */
  readonly added?: MemberInfo;
}

/** Who answered. etcd puts this into the header of every reply. */
export interface MemberIdentity {
  readonly clusterId: string;
  readonly memberId: string;
  readonly term: number;
}

/** What replication adds to the reply to `status`. */
export interface RaftStatus extends MemberIdentity {
  /** The ID of the leader; `0` when this member knows of none. */
  readonly leader: string;
  /** The newest committed entry that this member knows. */
  readonly index: number;
  readonly appliedIndex: number;
  readonly isLearner: boolean;
}

/** The messages of api/v3rpc/rpctypes. After `timeout` and its variants, a write may or may not have happened. */
const MESSAGES = {
  noLeader: 'etcdserver: no leader',
  notLeader: 'etcdserver: not leader',
  leaderChanged: 'etcdserver: leader changed',
  timeout: 'etcdserver: request timed out',
  timeoutLeaderFailed: 'etcdserver: request timed out, possibly due to previous leader failure',
  timeoutConnectionLost: 'etcdserver: request timed out, possibly due to connection lost',
  timeoutLeaderTransfer: 'etcdserver: request timed out, leader transfer took too long',
  proposalDropped: 'raft proposal dropped',
  stopped: 'etcdserver: server stopped',
  unhealthy: 'etcdserver: unhealthy cluster',
  learner: 'etcdserver: rpc not supported for learner',
  memberNotFound: 'etcdserver: member not found',
  peerUrlExists: 'etcdserver: Peer URLs already exists',
  badPeerUrls: 'etcdserver: given member URLs are invalid',
  notEnoughStarted: 'etcdserver: re-configuration failed due to not enough started members',
  notLearner: 'etcdserver: can only promote a learner member',
  learnerNotReady: 'etcdserver: can only promote a learner member which is in sync with leader',
  tooManyLearners: 'etcdserver: too many learner members in cluster',
  badTransferee: 'etcdserver: bad leader transferee',
} as const;

export interface ClusterError {
  readonly reason: keyof typeof MESSAGES;
  readonly message: string;
}

export interface ClusterFailure {
  readonly ok: false;
  readonly error: ClusterError;
}

export function clusterFailure(reason: ClusterError['reason']): ClusterFailure {
  return { ok: false, error: { reason, message: MESSAGES[reason] } };
}
