// The data of an etcd member on its machine's disk, and a read-only view of the store for code outside the simulation.
import type { RaftNode } from './raft/node.ts';
import type { MemberId } from './raft/types.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import type { EtcdReply, KeyValue, RangeResult } from './api.ts';
import type { LogSnapshot, Proposal, ReplicatedState } from './log.ts';
import type { Roster } from './roster.ts';
import type { StateMachine } from './state-machine.ts';
import { WriteAheadLog } from './wal.ts';

export type MemberNode = RaftNode<Proposal, ReplicatedState>;

/**
 * Everything that survives a crash. Simplified: etcd flushes its state machine every 100 ms and replays the rest from
 * the log. Here an applied entry is on disk at once.
 */
export interface EtcdData {
  /** The name of the member's process. */
  readonly name: string;
  readonly raftId: MemberId;
  readonly wal: WriteAheadLog;
  state: StateMachine;
  roster: Roster;
  /** The last log entry that `state` and `roster` contain. */
  applied: number;
  /** Set when the member has exited because it was removed. */
  hasLeft?: true;
  /** The member's newest run, only for observers. It may have ended. */
  run: { readonly node: MemberNode; readonly sim: Sim } | undefined;
}

/** Stays on the disk of a member whose data was deleted, in place of the flags that an administrator would change. */
export interface Wiped {
  readonly name: string;
  /** The other members. The member joins them at its next start. Without any, it starts an empty cluster. */
  readonly peers: readonly string[];
  readonly generation: number;
}

const SLOT = 'etcd';
const WIPED = 'etcd wiped';

export function dataOf({ disk }: Machine): EtcdData | undefined {
  return disk.get(SLOT) as EtcdData | undefined;
}

export function setData({ disk }: Machine, data: EtcdData): void {
  disk.set(SLOT, data);
  disk.delete(WIPED);
}

export function wipedOf({ disk }: Machine): Wiped | undefined {
  return disk.get(WIPED) as Wiped | undefined;
}

export function setWiped({ disk }: Machine, wiped: Wiped): void {
  disk.delete(SLOT);
  disk.set(WIPED, wiped);
}

/** The data of a member of a new cluster, whose log starts after `state`. */
export function foundData(name: string, roster: Roster, state: StateMachine, { term = 1, index = 1 } = {}): EtcdData {
  const { members } = roster;
  const voters = members.filter(({ isLearner }) => !isLearner).map(({ raftId }) => raftId);
  const learners = members.filter(({ isLearner }) => isLearner).map(({ raftId }) => raftId);
  const base = { index, term, membership: { voters, learners } };
  const wal = new WriteAheadLog({ hardState: { term, vote: 0, commit: index }, base, entries: [] });
  const raftId = members.find((member) => member.name === name)?.raftId ?? 0;
  return { name, raftId, wal, state, roster, applied: index, run: undefined };
}

export function installSnapshot(data: EtcdData, { index, data: { state, roster } }: LogSnapshot): void {
  data.state = state;
  data.roster = roster;
  data.applied = index;
  data.wal.snapshot = undefined;
}

/**
 * True for a removed member that must stay until the last voter knows of the removal. Until then that voter needs its
 * vote.
 * Simplified: etcd exits after 1 s, and a last voter that has missed the commit never becomes the leader.
 */
export function awaitsLastVoter({ roster, raftId, hasLeft }: EtcdData): boolean {
  return (
    hasLeft !== true &&
    roster.removed.includes(raftId) &&
    roster.members.filter(({ isLearner }) => !isLearner).length === 1
  );
}

/** The Raft core of a member whose process runs. */
export function runningNode({ run }: EtcdData): MemberNode | undefined {
  return run?.sim.isAlive() === true ? run.node : undefined;
}

/**
 * The data of the member that has applied most. While a restore has reached only some members, the larger cluster
 * counts.
 */
export function newestData(machines: readonly Machine[]): EtcdData | undefined {
  let newest: EtcdData | undefined;
  for (const machine of machines) {
    const data = dataOf(machine);
    if (data !== undefined && (newest === undefined || isNewer(data, newest, machines))) newest = data;
  }
  return newest;
}

function isNewer(one: EtcdData, other: EtcdData, machines: readonly Machine[]): boolean {
  if (one.roster.clusterId === other.roster.clusterId) return one.applied > other.applied;
  const size = ({ roster }: EtcdData): number =>
    machines
      .map(dataOf)
      .filter((data) => data?.roster.clusterId === roster.clusterId && !roster.removed.includes(data.raftId)).length;
  return (size(one) - size(other) || one.roster.generation - other.roster.generation) > 0;
}

/** The state machine that observers see. Its `copy()` is a backup. Undefined if no member has ever run. */
export function stateOf(machines: readonly Machine[]): StateMachine | undefined {
  return newestData(machines)?.state;
}

/** A store that can only be read. */
export interface StoreReader {
  readonly revision: number;
  readonly compactRevision: number;
  readonly term: number;
  /** Grows with each restore. Revisions of different generations have nothing to do with each other. */
  readonly generation: number;
  get(key: string): KeyValue | undefined;
  range(start: string, end: string | undefined, revision?: number): EtcdReply<RangeResult>;
  history(key: string): readonly KeyValue[];
  /** All versions written at a revision or later, in order. */
  eventsFrom(revision: number): EtcdReply<readonly KeyValue[]>;
  timeOf(revision: number): Micros | undefined;
  revisionAt(timeUs: Micros): number;
}

/** The store as observers see it: that of the member that has applied most. Undefined if no member has ever run. */
export function storeOf(machines: readonly Machine[]): StoreReader | undefined {
  return readerOf(newestData(machines));
}

/** The store of one member. Undefined if the member has never run. */
export function readStore(disk: Machine['disk']): StoreReader | undefined {
  return readerOf(disk.get(SLOT) as EtcdData | undefined);
}

/** A reader is requested after every slice of events, so it is created only once. */
const readers = new WeakMap<EtcdData, StoreReader>();

function readerOf(data: EtcdData | undefined): StoreReader | undefined {
  if (data === undefined) return undefined;
  let reader = readers.get(data);
  if (reader === undefined) readers.set(data, (reader = createReader(data)));
  return reader;
}

function createReader(data: EtcdData): StoreReader {
  return {
    get revision() {
      return data.state.store.revision;
    },
    get compactRevision() {
      return data.state.store.compactRevision;
    },
    get term() {
      return data.wal.term;
    },
    get generation() {
      return data.roster.generation;
    },
    get: (key) => data.state.store.get(key),
    range: (start, end, revision) => data.state.store.range(start, end, revision === undefined ? {} : { revision }),
    history: (key) => data.state.store.history(key),
    eventsFrom: (revision) => data.state.store.eventsFrom(revision),
    timeOf: (revision) => data.state.store.timeOf(revision),
    revisionAt: (timeUs) => data.state.store.revisionAt(timeUs),
  };
}
