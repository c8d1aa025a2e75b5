// Starts a cluster from a snapshot, with its faults. That begins a new history.
import { NEWEST_GENERATION } from '../../../api/shared/releases/generations.ts';
import type { Cluster, ClusterOptions } from '../../cluster-types.ts';
import { createCluster } from '../../create-cluster.ts';
import { faultKinds } from '../../faults/registry.ts';
import { ResumedFaults, type SavedFault } from '../../faults/saved-faults.ts';
import { SAME_PODS } from '../../saved/saved-pods.ts';
import { runTo } from '../repeat-inputs.ts';
import type { Missing } from './missing.ts';
import type { Snapshot } from './snapshot.ts';

/** A stored control plane may be unable to start. The cluster then continues after this time, and shows why. */
export const RESTART_LIMIT_US = 30_000_000;

export interface StartedSnapshot {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly missing: readonly Missing[];
}

type Steps = Generator<void, void>;

/** It yields after some events. `guard` wraps the steps of a cluster, and can end them with an error. */
export function* startSnapshot(
  settings: ClusterOptions,
  snapshot: Snapshot,
  guard = (_cluster: Cluster, steps: Steps): Steps => steps,
): Generator<void, StartedSnapshot> {
  const { state, dateMs, faults = [], tooLarge } = snapshot;
  const options = { ...settings, generation: NEWEST_GENERATION, resume: state, calendarMs: Math.round(dateMs - state.timeUs / 1000) };
  function* start(early: readonly SavedFault[]): Generator<void, StartedSnapshot> {
    const cluster = createCluster(options);
    const resumed = new ResumedFaults(cluster, faults, early);
    yield* guard(
      cluster,
      runTo(cluster, cluster.nowUs + RESTART_LIMIT_US, () => resumed.advance()),
    );
    return { cluster, options, missing: resumed.finish().map(({ title }) => ({ type: 'fault', name: title })) };
  }
  const first = yield* start(earlyFaults(state, faults));
  // An early fault can keep the target of another from starting.
  const second = first.missing.length > 0 && faults.length > 1 ? yield* start([]) : first;
  const best = second.missing.length < first.missing.length ? second : first;
  const unknown: Missing[] = snapshot.faults === undefined ? [{ type: 'unknownFaults' }] : [];
  const files: Missing[] = tooLarge?.map((name) => ({ type: 'files', name })) ?? [{ type: 'unknownFiles' }];
  return { ...best, missing: [...best.missing, ...unknown, ...files] };
}

/** A state without the pulled images needs the registry and DNS for its start. */
export function earlyFaults(state: Snapshot['state'], faults: readonly SavedFault[]): readonly SavedFault[] {
  const needed = SAME_PODS in state.files ? [] : faultKinds.filter(({ target }) => target === 'service');
  return faults.filter(({ fault }) => !needed.some(({ name }) => name === fault));
}
