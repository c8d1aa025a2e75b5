// Starts a cluster from a snapshot, with its faults. That begins a new history.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster, ClusterOptions } from '../../cluster-types.ts';
import { createCluster } from '../../create-cluster.ts';
import { faultKinds } from '../../faults/registry.ts';
import { ResumedFaults, type SavedFault } from '../../faults/saved-faults.ts';
import { SAME_PODS } from '../../saved/saved-pods.ts';
import { type Guard, runTo, unguarded } from '../run-to.ts';
import { type Missing, missingFiles } from './missing.ts';
import type { Snapshot } from './snapshot.ts';

/** A stored control plane may be unable to start. The cluster then continues after this time, and shows why. */
export const RESTART_LIMIT_US = 30_000_000;

export interface StartedSnapshot {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly missing: readonly Missing[];
}

/** It yields after some events. */
export function* startSnapshot(
  settings: ClusterOptions,
  snapshot: Snapshot,
  guard: Guard = unguarded,
): Generator<void, StartedSnapshot> {
  const { state, dateMs, faults = [] } = snapshot;
  const options = optionsToResume(settings, state, dateMs);
  function* start(early: readonly SavedFault[]): Generator<void, StartedSnapshot> {
    const cluster = createCluster(options);
    const resumed = new ResumedFaults(cluster, faults, early);
    yield* guard(
      cluster,
      runTo(cluster, cluster.nowUs + RESTART_LIMIT_US, () => resumed.advance()),
    );
    const impossible = resumed.finish().map(({ title }): Missing => ({ type: 'fault', name: title }));
    return {
      cluster,
      options,
      missing: [...impossible, ...(faults.some(stopsService) ? otherPulls(state, cluster) : [])],
    };
  }
  const first = yield* start(earlyFaults(state, faults));
  // An early fault can keep the target of another from starting, or a running pod from pulling its image again.
  const second =
    first.missing.length > 0 && (faults.length > 1 || faults.some(stopsService)) ? yield* start([]) : first;
  const lostFaults = ({ missing }: StartedSnapshot): number => missing.filter(({ type }) => type === 'fault').length;
  const best =
    (lostFaults(second) - lostFaults(first) || second.missing.length - first.missing.length) < 0 ? second : first;
  const unknown: Missing[] = snapshot.faults === undefined ? [{ type: 'unknownFaults' }] : [];
  return { ...best, missing: [...best.missing, ...unknown, ...missingFiles(state)] };
}

/** The options for a new history that begins with a stored state, at the date `dateMs`. */
export function optionsToResume(
  { repeatedUntilUs: _, ...settings }: ClusterOptions,
  state: Snapshot['state'],
  dateMs: number,
): ClusterOptions {
  return { ...settings, resume: state, calendarMs: Math.round(dateMs - state.timeUs / 1000) };
}

/** A state without the pulled images needs the registry and DNS for its start. */
export function earlyFaults(state: Snapshot['state'], faults: readonly SavedFault[]): readonly SavedFault[] {
  return SAME_PODS in state.files ? faults : faults.filter((fault) => !stopsService(fault));
}

function stopsService({ fault }: SavedFault): boolean {
  return faultKinds.some(({ name, target }) => name === fault && target === 'service');
}

/** The pods that fail to pull an image either in the state or in the started cluster, but not in both. */
function otherPulls(state: Snapshot['state'], cluster: Cluster): readonly Missing[] {
  const stored = new Map(state.etcd.keys.map(({ key, value }) => [key, value as Partial<Pod>]));
  const failsToPull = ({ status }: Partial<Pod>): boolean =>
    [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some((each) =>
      ['ErrImagePull', 'ImagePullBackOff'].includes(each.state?.waiting?.reason ?? ''),
    );
  return cluster.parts.store.listAt<Pod>('pods').flatMap((pod): Missing[] => {
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const before = stored.get(`/registry/pods/${name}`);
    return before?.status !== undefined && failsToPull(before) !== failsToPull(pod) ? [{ type: 'pull', name }] : [];
  });
}
