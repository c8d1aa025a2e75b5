// Makes the clusters of a replayed lesson in the same way as the lab does for a learner: at a task, after a reload, and
// after a restore.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { applyEarly, applyLasting, delaysResume, lastingFaults } from '../../cluster/faults/lasting-faults.ts';
import { bootLimitUs, createBootCheck } from '../../cluster/observe/boot-check.ts';
import { saveLogs } from '../../cluster/saved/saved-logs.ts';
import { withExactRelease } from '../../cluster/saved/saved-release.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import { stateAtRevision } from '../../cluster/time/earlier-state.ts';
import { historyLimits } from '../../cluster/time/history-limits.ts';
import type { Lesson } from '../course/lesson.ts';
import { optionsOf, prepareAtTask, solvedRun } from '../course/lesson-run.ts';
import { Progress } from '../course/progress.ts';
import { loadAttempts } from '../course/saved-attempts.ts';
import { withStoredStart } from '../course/stored-starts/stored-start.ts';
import { learnerOptions } from './record/work-recorder.ts';
import type { Begin, Run } from './work.ts';

export interface LessonCluster {
  readonly progress: Progress;
  readonly options: ClusterOptions;
}

const RESTART_LIMIT_US = 30_000_000;

export function startedAt(
  lesson: Lesson,
  begin: Begin & { readonly type: 'start' },
  own: Run['options'],
): LessonCluster {
  const fresh = withExactRelease<ClusterOptions>({
    ...optionsOf(lesson),
    ...historyLimits(),
    ...learnerOptions(own),
    hasSharedKeys: true,
  });
  const options = begin.isStored === true ? withStoredStart(lesson, fresh) : fresh;
  const cluster = createCluster(options);
  runAtMost(cluster, bootLimitUs(cluster), createBootCheck(cluster));
  return { progress: prepareAtTask(lesson, cluster, begin.task, begin.files).progress, options };
}

/** Follows `host/keeper.ts`. The faults come from the replayed cluster, so a file cannot leave them out. */
export function reloaded(before: LessonCluster, own: Run['options']): LessonCluster {
  const { lesson, cluster: left } = before.progress;
  const [faults, saved] = [lastingFaults(left), before.progress.save()];
  const state = left.save(undefined, 'all');
  const resume = state && { ...state, files: { ...state.files, ...saveLogs(left.parts) } };
  const options = resumeOptions({ ...before.options, eventsBefore: 0 }, resume, left, own);
  const cluster = createCluster(options);
  const late = applyEarly(cluster, faults);
  const isBooted = createBootCheck(cluster);
  runAtMost(cluster, RESTART_LIMIT_US, () => isBooted() && !delaysResume(cluster, late));
  cluster.parts.packets.requests.discountReload();
  applyLasting(cluster, late);
  cluster.runToIdle(RESTART_LIMIT_US);
  const attempts = loadAttempts(lesson, saved);
  const kept = { ...(attempts && { attempts }), writtenFields: saved.writtenFields ?? [] };
  return { progress: new Progress(lesson, cluster, { solved: () => solvedRun(lesson), ...kept }), options };
}

/** Follows `host/time-travel.ts`. */
export function restored(
  { progress, options: before }: LessonCluster,
  revision: number,
  own: Run['options'],
): LessonCluster {
  const left = progress.cluster;
  const options = resumeOptions(
    { ...before, eventsBefore: left.eventCount },
    stateAtRevision(left, revision),
    left,
    own,
  );
  const cluster = createCluster(options);
  const [isBooted, limitUs] = [createBootCheck(cluster), cluster.nowUs + RESTART_LIMIT_US];
  while (!isBooted() && cluster.nowUs < limitUs && cluster.step());
  progress.follow(cluster);
  return { progress, options };
}

function resumeOptions(
  options: ClusterOptions,
  resume: SavedState | undefined,
  left: Cluster,
  own: Run['options'],
): ClusterOptions {
  if (resume === undefined) throw new Error('its cluster has no state to restart from');
  const { rootCertificate: _, ...kept } = options;
  // The date never goes back.
  const calendarMs = Math.max(own.calendarMs ?? 0, Math.round(left.dateMs - left.nowUs / 1000));
  return withExactRelease<ClusterOptions>({ ...kept, ...learnerOptions(own), calendarMs, resume });
}

function runAtMost(cluster: Cluster, limitUs: number, isDone: () => boolean): void {
  const endUs = cluster.nowUs + limitUs;
  while (!isDone()) {
    if ((cluster.nextUs() ?? Number.POSITIVE_INFINITY) > endUs) return cluster.runUntil(endUs);
    cluster.step();
  }
}
