// The requests and replies of an etcd member. Keys are strings; etcd neither reads nor changes the values.
import type { Context } from '../../base/sim/sim.ts';
import type { ClusterError, ClusterRequest, RaftStatus, StatusRequest } from './cluster-api.ts';

/** Clients may choose any 64-bit number. One that is no safe integer is written in decimal digits. */
export type LeaseId = number | string;

/**
 * One version of one key. The version that records a deletion has no value and version number 0. Shared and immutable.
 */
export interface KeyValue {
  readonly key: string;
  /** An object of the API server, or any bytes as a string. */
  readonly value: unknown;
  /** Revision at which the key was created. A deleted key that is written again counts as new. */
  readonly createRevision: number;
  readonly modRevision: number;
  /** 1 at creation, one more with every change, 0 for a deletion. */
  readonly version: number;
  /** Lease that removes the key when it ends; 0 for none. */
  readonly lease: LeaseId;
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
  /** The condition must hold for all keys of this range. */
  readonly end?: string;
  readonly target: 'modRevision' | 'createRevision' | 'version' | 'lease' | 'value';
  readonly result: '=' | '!=' | '<' | '>';
  /** An absent key has 0 for each target, but fails every condition about its value. */
  readonly value: number | string;
}

export type TxnOp =
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: unknown;
      readonly lease?: LeaseId;
      readonly keepsValue?: boolean;
      readonly keepsLease?: boolean;
    }
  | { readonly type: 'delete'; readonly key: string; readonly end?: string }
  | { readonly type: 'range'; readonly key: string; readonly end?: string; readonly revision?: number }
  | ({ readonly type: 'txn'; readonly key?: never } & Omit<TxnRequest, 'op'>);

/** If all comparisons are true, `success` runs, otherwise `failure`. All operations of a branch share one revision. */
export interface TxnRequest {
  readonly op: 'txn';
  readonly compare: readonly Compare[];
  readonly success: readonly TxnOp[];
  readonly failure?: readonly TxnOp[];
  /** Asks for `results`. Inner transactions, `keepsValue`, `keepsLease` and `revision` need it. */
  readonly isDetailed?: boolean;
  /** Only for a transaction that does not write. See `RangeRequest`. */
  readonly serializable?: boolean;
}

export interface LeaseGrantRequest {
  readonly op: 'leaseGrant';
  /** Without it, etcd chooses one. */
  readonly id?: LeaseId;
  readonly ttlSeconds: number;
}

export interface LeaseRequest {
  readonly op: 'leaseKeepAlive' | 'leaseRevoke' | 'leaseTimeToLive';
  readonly id: LeaseId;
}

/** While an alarm is active, etcd rejects writes: with NOSPACE those that need space, with CORRUPT all. */
export interface Alarm {
  readonly memberId: string;
  readonly type: 'NOSPACE' | 'CORRUPT';
}

/** The reply has the alarms that changed. */
export interface AlarmRequest {
  readonly op: 'alarm';
  readonly alarm: Alarm;
  readonly isActive: boolean;
}

/** A member answers these from its own state. */
export type MaintenanceRequest =
  | { readonly op: 'leaseList' | 'space' | 'defragment' | 'snapshot' }
  | { readonly op: 'hash'; readonly revision: number };

export interface CompactRequest {
  readonly op: 'compact';
  readonly revision: number;
}

/**
 * Opens a stream: one reply, then a WatchFrame for every group of events. The member answers each frame of the client
 * with one without events.
 */
export interface WatchRequest {
  readonly op: 'watch';
  readonly key: string;
  readonly end?: string;
  /** The first revision whose events are sent. 0 or absent: only future events. */
  readonly startRevision?: number;
  /** Frames also have `previous`, and the watch may begin at the compacted revision itself. */
  readonly isDetailed?: boolean;
  /** A member without a leader rejects or ends the watch, because it would miss changes. */
  readonly requireLeader?: boolean;
}

export type StoreRequest =
  | RangeRequest
  | TxnRequest
  | LeaseGrantRequest
  | LeaseRequest
  | CompactRequest
  | StatusRequest
  | WatchRequest
  | AlarmRequest
  | MaintenanceRequest;

/** With `requireLeader`, a member without a leader rejects any request at once, instead of waiting for an election. */
export type EtcdRequest = (StoreRequest | ClusterRequest) & { readonly requireLeader?: boolean };

/** Why etcd rejected a request; the messages are etcd's own. */
export type EtcdError =
  | ClusterError
  | { readonly reason: 'compacted'; readonly message: string; readonly compactRevision: number }
  | {
      readonly reason:
        | 'future'
        | 'leaseNotFound'
        | 'leaseExists'
        | 'keyNotFound'
        | 'duplicateKey'
        | 'noSpace'
        | 'corrupt'
        | 'unknown';
      readonly message: string;
    };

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
  /** For a detailed request, instead of `found`: one for each operation of the branch. */
  readonly results?: readonly OpResult[];
}

export interface OpResult {
  /** The store's revision after the operation. */
  readonly revision: number;
  /** What a range found, or the versions that a put or delete replaced. */
  readonly items: readonly KeyValue[];
  /** These two are for an inner transaction. */
  readonly succeeded?: boolean;
  readonly results?: readonly OpResult[];
}

export interface LeaseResult {
  readonly id: LeaseId;
  readonly ttlSeconds: number;
}

export interface LeaseTimeResult extends LeaseResult {
  readonly remainingSeconds: number;
  readonly keys: readonly string[];
}

export interface SpaceResult {
  readonly fileBytes: number;
  readonly inUseBytes: number;
  readonly quotaBytes: number;
  readonly alarms: readonly Alarm[];
}

export interface HashResult {
  readonly revision: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
  readonly hash: number;
}

export interface SnapshotResult {
  readonly revision: number;
  /** The newest version of each key. */
  readonly keys: readonly KeyValue[];
  readonly leases: readonly LeaseResult[];
}

/** The slot in the memory of a member's process that has its version. */
export const VERSION_SLOT = 'etcd version';

export interface StatusResult extends RaftStatus {
  readonly version?: string | undefined;
  readonly revision: number;
  readonly compactRevision: number;
}

export interface WatchResult {
  readonly revision: number;
}

export interface WatchFrame {
  readonly revision: number;
  readonly events: readonly KeyValue[];
  /** For a detailed watch: the version before each event, unless the key was absent or that version is compacted. */
  readonly previous?: readonly (KeyValue | undefined)[];
}

export function isInRange(range: { readonly key: string; readonly end?: string | undefined }, key: string): boolean {
  return range.end === undefined ? key === range.key : key >= range.key && key < range.end;
}

/** True when this version records the deletion of its key. */
export function isDeletion(version: KeyValue): boolean {
  return version.version === 0;
}

/**
 * False for a deletion, and for bytes that another client has put. The API server and observers treat such a key as
 * absent.
 */
export function holdsObject(version: Pick<KeyValue, 'value'>): boolean {
  return typeof version.value === 'object';
}

/** The exclusive end of the range of all keys that begin with `prefix`. */
export function prefixEnd(prefix: string): string {
  const last = prefix.length - 1;
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}

/** As the end of a range, it includes all further keys. */
export const LAST_KEY = '\uffff';

export const COMPACTED = 'etcdserver: mvcc: required revision has been compacted';
export const FUTURE_REVISION = 'etcdserver: mvcc: required revision is a future revision';
export const LEASE_NOT_FOUND = 'etcdserver: requested lease not found';
