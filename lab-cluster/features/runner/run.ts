// An application that runs in a cluster of its own. It decides when nothing is left to happen, and keeps what was still
// pending then. Its waits yield seconds. A subclass runs the cluster for so long, because each command has other things
// to do meanwhile.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { isSettled } from '../../explain/judge/settled/workload-state.ts';
import { isLasting } from '../../explain/view-model/problem-rows.ts';
import { storeKeyOf, until, type Wait, workloadsOf } from './waiting.ts';
import { isActiveCronJob, isJudged, type StartedJob, startJobOf } from './watch/cron-jobs.ts';
import { MemoryWatch } from './watch/memory-watch.ts';
import { type Pending, WATCH_LIMIT_SECONDS } from './watch/pending.ts';
import { Schedule, type WatchOptions } from './watch/schedule.ts';
import { watchedContainers } from './watch/watched-containers.ts';

export const STEP_SECONDS = 5;
/** A Job that has just begun its next attempt doesn't show why the earlier ones failed. */
const ATTEMPT_SECONDS = 10;
/** Restarts and retries give a container its time anew, but never for longer than this. */
const MAX_WATCH_SECONDS = 3 * WATCH_LIMIT_SECONDS;
/** `kubelab run` shows a start, so it only waits for what comes soon after. */
const BRIEF: WatchOptions = { limitSeconds: 480, loopSeconds: 0 };

/** For a cluster that the user has filled, and that is idle. It starts no Job. */
export function untilProbesHaveRun(cluster: Cluster, objects: readonly KubeObject[]): Wait<unknown> {
  const keys = objects.filter(({ kind }) => kind !== 'CronJob').map((object) => storeKeyOf(cluster, object));
  return new Run(cluster).watchContainers(keys, BRIEF);
}

export class Run {
  readonly cluster: Cluster;
  readonly api: ClusterApi;
  readonly memory: MemoryWatch;
  /** What was still open when each workload was last watched. */
  pending: readonly Pending[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.api = new ClusterApi(cluster);
    this.memory = new MemoryWatch(cluster);
  }

  /**
   * Runs until every probe has run, every scheduled exit has come, and each CronJob has had one Job. Call it when the
   * workloads have started. `keys` are those of the application's objects, as `plural/namespace/name`.
   */
  *untilNothingIsLeft(keys: readonly string[], options: WatchOptions = {}): Wait {
    const { cluster } = this;
    const jobs = yield* this.runCronJobs(keys);
    const watched = [...keys.filter((key) => !key.startsWith('cronjobs/')), ...jobs.map(({ key }) => key)];
    const open = [...(yield* this.watchContainers(watched, options))];
    if (watched.some((key) => this.#isRetrying(key))) yield ATTEMPT_SECONDS;
    for (const job of jobs) {
      const isExplained = open.some(({ workload }) => workload.metadata.uid === job.cronJob.metadata.uid);
      if (!isExplained && !isJudged(cluster, job))
        open.push({ type: 'cron-job', workload: job.cronJob, container: undefined });
    }
    const others = this.pending.filter(({ workload }) => !keys.includes(storeKeyOf(cluster, workload)));
    this.pending = [...others, ...open];
  }

  /** Starts one Job of each CronJob, and waits until these Jobs have ended or have stopped making progress. */
  *runCronJobs(keys: readonly string[]): Wait<readonly StartedJob[]> {
    const { cluster, api } = this;
    const cronJobs = keys.flatMap((key) => cluster.objectAt(key) ?? []).filter(isActiveCronJob);
    const jobs = cronJobs.map((cronJob) => startJobOf(cluster, api, cronJob));
    yield* this.#untilDecided(jobs.map(({ key }) => key));
    return jobs;
  }

  /** Only waits, and changes nothing in the cluster. Returns what is still pending. */
  *watchContainers(keys: readonly string[], options: WatchOptions = {}): Wait<readonly Pending[]> {
    const { cluster } = this;
    const schedule = new Schedule(cluster, keys, this.memory, options);
    const endUs = cluster.nowUs + MAX_WATCH_SECONDS * 1e6;
    let outlook = schedule.look();
    while (outlook.isBusy && cluster.nowUs < endUs) {
      const before = this.#runningContainers(keys);
      for (; outlook.isBusy && cluster.nowUs < endUs; outlook = schedule.look()) yield STEP_SECONDS;
      // A slow init container may have ended, so that the other containers only start now.
      if (this.#runningContainers(keys) !== before) yield* this.#untilDecided(keys);
      outlook = schedule.look();
    }
    return outlook.pending;
  }

  /** Waits until each workload has settled, or has a problem that lasts. */
  *#untilDecided(keys: readonly string[]): Wait {
    const { cluster } = this;
    const watched = { cluster, keys, stepSeconds: STEP_SECONDS };
    const isDecided = (): boolean =>
      workloadsOf(watched).every(
        ({ object }) => isSettled(object) || isLasting(cluster.why(storeKeyOf(cluster, object))),
      );
    if (!isDecided()) yield* until(watched, isDecided);
  }

  /** Changes when one of their containers starts or ends. */
  #runningContainers(keys: readonly string[]): string {
    const containers = watchedContainers(this.cluster, keys);
    return containers.map(({ running }) => running?.id).join();
  }

  #isRetrying(key: string): boolean {
    return key.startsWith('jobs/') && this.cluster.why(key)?.cause?.name === 'starting';
  }
}
