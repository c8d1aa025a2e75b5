// Starts copies of the user's cluster from a snapshot of its present. Their cost does not depend on the cluster's age.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { type Snapshot, takeSnapshot } from '../../../cluster/time/snapshots/snapshot.ts';
import { startSnapshot } from '../../../cluster/time/snapshots/start-snapshot.ts';
import type { ParkedPod } from '../../../components/client/parked-pods.ts';
import type { SavedData } from '../../../components/etcd/saved-data.ts';
import { isDown } from '../../../explain/judge/settled/workload-state.ts';
import { whyOf } from '../../../explain/judge/why.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { until, untilProgramsRun, workloadsOf } from '../../runner/waiting.ts';
import type { ResultNote } from '../result/notes.ts';
import { passing, CopyRun, type Steps } from '../run/copy-run.ts';
import { podCountOf, tooManyToRun, tooManyToStore } from '../size-limit.ts';
import { userObjects } from './concerned.ts';
import { applicationsToPark, type Parked } from './parking.ts';

/** All that What if reads from the user's cluster. */
export interface Present {
  readonly options: ClusterOptions;
  readonly snapshot: Snapshot;
  readonly podCount: number;
  readonly parked: Parked;
  readonly looks: Cluster['diagrams']['looks']['all'];
  /**
   * The keys of the user's objects, by their state. `troubled` also has those whose containers have restarted lately.
   */
  readonly objects: Readonly<Record<'working' | 'broken' | 'troubled', readonly string[]>>;
  readonly notes: readonly ResultNote[];
}

/** The kubelets need this long to report that the containers have started again. */
const REPORT_SECONDS = 3;
const NO_API_SERVER = 'The API server does not answer, so a copy could not take an edit either.';

/** `edited` are the keys of the objects that the edit names. Returns a sentence if no copy can stand for the cluster. */
export function presentOf(cluster: Cluster, options: ClusterOptions, edited: readonly string[]): Present | string {
  if (cluster.apiServer !== 'up') return NO_API_SERVER;
  if (cluster.inputs.some(({ input }) => input.type === 'reply'))
    return 'Your cluster depends on a server on your computer, which a copy must not call.';
  const podCount = podCountOf(cluster);
  const tooLarge = tooManyToStore(podCount);
  if (tooLarge !== undefined) return tooLarge;
  const parked = applicationsToPark(cluster, edited);
  const snapshot = sizeObstacle({ podCount, parked }) ?? takeSnapshot(cluster) ?? NO_API_SERVER;
  if (typeof snapshot === 'string') return snapshot;
  const faults = cluster.faults.active.map(({ plan }): ResultNote => {
    const text = `Both copies begin with your fault: ${plan.title}. A fault in a container ends with its pod, whatever the edit is.`;
    return { text, brief: 'with your active faults' };
  });
  const objects = objectsByState(cluster, new Set(parked.flatMap(({ keys }) => keys)));
  return { options, snapshot, podCount, parked, objects, looks: cluster.diagrams.looks.all, notes: faults };
}

/** Returns a sentence if too many pods are not parked. */
export function sizeObstacle({ podCount, parked }: Pick<Present, 'podCount' | 'parked'>): string | undefined {
  return tooManyToRun(parked.reduce((running, { pods }) => running - pods.length, podCount));
}

/** Only working applications are parked, so the judge needn't look at those. */
function objectsByState(cluster: Cluster, parked: ReadonlySet<string>): Present['objects'] {
  const source = cluster.whySource();
  const objects: Record<keyof Present['objects'], string[]> = { working: [], broken: [], troubled: [] };
  for (const [key, object] of userObjects(cluster)) {
    const why = parked.has(key) ? undefined : whyOf(source, object);
    const isBroken = why?.verdict === 'broken';
    const hasRestarted = why !== undefined && hasFinding(why) && why.cause?.container !== undefined;
    if (isBroken) objects.broken.push(key);
    else if (workloadOf(object) !== undefined && !isDown(object)) objects.working.push(key);
    if (isBroken || hasRestarted) objects.troubled.push(key);
  }
  return objects;
}

/** Copies of one variant have the same history until one of them gets the edit. */
export function* startCopy({ options, snapshot, parked, looks, objects }: Present, variant: number): Steps<CopyRun> {
  const parkedPods = parked.flatMap(({ pods }) => pods);
  const etcd = withoutEventsOf(parkedPods, snapshot.state.etcd);
  const state = { ...snapshot.state, etcd, starts: snapshot.state.starts + variant };
  const { cluster } = yield* startSnapshot({ ...options, parkedPods }, { ...snapshot, state });
  cluster.diagrams.looks.keep(looks);
  const run = new CopyRun(cluster);
  const watched = { cluster, keys: objects.working, stepSeconds: 1 };
  const isAsBefore = (): boolean =>
    !workloadsOf(watched).some(({ object }) => isDown(object)) &&
    objects.broken.every((key) => cluster.why(key)?.verdict === 'broken');
  yield* run.runTo(cluster.nowUs + REPORT_SECONDS * 1e6);
  yield* passing(untilProgramsRun(watched), run);
  yield* passing(until(watched, isAsBefore), run);
  return run;
}

/** Events are most of a busy cluster's keys, and the judge searches them all. */
function withoutEventsOf(pods: readonly ParkedPod[], etcd: SavedData): SavedData {
  const uids = new Set<unknown>(pods.map(({ uid }) => uid));
  return { ...etcd, keys: etcd.keys.filter(({ value }) => !uids.has(valueAt(value, ['involvedObject', 'uid']))) };
}
