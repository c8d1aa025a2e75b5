// Grades a submission: does what its files say in the lesson's cluster, and reports each goal.
import { earnedPoints, type Lesson, type LessonTask } from './lesson.ts';
import { LessonRun, solvedRun, startHeadless } from './lesson-run.ts';
import { gradeFolder } from './milestone/grade-folder.ts';
import { isChecked } from './milestone/requirement.ts';
import { withCause } from './misses/cause.ts';
import type { Progress } from './progress.ts';
import { givenCommands, needsTerminal, readSubmission, type Submission } from './submission.ts';
import { WorkBudget } from './work-budget.ts';

export interface GradedTask {
  readonly title: string;
  /** The end of what the submission's commands printed. */
  readonly output: string;
  /** Why the task does not count. */
  readonly skipped: string | undefined;
  readonly goals: readonly (GoalResult & {
    readonly title: string;
    readonly points: number;
    readonly earned: number;
  })[];
}

interface GoalResult {
  readonly isMet: boolean;
  readonly found: string;
}

interface TaskResult {
  readonly output: string;
  readonly goals: readonly GoalResult[];
  /** The lesson's solution ran instead of the submission. */
  readonly isLeftOut: boolean;
}

const MAX_OUTPUT = 20_000;
/** How long a learner watches after each step. */
const WATCHING_MS = 20_000;
const NOTHING_TO_RUN = 'The submission has no solution.sh, no task-N.sh and no manifest.';
const UNCHANGED =
  "The submission has only the lesson's own manifests. Change them, or hand in the commands as solution.sh.";
const TOO_MUCH_WORK = 'This goal was not reached, because the submission exceeded its simulation limit.';

/** Questions, and optional tasks that are not done, are left out. `cpuMs` reads the real CPU time. */
export function grade(
  lesson: Lesson,
  files: Readonly<Record<string, string>>,
  cpuMs?: () => number,
): readonly GradedTask[] {
  if (lesson.tasks.some(isChecked))
    return gradedTasks(
      gradedPart(lesson),
      [{ output: '', goals: gradeFolder(lesson, files), isLeftOut: false }],
      () => undefined,
    );
  const submission = readSubmission(lesson, files);
  if (submission.scripts.every((script) => script === '')) return failAll(lesson, NOTHING_TO_RUN);
  const results = resultsOf(lesson, submission, cpuMs);
  const hasPassed = (index: number): boolean => results[index]?.goals.every(({ isMet }) => isMet) === true;
  const skipped = (task: LessonTask, index: number): string | undefined => {
    if (results[index]?.isLeftOut) return 'This task needs commands, and the submission has only manifests.';
    if (!submission.hasOnlyManifests || hasPassed(index)) return undefined;
    return laterUses(lesson, index).some(hasPassed)
      ? `${task.open} has passed a later task, which changes it again.`
      : undefined;
  };
  const isOwnWork = (task: LessonTask, index: number): boolean =>
    submission.hasOwnManifest[index] === true && skipped(task, index) === undefined;
  const hasEarned = (task: LessonTask, index: number): boolean =>
    skipped(task, index) === undefined && results[index]?.goals.some(({ isMet }) => isMet) === true;
  if (submission.hasOnlyManifests && !lesson.tasks.some(isOwnWork) && lesson.tasks.some(hasEarned))
    return failAll(lesson, UNCHANGED);
  return gradedTasks(lesson, results, skipped);
}

/** The grade of a submission that cannot be run. */
export function failAll(lesson: Lesson, reason: string): readonly GradedTask[] {
  const graded = gradedPart(lesson);
  return gradedTasks(
    graded,
    graded.tasks.map((task) => failed(task, reason)),
    () => undefined,
  );
}

/** Of a milestone, a folder can only meet the requirements. */
function gradedPart(lesson: Lesson): Lesson {
  return lesson.tasks.some(isChecked) ? { ...lesson, tasks: lesson.tasks.filter(isChecked) } : lesson;
}

function failed({ goals }: LessonTask, found: string): TaskResult {
  return { output: '', goals: goals.map(() => ({ isMet: false, found })), isLeftOut: false };
}

function gradedTasks(
  lesson: Lesson,
  results: readonly TaskResult[],
  skipped: (task: LessonTask, index: number) => string | undefined,
): readonly GradedTask[] {
  return lesson.tasks
    .map((task, index) => {
      const { output = '', goals = [] } = results[index] ?? {};
      const earned = earnedPoints(task.goals, goals);
      return {
        title: task.title,
        output,
        skipped: skipped(task, index),
        goals: task.goals.map(({ title, points }, at) => {
          const { isMet = false, found = '' } = goals[at] ?? {};
          return { title, points, earned: earned[at] ?? 0, isMet, found };
        }),
      };
    })
    .filter(
      ({ goals }, index) =>
        goals.length > 0 && (lesson.tasks[index]?.isOptional !== true || goals.every(({ isMet }) => isMet)),
    );
}

function resultsOf(
  lesson: Lesson,
  { files, scripts, hasOnlyManifests }: Submission,
  cpuMs?: () => number,
): readonly TaskResult[] {
  // The outcomes of questions and the solutions need the lesson's own files.
  const { progress } = startHeadless(lesson);
  const budget = new WorkBudget(progress, () => solvedRun(lesson).steps, cpuMs);
  const author = new LessonRun(progress, lesson.files, budget);
  const learner = new LessonRun(progress, { ...lesson.files, ...files }, budget);
  const answer = (): void => {
    if (scripts[progress.current] === '' && !hasOnlyManifests) author.answerRightly();
  };
  const hasFileTask = lesson.tasks.some((task) => task.goals.length > 0 && !needsTerminal(task));
  return lesson.tasks.map((task, index) => {
    if (budget.isUsedUp && progress.current <= index) return failed(task, TOO_MUCH_WORK);
    if (progress.current === index) author.answerRightly();
    const script = scripts[index] ?? '';
    // The outcome of the question is the whole task, so the learner's last version of the file would spoil it.
    const isShown = hasOnlyManifests && task.solution === '' && (task.question?.outcome ?? '') !== '';
    const isCommand = hasOnlyManifests && hasFileTask && needsTerminal(task);
    const isRun = script !== '' && !(isShown && laterUses(lesson, index).length > 0);
    let output = isRun ? learner.type(script, answer).output : '';
    for (const given of isRun && hasOnlyManifests && task.open !== undefined ? givenCommands(task) : []) {
      if (progress.current === index) learner.wait(WATCHING_MS);
      if (progress.current === index) output += learner.type(given).output;
    }
    if (!isCommand || isRun) learner.finish(index);
    if (budget.isExceeded && progress.current === index)
      output += 'The cluster was stopped, because it exceeded the simulation limit for a submission.\n';
    const goals = goalsAfterScript(progress, index);
    const isOpen = progress.current === index;
    if (isOpen && hasOnlyManifests && (isCommand || laterUses(lesson, index).length > 0)) author.solve();
    if (progress.current === index) progress.skip(index);
    if (isOpen && hasOnlyManifests && script === '' && !budget.isExceeded)
      output = 'No file of the submission belongs to this task.\n';
    return { output: output.slice(-MAX_OUTPUT), goals, isLeftOut: isCommand && isOpen };
  });
}

/**
 * A drill ends when its goals are met, but the script goes on. Its rules, the goals without points, must still hold
 * after that.
 */
export function goalsAfterScript(progress: Progress, index: number): readonly GoalResult[] {
  const { kind, tasks } = progress.lesson;
  const states = (): readonly GoalResult[] =>
    (progress.state().tasks[index]?.goals ?? []).map((goal) => withCause(goal, progress.cluster));
  const reached = states();
  if (kind !== 'drill' || progress.current !== index + 1 || index !== tasks.length - 1) return reached;
  progress.reopen();
  return states().map((now, at) => (tasks[index]?.goals[at]?.points === 0 ? now : (reached[at] ?? now)));
}

/** The later tasks with goals that open the same file. */
function laterUses({ tasks }: Lesson, index: number): readonly number[] {
  const file = tasks[index]?.open;
  return tasks.flatMap(({ open, goals }, at) =>
    at > index && file !== undefined && open === file && goals.length > 0 ? [at] : [],
  );
}
