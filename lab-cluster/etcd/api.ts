// The requests and replies of an etcd member. Keys are strings; etcd neither reads nor changes the values.
import type { Context } from '../sim/sim.ts';
import type { ClusterError, ClusterRequest, RaftStatus, StatusRequest } from './cluster-api.ts';

/** One version of one key. The version that records a deletion has no value and version number 0. Shared and immutable. */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  /** Revision at which the key was created. A deleted key that is written again counts as new. */
  readonly createRevision: number;
  readonly modRevision: number;
  /** 1 at creation, one more with every change, 0 for a deletion. */
  readonly version: number;
  /** Lease that removes the key when it ends; 0 for none. */
  readonly lease: number;
  /** The trace span of the commit that wrote this version. Readers use it as the cause of what they do. */
  readonly commit: Context;
}

export interface RangeRequest {
  readonly op: 'range';
  readonly key: string;
  /** End of the range, exclusive. Without it, the request reads the single key. See `prefixEnd`. */
  readonly end?: string;
  /** Read at this revision instead of the newest. */
  readonly revision?: number;
  readonly limit?: number;
  /** Reads this member's state without asking the leader. It may be stale, but needs no quorum. */
  readonly serializable?: boolean;
}

export interface Compare {
  readonly key: string;
  readonly target: 'modRevision' | 'createRevision' | 'version';
  readonly result: '=' | '!=' | '<' | '>';
  /** An absent key has 0 for each target. */
  readonly value: number;
}

export type TxnOp =
  | { readonly type: 'put'; readonly key: string; readonly value: unknown; readonly lease?: number }
  | { readonly type: 'delete'; readonly key: string; readonly end?: string }
  | { readonly type: 'range'; readonly key: string; readonly end?: string };

/** If all comparisons are true, `success` runs, otherwise `failure`. All operations of a branch share one revision. */
export interface TxnRequest {
  readonly op: 'txn';
  readonly compare: readonly Compare[];
  readonly success: readonly TxnOp[];
  readonly failure?: readonly TxnOp[];
}

export interface LeaseGrantRequest {
  readonly op: 'leaseGrant';
  readonly ttlSeconds: number;
}

export interface LeaseRequest {
  readonly op: 'leaseKeepAlive' | 'leaseRevoke';
  readonly id: number;
}

export interface CompactRequest {
  readonly op: 'compact';
  readonly revision: number;
}

/** Opens a stream: one reply, then a WatchFrame for every group of events. */
export interface WatchRequest {
  readonly op: 'watch';
  readonly key: string;
  readonly end?: string;
  /** The first revision whose events are sent. 0 or absent: only future events. */
  readonly startRevision?: number;
  /** A member without a leader rejects or ends the watch, because it would miss changes. */
  readonly requireLeader?: boolean;
}

export type StoreRequest = RangeRequest | TxnRequest | LeaseGrantRequest | LeaseRequest | CompactRequest | StatusRequest | WatchRequest;

/** With `requireLeader`, a member without a leader rejects any request at once, instead of waiting for an election. */
export type EtcdRequest = (StoreRequest | ClusterRequest) & { readonly requireLeader?: boolean };

/** Why etcd rejected a request; the messages are etcd's own. */
export type EtcdError =
  | ClusterError
  | { readonly reason: 'compacted'; readonly message: string; readonly compactRevision: number }
  | { readonly reason: 'future' | 'leaseNotFound' | 'duplicateKey' | 'unknown'; readonly message: string };

export type EtcdReply<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: EtcdError };

export interface RangeResult {
  /** The store's newest revision at the time of the reply. */
  readonly revision: number;
  readonly items: readonly KeyValue[];
  /** Number of keys in the whole range, regardless of `limit`. */
  readonly count: number;
}

export interface TxnResult {
  readonly succeeded: boolean;
  readonly revision: number;
  /** The versions that the branch's puts and deletes wrote, in order. */
  readonly written: readonly KeyValue[];
  /** The results of the branch's range operations, joined in order. */
  readonly found: readonly KeyValue[];
}

export interface LeaseResult {
  readonly id: number;
  readonly ttlSeconds: number;
}

export interface StatusResult extends RaftStatus {
  readonly revision: number;
  readonly compactRevision: number;
}

export interface WatchResult {
  readonly revision: number;
}

export interface WatchFrame {
  readonly revision: number;
  readonly events: readonly KeyValue[];
}

/** True when this version records the deletion of its key. */
export function isDeletion(version: KeyValue): boolean {
  return version.version === 0;
}

/** The exclusive end of the range of all keys that begin with `prefix`. */
export function prefixEnd(prefix: string): string {
  const last = prefix.length - 1;
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}

export const COMPACTED = 'etcdserver: mvcc: required revision has been compacted';
export const FUTURE_REVISION = 'etcdserver: mvcc: required revision is a future revision';
export const LEASE_NOT_FOUND = 'etcdserver: requested lease not found';
