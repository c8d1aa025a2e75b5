// Starts copies of the user's cluster from a snapshot of its present. Their cost does not depend on the cluster's age.
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { type Snapshot, takeSnapshot } from '../../../cluster/time/snapshots/snapshot.ts';
import { startSnapshot } from '../../../cluster/time/snapshots/start-snapshot.ts';
import { isDown } from '../../../explain/judge/settled/workload-state.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { until, untilProgramsRun, workloadsOf } from '../../runner/waiting.ts';
import type { ResultNote } from '../result/notes.ts';
import { passing, CopyRun, type Steps } from '../run/copy-run.ts';
import { userObjects } from './concerned.ts';

/** All that What if reads from the user's cluster. */
export interface Present {
  readonly options: ClusterOptions;
  readonly snapshot: Snapshot;
  readonly looks: Cluster['diagrams']['looks']['all'];
  /**
   * The keys of the user's objects, by their state. `troubled` also has those whose containers have restarted lately.
   */
  readonly objects: Readonly<Record<'working' | 'broken' | 'troubled', readonly string[]>>;
  readonly notes: readonly ResultNote[];
}

/** The kubelets need this long to report that the containers have started again. */
const REPORT_SECONDS = 3;

/** Returns a sentence if no copy can stand for this cluster. */
export function presentOf(cluster: Cluster, options: ClusterOptions): Present | string {
  const snapshot = cluster.apiServer === 'up' ? takeSnapshot(cluster) : undefined;
  if (snapshot === undefined) return 'The API server does not answer, so a copy could not take an edit either.';
  if (cluster.inputs.some(({ input }) => input.type === 'reply'))
    return 'Your cluster depends on a server on your computer, which a copy must not call.';
  const judged = [...userObjects(cluster)].flatMap(([key, object]) => {
    const why = cluster.why(key);
    return why === undefined ? [] : { key, object, why };
  });
  const keysOf = (isWanted: (each: (typeof judged)[number]) => boolean): readonly string[] =>
    judged.filter(isWanted).map(({ key }) => key);
  const objects = {
    working: keysOf(
      ({ object, why }) => workloadOf(object) !== undefined && !isDown(object) && why.verdict !== 'broken',
    ),
    broken: keysOf(({ why }) => why.verdict === 'broken'),
    troubled: keysOf(({ why }) => why.verdict === 'broken' || (hasFinding(why) && why.cause?.container !== undefined)),
  };
  const faults = cluster.faults.active.map(({ plan }): ResultNote => {
    const text = `Both copies begin with your fault: ${plan.title}. A fault in a container ends with its pod, whatever the edit is.`;
    return { text, brief: 'with your active faults' };
  });
  return { options, snapshot, objects, looks: cluster.diagrams.looks.all, notes: faults };
}

/** Copies of one variant have the same history until one of them gets the edit. */
export function* startCopy({ options, snapshot, looks, objects }: Present, variant: number): Steps<CopyRun> {
  const state = { ...snapshot.state, starts: snapshot.state.starts + variant };
  const { cluster } = yield* startSnapshot(options, { ...snapshot, state });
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
