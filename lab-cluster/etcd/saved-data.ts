// Converts an etcd member's data to plain values for saving, and back. Like `etcdctl snapshot`, but without older revisions.
import { type Machine } from '../sim/machine.ts';
import type { Context, Micros } from '../sim/sim.ts';
import { isDeletion, type KeyValue, type LeaseId } from './api.ts';
import { newestData } from './data.ts';
import type { Stamp } from './mvcc.ts';
import { StateMachine } from './state-machine.ts';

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
  /** See `StoreReader.generation`. Changes cannot be added to the data of another generation. */
  readonly generation?: number;
  readonly leases: SavedLeases;
  /** True when `keys` has all keys. False when it has only those changed since the revision that the caller named. */
  readonly whole: boolean;
  readonly keys: readonly SavedKey[];
}

const PAST: Context = Object.freeze({ span: 0, background: true });

/**
 * Returns the keys changed since a revision, or all keys when those changes have been compacted. Undefined if no member ever ran.
 */
export function saveData(machines: readonly Machine[], since?: number): SavedData | undefined {
  const data = newestData(machines);
  if (data === undefined) return undefined;
  const { store, lessor } = data.state;
  const changed = since === undefined || since > store.revision ? undefined : store.eventsFrom(since + 1);
  const whole = changed === undefined || !changed.ok;
  const newest = new Map<string, KeyValue>();
  if (!whole) for (const version of changed.value) newest.set(version.key, version);
  const versions = whole ? store.newest() : [...newest.values()];
  const { generation } = data.roster;
  return {
    revision: store.revision,
    term: data.wal.term,
    index: data.applied,
    ...(generation > 0 && { generation }),
    leases: lessor.save(),
    whole,
    keys: versions.map(savedKey),
  };
}

/** The state machine with the saved keys and leases. Older revisions count as compacted. */
export function stateFrom(saved: SavedData, stamp: Stamp, nowUs: Micros): StateMachine {
  const state = StateMachine.empty(stamp);
  const { store, lessor } = state;
  const versions = saved.keys.filter(({ version }) => version > 0).map(loadedKey);
  store.load(versions, saved.revision, nowUs);
  lessor.load(saved.leases, versions, nowUs);
  return state;
}

/** It names each field, because a spread takes several times as long. */
function loadedKey({ key, value, createRevision, modRevision, version, lease }: SavedKey): KeyValue {
  return { key, value, createRevision, modRevision, version, lease, commit: PAST };
}

function savedKey(version: KeyValue): SavedKey {
  const { key, value, createRevision, modRevision, lease } = version;
  if (isDeletion(version)) return { key, createRevision: 0, modRevision, version: 0, lease: 0 };
  return { key, value, createRevision, modRevision, version: version.version, lease };
}
