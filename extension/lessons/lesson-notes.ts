// Notes a running lesson or drill: in the window for a reload, in the learner's progress, and at its end as an attempt.
import { hasLesson } from '../activity/activity.ts';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { Attempt, Learner } from '../../lab-cluster/features/paths/course-types.ts';
import { daysSince, isSolved, latestResults } from '../../lab-cluster/features/paths/results.ts';
import { newMisses } from './new-misses.ts';
import type { NotedLesson } from './noted-lesson.ts';
import type { ProgressStore } from './progress-store.ts';
import type { RunningLesson } from './running-lesson.ts';
import type { CourseServices } from './services.ts';
import { savedIndex } from '../../lab-cluster/migrations/moved-tasks.ts';

export function noteForReload(
  { entry, drill, record, hasOwnObjects, isOver, attempt }: RunningLesson,
  { activities }: CourseServices,
): void {
  const { current } = activities;
  if (!hasLesson(current) || current.lesson.id !== entry.id) return;
  const lesson: NotedLesson = {
    id: entry.id,
    drill: drill?.save(),
    title: entry.title,
    task: record.task,
    hasOwnObjects,
    isOver,
    attempt,
  };
  activities.note({ ...current, lesson });
}

export function noteProgress(running: RunningLesson, progress: ProgressStore): void {
  const { entry, record, isOver, commands, state } = running;
  progress.note(entry.id, { ...record, missed: newMisses(running, progress.of(entry.id), Date.now()) });
  // A look at a step does not move the learner's place on Home.
  const step = stepIdOf(entry);
  const isTried = commands.length > 0 || state.current > 0 || state.tasks[0]?.answer !== undefined;
  if (isTried || progress.learner.stopped?.step === step) progress.noteStopped(step, isOver ? undefined : record.task);
}

/** The result is listed at once, because the learner may stop the cluster before it has sent their work. */
export async function noteAttempt(
  running: RunningLesson,
  progress: ProgressStore,
  { lab }: CourseServices,
): Promise<void> {
  const [attempt, { state }] = [attemptOf(running, progress.learner), running];
  void progress.remember(attempt, { state, work: {} });
  const [work, files] = await Promise.all([
    lab.call('lessonWork', null).catch(() => undefined),
    running.drill && running.files.read().catch(() => undefined),
  ]);
  if (work !== undefined && 'text' in work)
    await progress.remember(attempt, { state, work: { 0: work.text }, ...(files && { files }) });
}

function attemptOf({ entry, lesson, state, drill, attempt, taskCount }: RunningLesson, learner: Learner): Attempt {
  const step = stepIdOf(entry);
  const doneTasks = learner.records[entry.id]?.doneTasks ?? [];
  const goals = lesson.tasks.slice(0, taskCount).flatMap((task, index) =>
    task.goals.map(({ title, points }, goal) => {
      return {
        title,
        points,
        isMet:
          drill === undefined
            ? doneTasks.includes(savedIndex(entry.id, lesson, index))
            : state.tasks[0]?.goals[goal]?.isMet === true,
      };
    }),
  );
  const sum = (counted: typeof goals): number => counted.reduce((total, { points }) => total + points, 0);
  const score = drill?.state.score ?? { points: sum(goals.filter(({ isMet }) => isMet)), maxPoints: sum(goals) };
  const usedSolution = attempt.usedSolution || (drill !== undefined && hasMissedToday(learner, step));
  const result = { step, ...score, goals, hints: (drill?.state ?? attempt).hints.length, usedSolution };
  // Every learner gets the same cluster.
  return { id: attempt.id, atMs: Date.now(), seed: 1, results: [result] };
}

/** The page after a drill shows its solution. */
function hasMissedToday(learner: Learner, step: string): boolean {
  const last = latestResults(learner).get(step);
  const today = { nowMs: Date.now(), offsetMinutes: new Date().getTimezoneOffset() };
  return last !== undefined && (last.usedSolution || !isSolved(last)) && daysSince(last.attempt.atMs, today) === 0;
}
