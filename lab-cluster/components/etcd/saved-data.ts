// Converts an etcd member's data to plain values for saving, and back. The older revisions are optional.
import { type Machine } from '../../base/sim/machine.ts';
import type { Context, Micros } from '../../base/sim/sim.ts';
import { type Alarm, isDeletion, type KeyValue, type LeaseId } from './api.ts';
import { newestData, stateOf } from './data.ts';
import type { MvccStore, Stamp } from './mvcc.ts';
import { type Seal, sealed, sealOf } from './seals.ts';
import { versionBytes } from './space.ts';
import { StateMachine } from './state-machine.ts';

/** The newest version of a key. For a deleted key it has version 0 and no value. */
export interface SavedKey {
  readonly key: string;
  readonly value?: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: LeaseId;
  /** Only for a value that the API server has encrypted. */
  readonly seal?: Seal;
}

export interface SavedVersion extends SavedKey {
  /** The instant of its commit. Only versions after the compaction have it. */
  readonly timeUs?: Micros;
}

/** What a real member also finds on its disk after a restart. */
export interface SavedHistory {
  readonly compactRevision: number;
  /** The instant at which that revision was committed. */
  readonly compactUs: Micros;
  readonly alarms: readonly Alarm[];
  readonly peakBytes?: number;
  /**
   * The versions at `compactRevision`, and then all later ones in order. Unless the data is `whole`, only the new ones.
   */
  readonly versions: readonly SavedVersion[];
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
  /** Absent: older revisions count as compacted. */
  readonly history?: SavedHistory;
}

/**
 * Simplified: if the replaced versions of one save are larger, the oldest of them count as compacted. It keeps a start
 * quick.
 */
const MAX_HISTORY_BYTES = 4 * 1024 * 1024;
const PAST: Context = Object.freeze({ span: 0, background: true });

/**
 * Returns the keys changed since a revision, or all keys when those changes have been compacted. Undefined if no member
 * ever ran.
 */
export function saveData(machines: readonly Machine[], since?: number): SavedData | undefined {
  const data = newestData(machines);
  if (data === undefined) return undefined;
  const { store, lessor } = data.state;
  const changed = since === undefined || since > store.revision ? undefined : store.eventsFrom(since + 1);
  const whole = changed === undefined || !changed.ok;
  const versions = whole ? store.newest() : newestUpTo(store.revision, changed.value);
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

/** The history that belongs to `saved`, which `saveData` has just returned for the same arguments. */
export function saveHistory(machines: readonly Machine[], saved: SavedData, since = 0): SavedHistory | undefined {
  const state = stateOf(machines);
  if (state === undefined) return undefined;
  const { store, alarms, space } = state;
  const written = store.eventsFrom((saved.whole ? store.compactRevision : since) + 1);
  if (!written.ok) return undefined;
  const compactRevision = lastTooOld(store, written.value) ?? store.compactRevision;
  const compactUs = store.timeOf(Math.max(1, compactRevision)) ?? 0;
  const compacted = newestUpTo(compactRevision, saved.whole ? store.versions() : written.value);
  const later = written.value.filter(({ modRevision }) => modRevision > compactRevision);
  const timed = (version: KeyValue): SavedVersion => ({
    ...savedKey(version),
    timeUs: store.timeOf(version.modRevision) ?? compactUs,
  });
  const { peakBytes } = space;
  const versions = [...compacted.map(savedKey), ...later.map(timed)];
  return { compactRevision, compactUs, alarms, ...(peakBytes !== undefined && { peakBytes }), versions };
}

/** The newest revision that must count as compacted, so that the versions that `written` has replaced fit the limit. */
function lastTooOld(store: MvccStore, written: readonly KeyValue[]): number | undefined {
  let bytes = 0;
  return written.findLast((version) => {
    const replaced = store.before(version);
    return replaced !== undefined && (bytes += versionBytes(replaced)) > MAX_HISTORY_BYTES;
  })?.modRevision;
}

/** The state machine with the saved keys and leases, and with the saved history if there is one. */
export function stateFrom(saved: SavedData, stamp: Stamp, nowUs: Micros): StateMachine {
  const state = StateMachine.empty(stamp);
  const { store, lessor } = state;
  const { history } = saved;
  const keys = saved.keys.filter(({ version }) => version > 0);
  if (history === undefined) store.load(keys.map(loadedKey), saved.revision, nowUs);
  else loadHistory(state, history);
  lessor.load(saved.leases, keys, nowUs);
  return state;
}

function loadHistory(
  state: StateMachine,
  { compactRevision, compactUs, alarms, peakBytes, versions }: SavedHistory,
): void {
  const compacted = newestUpTo(compactRevision, versions).filter(({ version }) => version > 0);
  state.store.load(compacted.map(loadedKey), compactRevision, compactUs);
  for (const version of versions)
    if (version.modRevision > compactRevision) state.store.replay(loadedKey(version), version.timeUs ?? compactUs);
  state.loadAlarms(alarms);
  state.space.load(peakBytes);
}

/** The last version of each key up to a revision. The versions of a key must be in order. */
function newestUpTo<Version extends SavedKey>(revision: number, versions: readonly Version[]): readonly Version[] {
  const newest = new Map<string, Version>();
  for (const version of versions) if (version.modRevision <= revision) newest.set(version.key, version);
  return [...newest.values()];
}

/** It names each field, because a spread takes several times as long. */
function loadedKey({ key, value, createRevision, modRevision, version, lease, seal }: SavedKey): KeyValue {
  return { key, value: sealed(value, seal), createRevision, modRevision, version, lease, commit: PAST };
}

function savedKey(version: KeyValue): SavedKey {
  const { key, value, createRevision, modRevision, lease } = version;
  if (isDeletion(version)) return { key, createRevision: 0, modRevision, version: 0, lease: 0 };
  const saved = { key, value, createRevision, modRevision, version: version.version, lease };
  const seal = sealOf(value);
  return seal === undefined ? saved : { ...saved, seal };
}
