// Repeats a saved history in today's simulator, by applying its inputs at their times. The cluster logs them as its own
// history, so rewinds and bookmarks work in it as usual.
import type { Micros } from '../../../base/sim/sim.ts';
import { RELEASE } from '../../../base/release.ts';
import type { Cluster, ClusterOptions, LoggedInput } from '../../cluster-types.ts';
import { createCluster } from '../../create-cluster.ts';
import type { Place } from '../replay.ts';
import { type Guard, unguarded } from '../run-to.ts';
import { type Snapshot, takeSnapshot } from '../snapshots/snapshot.ts';
import { InputRepeater, type RecordedPlace } from './input-repeater.ts';
import { hasStoredState } from './stored-state-check.ts';

export interface SavedHistory {
  /** The release of kubelab that recorded it. */
  readonly release: string;
  readonly options: ClusterOptions;
  readonly inputs: readonly LoggedInput[];
  readonly end: RecordedPlace;
  /** The hash of the history at its end, if that is known. */
  readonly hash?: string | undefined;
  readonly bookmarks?: readonly SavedMoment[];
}

export interface SavedMoment {
  readonly timeUs: Micros;
  /** How many of the inputs came before it. Absent if it is in another timeline. */
  readonly inputs?: number;
  readonly eventCount?: number;
  readonly snapshot?: Snapshot | undefined;
}

/** The place of a bookmark in the repeated history. */
export interface RepeatedMoment {
  readonly recording: { readonly inputs: readonly LoggedInput[]; readonly end: Place };
  readonly revision: number;
  readonly snapshot: Snapshot | undefined;
}

export interface Repetition {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** Whether it has led to the recorded hash. Otherwise its options label it as repeated. */
  readonly hasSameHash: boolean;
  /** How many writes the API server has rejected. */
  readonly rejected: number;
  /** The faults at the end, including those whose target has another name here. */
  readonly faults: NonNullable<Snapshot['faults']>;
  /** It lacks the bookmarks at which the repetition differs from their stored state. */
  readonly moments: ReadonlyMap<SavedMoment, RepeatedMoment>;
}

/** It yields after some events, so that the caller can do other work. */
export function* repeatHistory(history: SavedHistory, guard: Guard = unguarded): Generator<void, Repetition> {
  const { release, inputs, end, hash, bookmarks = [] } = history;
  const cluster = createCluster(history.options);
  const repeater = new InputRepeater(cluster, inputs, end.atUs);
  const moments = new Map<SavedMoment, RepeatedMoment>();
  // Saving replays the history up to a bookmark. So one beyond the end could keep the next save busy for years.
  const reachable = bookmarks.filter((each) => each.inputs !== undefined && each.timeUs <= end.atUs);
  function* steps(): Generator<void, void> {
    for (const bookmark of reachable.toSorted(inOrder)) {
      const { timeUs, eventCount, snapshot } = bookmark;
      yield* repeater.runTo(bookmark.inputs ?? 0, { atUs: timeUs, eventCount });
      const needsCheck = snapshot !== undefined && (release !== RELEASE || !repeater.isExact);
      if (!needsCheck || hasStoredState(cluster, snapshot, timeUs)) moments.set(bookmark, momentOf(cluster, snapshot));
    }
    yield* repeater.runTo(inputs.length, end);
  }
  yield* guard(cluster, steps());
  cluster.computerCalls.isReplaying = false;
  const hasSameHash = cluster.traceHash === hash;
  const options = hasSameHash ? history.options : asRepeated(history);
  return { cluster, options, hasSameHash, rejected: repeater.rejected, faults: repeater.faults, moments };
}

/** The options that label the history as repeated. */
export function asRepeated({ options, end }: SavedHistory): ClusterOptions {
  return { ...options, repeatedUntilUs: end.atUs };
}

function inOrder(a: SavedMoment, b: SavedMoment): number {
  const eventsOf = ({ eventCount = Number.MAX_SAFE_INTEGER }: SavedMoment): number => eventCount;
  return a.timeUs - b.timeUs || (a.inputs ?? 0) - (b.inputs ?? 0) || eventsOf(a) - eventsOf(b);
}

function momentOf(cluster: Cluster, stored: Snapshot | undefined): RepeatedMoment {
  const { inputs, eventCount, nowUs, revision } = cluster;
  return {
    recording: { inputs: [...inputs], end: { eventCount, atUs: nowUs } },
    revision,
    snapshot: stored ?? takeSnapshot(cluster),
  };
}
