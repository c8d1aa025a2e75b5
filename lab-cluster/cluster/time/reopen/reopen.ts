// Opens a saved history in the first of three ways that works. It replays exactly. Or its inputs are repeated at their
// times, and end in the stored state. Or that state is the present, and the repetition is its past. One run of the
// inputs decides between them.
import { RELEASE } from '../../../base/release.ts';
import { withRepeatedFaults } from '../../../migrations/unsaved-faults.ts';
import type { Cluster, ClusterOptions } from '../../cluster-types.ts';
import { type Guard, unguarded } from '../run-to.ts';
import type { Missing } from '../snapshots/missing.ts';
import type { Snapshot } from '../snapshots/snapshot.ts';
import { startSnapshot } from '../snapshots/start-snapshot.ts';
import { asRepeated, type Repetition, repeatHistory, type SavedHistory } from './repeat-history.ts';
import { hasStoredState } from './stored-state-check.ts';

export type Reopened = (Repetition & { readonly way: 'replayed' | 'repeated' }) | StoredPresent;

export interface StoredPresent {
  readonly way: 'stored';
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** The snapshot from which the cluster has started. */
  readonly snapshot: Snapshot;
  readonly missing: readonly Missing[];
  /** Absent if there are no inputs, or if they do not run. */
  readonly past?: Repetition;
  /** What the inputs threw, if they do not run. */
  readonly failure?: unknown;
}

export interface StoredEnd {
  readonly snapshot: Snapshot;
  /** The options for a start from the snapshot. */
  readonly settings: ClusterOptions;
  /** The snapshot that is compared with the repetition, if it differs from the one that starts. */
  readonly written?: Snapshot;
}

/** It yields after some events, so that the caller can do other work. */
export function* reopen(
  history: SavedHistory | undefined,
  end: StoredEnd,
  guard: Guard = unguarded,
): Generator<void, Reopened> {
  const { past, failure } = history === undefined ? {} : yield* tryToRepeat(history, guard);
  const way = history && past && wayOf(history, past, end.written ?? end.snapshot);
  if (past !== undefined && way !== undefined) return { ...past, way };
  const snapshot = withRepeatedFaults(end.snapshot, past);
  const started = yield* startSnapshot(end.settings, snapshot, guard);
  return {
    ...started,
    way: 'stored',
    snapshot,
    failure,
    ...(history && past && { past: { ...past, options: asRepeated(history) } }),
  };
}

/**
 * Undefined if the repetition has not reached the stored state. The hash covers when objects were written, but neither
 * their values nor any files. So in another release, a matching hash is not enough.
 */
export function wayOf(
  { release, end }: SavedHistory,
  { cluster, hasSameHash }: Repetition,
  stored: Pick<Snapshot, 'state' | 'faults'>,
): 'replayed' | 'repeated' | undefined {
  if (hasSameHash && release === RELEASE) return 'replayed';
  if (!hasStoredState(cluster, stored, end.atUs)) return undefined;
  return hasSameHash ? 'replayed' : 'repeated';
}

export function* tryToRepeat(
  history: SavedHistory,
  guard: Guard = unguarded,
): Generator<void, Pick<StoredPresent, 'past' | 'failure'>> {
  try {
    return { past: yield* repeatHistory(history, guard) };
  } catch (failure) {
    return { failure };
  }
}
