// Decides how long a cluster runs before its workloads are judged. Each wait yields seconds, and its caller runs the
// cluster for so long.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { type ContainerRecord, containerTable, doingAt } from '../../components/node/runtime/container-table.ts';
import { isDown, isSettled } from '../../explain/judge/settled/workload-state.ts';
import { isMakingProgress } from '../../explain/judge/why-types.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';

/** What a wait looks at. */
export interface Watched {
  readonly cluster: Cluster;
  /** The application's objects, as `plural/namespace/name`. */
  readonly keys: readonly string[];
  /** How often it looks. */
  readonly stepSeconds: number;
}

export type Wait<Result = void> = Generator<number, Result>;

/** `stalled`: the pods have stopped changing. `too-slow`: they kept changing until the time was up. */
export type WaitEnd = 'reached' | 'stalled' | 'too-slow';

/** Without a readiness probe, a pod is ready before its program has crashed. Load balancers need as long. */
const START_SECONDS = 25;
/** Enough for a pull, a disk, and the first restarts of a pod that waits for another. */
const BASE_PATIENCE_SECONDS = 120;
/** A Job shows no progress while it works, or while its script retries. */
const MAX_JOB_SECONDS = 300;
/** The longest wait for one more ready pod, and for all of them. */
const MAX_POD_SECONDS = 600;
const MAX_SECONDS = 3_600;
const RECHECK_SECONDS = 30;
const FILE_REFRESH_SECONDS = 90;

/** Waits until no controller has anything left to do. */
export function untilSettled(watched: Watched): Wait<WaitEnd> {
  return until(watched, () => workloadsOf(watched).every(({ object }) => isSettled(object)));
}

/** Without a readiness probe, a pod is ready before its program has started. */
export function untilProgramsRun(watched: Watched): Wait<WaitEnd> {
  const { cluster } = watched;
  const isStarting = (container: ContainerRecord): boolean =>
    container.config.attempt === 0 && doingAt(container, cluster.nowUs)?.doing === 'starting';
  const containers = (): readonly ContainerRecord[] =>
    cluster.parts.machines.nodes.flatMap((machine) => [...containerTable(machine).containers.values()]);
  return until(watched, () => !containers().some(isStarting));
}

/** The kubelet brings the new data of a ConfigMap or Secret into a running pod within this time. */
export function* untilFilesArrive(): Wait {
  yield FILE_REFRESH_SECONDS;
}

/** Gives programs the time to start and to crash. */
export function* untilStarted(watched: Watched): Wait {
  yield* untilProgramsRun(watched);
  yield START_SECONDS;
}

/**
 * Waits until the condition holds, or until no pod has reached a new state for longer than the settings of the
 * workloads explain.
 */
export function* until(watched: Watched, isReached: () => boolean): Wait<WaitEnd> {
  const { cluster, stepSeconds } = watched;
  const workloads = workloadsOf(watched);
  const patience = workloads.reduce((most, workload) => Math.max(most, patienceSeconds(workload, cluster)), 0);
  const hasJobs = workloads.some(({ object, spec }) => spec.restartPolicy !== 'Always' && object.kind !== 'CronJob');
  const states = new Set<string>();
  const readyPods = new Set<string | undefined>();
  const limitAfter = (seconds: number): number => Math.min(MAX_SECONDS, seconds + MAX_POD_SECONDS + patience);
  let limit = limitAfter(0);
  let quiet = 0;
  for (let passed = 0; passed < limit; passed += stepSeconds) {
    yield stepSeconds;
    if (isReached()) return 'reached';
    const before = { states: states.size, readyPods: readyPods.size };
    const pods = cluster.parts.store.listAt<Pod>('pods');
    for (const pod of pods) states.add(stateOf(pod));
    for (const pod of pods) if (!runsOnce(pod) && isPodReady(pod)) readyPods.add(pod.metadata.uid);
    if (readyPods.size > before.readyPods) limit = limitAfter(passed);
    const isWorking = hasJobs && passed < MAX_JOB_SECONDS && pods.some((pod) => runsOnce(pod) && isPodReady(pod));
    if (states.size > before.states) quiet = 0;
    else if (!isWorking) quiet += stepSeconds;
    if (quiet <= patience) continue;
    if (passed > MAX_POD_SECONDS || !isStillStarting(watched)) return 'stalled';
    quiet -= RECHECK_SECONDS;
  }
  return 'too-slow';
}

export function workloadsOf({ cluster, keys }: Pick<Watched, 'cluster' | 'keys'>): readonly Workload[] {
  return keys.flatMap((key) => cluster.objectAt(key) ?? []).flatMap((object) => workloadOf(object) ?? []);
}

/** The key under which the cluster stores an object: `plural/namespace/name`. */
export function storeKeyOf(
  { parts }: Cluster,
  { apiVersion, kind, metadata: { namespace, name } }: KubeObject,
): string {
  return [parts.store.catalog.kindOf(apiVersion, kind)?.collection, namespace ?? [], name].flat().join('/');
}

function runsOnce({ spec }: Pod): boolean {
  return spec.restartPolicy !== 'Always';
}

/** A Job that keeps failing makes new pods, which is no progress. */
function stateOf(pod: Pod): string {
  return `${runsOnce(pod) ? '' : pod.metadata.uid} ${pod.status?.phase} ${isPodReady(pod)}`;
}

function isStillStarting(watched: Watched): boolean {
  const { cluster } = watched;
  return workloadsOf(watched).some(({ object }) => {
    const why = isDown(object) ? cluster.why(storeKeyOf(cluster, object)) : undefined;
    return why !== undefined && isMakingProgress(why);
  });
}

/** How long one of its pods may stay in one state. */
function patienceSeconds(workload: Workload, cluster: Cluster): number {
  return BASE_PATIENCE_SECONDS + (workload.spec.terminationGracePeriodSeconds ?? 0) + startSeconds(workload, cluster);
}

/** How much of a pod's start its images, its probes and `minReadySeconds` explain. */
export function startSeconds({ object, containers }: Workload, { parts }: Cluster): number {
  const waits = containers.flatMap(({ container: { image = '', startupProbe, readinessProbe } }) => {
    const found = parts.images.find(image);
    const startMs =
      found !== undefined && 'definition' in found ? found.definition.startMs + found.definition.extraPullMs : 0;
    const ofProbes = [startupProbe, readinessProbe].map(
      (probe) => (probe?.initialDelaySeconds ?? 0) + (probe?.periodSeconds ?? 0) * (probe?.successThreshold ?? 1),
    );
    return [startMs / 1000, ...ofProbes];
  });
  return waits.reduce((sum, seconds) => sum + seconds, Number(valueAt(object, ['spec', 'minReadySeconds']) ?? 0));
}
