// Finds out whether a deletion has made the current task unsolvable: its solution works on a copy of the cluster
// before, and fails after.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { type ReplayEnd, replaySteps } from '../../../cluster/time/replay.ts';
import type { SavedDisk } from '../../computer/saved-disk.ts';
import { nextCommand } from './commands.ts';
import type { Lesson } from '../lesson.ts';
import { LessonRun, startHeadless, strict, WAIT_LIMIT_US } from '../lesson-run.ts';
import type { Progress } from '../progress.ts';
import { givenCommands } from '../submission.ts';
import { WorkBudget } from '../work-budget.ts';
import { BEFORE_RELOAD, type Deletion } from './deletions.ts';

/** It yields often, so that the learner's cluster keeps running. */
export type Search<Result> = Generator<void, Result>;

/** The cluster in which a replay to `end` begins. */
export type ClusterFor = (end: ReplayEnd) => Cluster;

/** The learner's computer as the solutions of the earlier tasks leave it. */
interface Desk {
  readonly files: Lesson['files'];
  readonly disk?: SavedDisk;
}

/** Each command costs up to two copies of the cluster. */
const MAX_COMMANDS = 6;
/** A little more than the default grace period of a pod. */
const STOPPING_US = 35_000_000;
const knownDesks = new WeakMap<Lesson, readonly Desk[]>();

/**
 * Returns what the command that did the harm has deleted. Empty if the task can still be solved, or fails for another
 * reason.
 */
export function* findLoss(
  progress: Progress,
  deletions: readonly Deletion[],
  clusterFor: ClusterFor,
): Search<readonly Deletion[]> {
  const { cluster, current, lesson } = progress;
  const [inputs, now] = [[...cluster.inputs], cluster.eventCount];
  const desks = yield* desksOf(lesson, current);
  const known = new Map<number, boolean>();
  function* isSolvableAt(eventCount: number): Search<boolean> {
    if (known.has(eventCount)) return known.get(eventCount) === true;
    const copy = clusterFor({ eventCount });
    yield* replaySteps(copy, inputs, { eventCount });
    copy.computerCalls.endReplayed();
    const copied = progress.copyFor(copy);
    copied.follow(copy);
    yield* waitForDeletedPods(copied);
    known.set(eventCount, yield* solves(copied, current, desks[copied.current] ?? { files: lesson.files }));
    return known.get(eventCount) === true;
  }
  if (yield* isSolvableAt(now)) return [];
  const places = [...new Set(deletions.map(({ at }) => at))].filter((at) => at !== BEFORE_RELOAD);
  for (const at of new Set([...places.slice(1 - MAX_COMMANDS).reverse(), ...places.slice(0, 1)])) {
    if (!(yield* isSolvableAt(at))) continue;
    return (yield* isSolvableAt(nextCommand(inputs, at)?.eventCount ?? now))
      ? []
      : deletions.filter((each) => each.at === at);
  }
  // No copy reaches back to before a reload, so those deletions stay suspect unless they were cleared then.
  return deletions.filter(({ at, verdict }) => at === BEFORE_RELOAD && (verdict?.task !== current || verdict.isNeeded));
}

/**
 * A deleted pod may answer for some more seconds, as CoreDNS does. That is enough for a script, but not for a learner.
 */
function* waitForDeletedPods(progress: Progress): Search<void> {
  const { cluster } = progress;
  const endUs = cluster.nowUs + STOPPING_US;
  while (cluster.parts.store.listAt('pods').some(({ metadata }) => metadata.deletionTimestamp !== undefined)) {
    for (const { revision } = cluster; cluster.revision === revision; yield progress.observe())
      if (progress.waitsForAnswer || cluster.nowUs >= endUs || !cluster.step()) return;
  }
}

/** A command may fail because the learner has already run it. So only the goals count. */
function* solves(progress: Progress, last: number, { files, disk }: Desk): Search<boolean> {
  const { cluster } = progress;
  const budget = new WorkBudget(progress, () => 0);
  const run = new LessonRun(progress, files, budget);
  if (disk !== undefined) run.loadDisk(disk);
  for (let task = progress.task; task !== undefined && progress.current <= last; task = progress.task) {
    const { current } = progress;
    if (current === last && task.goals.length === 0)
      return run.type(strict(task.question?.outcome ?? '')).exitCode === 0;
    run.answerRightly();
    for (const script of task.solution === '' ? givenCommands(task) : [task.solution]) yield void run.type(script);
    const endUs = cluster.nowUs + WAIT_LIMIT_US;
    const isOver = (): boolean =>
      progress.current > last || (progress.current > current && (progress.waitsForAnswer || cluster.idle));
    while (!isOver() && cluster.nowUs < endUs && budget.step() && cluster.step()) yield progress.observe();
    if (progress.current === current) return false;
  }
  return true;
}

function* desksOf(lesson: Lesson, task: number): Search<readonly Desk[]> {
  const desks: Desk[] = [{ files: lesson.files }];
  const known = knownDesks.get(lesson) ?? desks;
  if (task < known.length) return known;
  const run = startHeadless(lesson, lesson.files, {});
  while (desks.length <= task) {
    yield;
    if (run.progress.current < desks.length) run.solve();
    desks.push({ files: { ...lesson.files, ...run.changedFiles }, disk: run.disk });
  }
  knownDesks.set(lesson, desks);
  return desks;
}
