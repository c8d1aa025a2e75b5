// Converts an etcd member's data to plain values for saving, and back. Like `etcdctl snapshot`, but without older revisions.
import { type Machine } from '../sim/machine.ts';
import type { Context, Micros } from '../sim/sim.ts';
import { isDeletion, type KeyValue, type LeaseId } from './api.ts';
import { type EtcdData, openData } from './data.ts';
import type { Stamp } from './mvcc.ts';

/** The newest version of a key. For a deleted key it has version 0 and no value. */
export interface SavedKey {
  readonly key: string;
  readonly value?: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: LeaseId;
}

export interface SavedLeases {
  readonly lastId: number;
  readonly leases: readonly { readonly id: LeaseId; readonly ttlSeconds: number }[];
}

export interface SavedData {
  readonly revision: number;
  readonly term: number;
  readonly index: number;
  readonly leases: SavedLeases;
  /** True when `keys` has all keys. False when it has only those changed since the revision that the caller named. */
  readonly whole: boolean;
  readonly keys: readonly SavedKey[];
}

const PAST: Context = Object.freeze({ span: 0, background: true });

/**
 * Returns the keys changed since a revision, or all keys when those changes have been compacted. Undefined if the member never ran.
 */
export function saveData(disk: Machine['disk'], since?: number): SavedData | undefined {
  const data = disk.get('etcd') as EtcdData | undefined;
  if (data === undefined) return undefined;
  const {
    state: { store, lessor },
    hard,
  } = data;
  const changed = since === undefined ? undefined : store.eventsFrom(since + 1);
  const whole = changed === undefined || !changed.ok;
  const newest = new Map<string, KeyValue>();
  if (!whole) for (const version of changed.value) newest.set(version.key, version);
  const versions = whole ? store.newest() : [...newest.values()];
  return { revision: store.revision, term: hard.term, index: hard.index, leases: lessor.save(), whole, keys: versions.map(savedKey) };
}

/** Fills the disk of a member that has not run yet. */
export function loadData(disk: Machine['disk'], stamp: Stamp, saved: SavedData, nowUs: Micros): void {
  const {
    state: { store, lessor },
    hard,
  } = openData(disk, stamp);
  const versions = saved.keys.filter(({ version }) => version > 0).map((key): KeyValue => ({ ...key, value: key.value, commit: PAST }));
  store.load(versions, saved.revision, nowUs);
  lessor.load(saved.leases, versions, nowUs);
  hard.term = saved.term;
  hard.index = saved.index;
}

function savedKey(version: KeyValue): SavedKey {
  const { key, value, createRevision, modRevision, lease } = version;
  if (isDeletion(version)) return { key, createRevision: 0, modRevision, version: 0, lease: 0 };
  return { key, value, createRevision, modRevision, version: version.version, lease };
}
