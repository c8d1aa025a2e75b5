// The data of an etcd member on its machine's disk, and a read-only view of it for the cluster view and for checks.
import { type Machine, slot } from '../sim/machine.ts';
import type { Micros } from '../sim/sim.ts';
import type { EtcdReply, KeyValue, RangeResult } from './api.ts';
import type { HardState } from './log.ts';
import type { Stamp } from './mvcc.ts';
import { StateMachine } from './state-machine.ts';

/** One committed log entry, as the cluster view shows it. */
export interface LogLine {
  readonly index: number;
  readonly term: number;
  /** Revision that the entry created, or the current revision when it wrote nothing. */
  readonly revision: number;
  readonly timeUs: Micros;
  /** put, delete, txn, leaseGrant, leaseRevoke or compact. */
  readonly verb: string;
  /** The first key that the entry writes; empty when it writes none. */
  readonly object: string;
}

/** Everything that survives a crash. The store already contains every log entry that is on disk, so a restart replays nothing. */
export interface EtcdData {
  readonly state: StateMachine;
  readonly hard: HardState;
  readonly recentLog: LogLine[];
}

const SLOT = 'etcd';

export function openData(disk: Machine['disk'], stamp: Stamp, historyLimit?: number): EtcdData {
  return slot(disk, SLOT, () => ({ state: StateMachine.empty(stamp, historyLimit), hard: { term: 0, index: 0 }, recentLog: [] }));
}

/** A store that can only be read. */
export interface StoreReader {
  readonly revision: number;
  readonly compactRevision: number;
  readonly term: number;
  readonly index: number;
  get(key: string): KeyValue | undefined;
  range(start: string, end: string | undefined, revision?: number): EtcdReply<RangeResult>;
  history(key: string): readonly KeyValue[];
  /** All versions written at a revision or later, in order. */
  eventsFrom(revision: number): EtcdReply<readonly KeyValue[]>;
  timeOf(revision: number): Micros | undefined;
  revisionAt(timeUs: Micros): number;
  readonly recentLog: readonly LogLine[];
}

/** The store as observers see it: that of the member that has applied most. Undefined if no member has ever run. */
export function storeOf(machines: readonly Machine[]): StoreReader | undefined {
  let newest: StoreReader | undefined;
  for (const { disk } of machines) {
    const store = readStore(disk);
    if (store !== undefined && (newest === undefined || store.index > newest.index)) newest = store;
  }
  return newest;
}

/** Returns a read-only view of a member's data, for code outside the simulation. Undefined if the member has never run. */
export function readStore(disk: Machine['disk']): StoreReader | undefined {
  const data = disk.get(SLOT) as EtcdData | undefined;
  if (data === undefined) return undefined;
  // The view is requested after every slice of events, so it is created only once.
  let reader = readers.get(data);
  if (reader === undefined) {
    reader = readerOf(data);
    readers.set(data, reader);
  }
  return reader;
}

const readers = new WeakMap<EtcdData, StoreReader>();

function readerOf({ state: { store }, hard, recentLog }: EtcdData): StoreReader {
  return {
    get revision() {
      return store.revision;
    },
    get compactRevision() {
      return store.compactRevision;
    },
    get term() {
      return hard.term;
    },
    get index() {
      return hard.index;
    },
    get: (key) => store.get(key),
    range: (start, end, revision) => store.range(start, end, revision === undefined ? {} : { revision }),
    history: (key) => store.history(key),
    eventsFrom: (revision) => store.eventsFrom(revision),
    timeOf: (revision) => store.timeOf(revision),
    revisionAt: (timeUs) => store.revisionAt(timeUs),
    recentLog,
  };
}
