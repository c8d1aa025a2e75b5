// Handles the tasks that the progress shows as done, although their work isn't kept. Settings Sync and older progress
// files cause that.
import { listed } from '../../lab-cluster/base/text/phrases.ts';
import { marksBefore, marksOf } from '../../lab-cluster/features/hand-in/lesson-marks.ts';
import { outlinesOf } from '../../lab-cluster/features/hand-in/marks/points.ts';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import type { LessonRecord } from '../../lab-cluster/features/paths/course-types.ts';
import type { Lesson } from '../../lab-cluster/index.ts';
import type { TasksToRepeat } from '../../webview/home/teach/protocol.ts';
import type { AttemptStore } from '../home/attempt-store.ts';
import type { KeptWork } from './kept-work.ts';
import { hasSeenSolution } from './opened-solutions.ts';

const LOAD_AGAIN =
  'If you worked on another computer, you can instead save a new copy of your progress there, and load it here.';

/** The indexes of such tasks, if they earn points. */
export function unrecordedTasks(
  { tasks }: Lesson,
  { doneTasks }: LessonRecord,
  works: readonly KeptWork[],
): readonly number[] {
  const isRecorded = (task: number): boolean => works.some(({ marks }) => marks[task]?.status === 'done');
  const earnsPoints = (task: number): boolean =>
    tasks[task]?.isOptional !== true && (tasks[task]?.goals.length ?? 0) > 0;
  return doneTasks.filter((task) => earnsPoints(task) && !isRecorded(task));
}

/**
 * The review of a finished attempt has its work too. It doesn't say which solutions of a lesson were opened, or what
 * the goals once were.
 */
export async function worksOfReviews(
  attempts: AttemptStore,
  step: string,
  lesson: Lesson,
): Promise<readonly KeptWork[]> {
  const works: KeptWork[] = [];
  for (const { id, results } of attempts.all) {
    const result = results.find((each) => each.step === step);
    if (result === undefined) continue;
    const { state, work: { 0: text } = {} } = (await attempts.details(id).catch(() => undefined)) ?? {};
    const sawSolution = hasSeenSolution(attempts.all, step, id);
    if (state === undefined || text === undefined || (sawSolution && lesson.kind === 'lesson')) continue;
    if (revisionOf(text) !== lesson.revision) continue;
    const firstOwnTask = state.tasks.findIndex(({ status }) => status !== 'skipped');
    const marks = marksOf(state, marksBefore(firstOwnTask, []), 0);
    works.push({
      attempt: id,
      text,
      marks,
      tasks: outlinesOf(lesson),
      hints: result.hints,
      solutions: sawSolution ? [0] : [],
    });
  }
  return works;
}

export function repetitionOf({ kind }: Lesson, tasks: readonly number[]): TasksToRepeat | undefined {
  const [first] = tasks;
  if (first === undefined) return undefined;
  const numbers = tasks.map((task) => String(task + 1));
  const [name, pronoun] = tasks.length === 1 ? ['task', 'it'] : ['tasks', 'them'];
  const subject = kind === 'drill' ? 'this drill' : `${name} ${listed(numbers, numbers.length)}`;
  return {
    title: `Please repeat ${subject}.`,
    reason: `You’ve done ${pronoun} before, but this computer has no record of your commands, so your teacher can’t grade ${pronoun}. ${LOAD_AGAIN}`,
    button: kind === 'drill' ? 'Start the drill again' : `Start again at task ${first + 1}`,
    task: first,
  };
}

function revisionOf(text: string): string | undefined {
  try {
    return readWork(text).revision;
  } catch {
    return undefined;
  }
}
