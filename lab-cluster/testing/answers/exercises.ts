// Gives exam tasks, drills and the tasks of lessons one form: a text, a solution, kept answers, and a way to grade a
// script.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { createRng } from '../../base/sim/rng.ts';
import { lessonAt } from '../../cli/lesson-folder.ts';
import { goalsAfterScript } from '../../features/course/grade.ts';
import type { Goal, Lesson } from '../../features/course/lesson.ts';
import { failureOf, startHeadless } from '../../features/course/lesson-run.ts';
import { runnable } from '../../features/course/solution/runnable.ts';
import { needsAction } from '../../features/course/try-cheats.ts';
import type { GoalResult } from '../../features/exam/grading/grade-task.ts';
import { sit } from '../../features/exam/tasks/check-task.ts';
import { type ExamTask, readTask } from '../../features/exam/tasks/read-task.ts';
import type { Samples } from '../../features/exam/tasks/task-start.ts';
import { drawValues, withValues } from '../../features/exam/tasks/values.ts';
import { samplesIn } from '../exam/exam-tasks.ts';
import { type KeptAnswers, readAnswers } from './kept-answers.ts';

export interface Exercise extends KeptAnswers {
  /** `task/canary`, `drill/api-refuses`, or `lesson/dns/2` for the second task. */
  readonly name: string;
  readonly text: string;
  readonly solution: string;
  readonly goals: readonly Goal[];
  /**
   * Runs a script in a new cluster. With `like`, it gets about as much time as that attempt took, and is not graded if
   * it fails.
   */
  attempt(script: string, like?: Attempt): Attempt;
}

export interface Attempt {
  readonly output: string;
  readonly failure: string | undefined;
  readonly results: readonly GoalResult[];
  readonly hasFullMarks: boolean;
  /** Simulated time: of the script, and from its end to the grade. */
  readonly scriptMs: number;
  readonly settleMs: number;
}

const FOLDERS = { task: 'exam-tasks', drill: 'drills', lesson: 'lessons' };
const SPARE_SCRIPT_MS = 45_000;
const SPARE_SETTLE_MS = 10_000;
const LESSON_SETTLE_MS = 600_000;

/** The file or folder of each step, by a name such as `drill/api-refuses`. `course`: the folder `walkthroughs`. */
export function stepsIn(course: string): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(FOLDERS).flatMap(([kind, folder]) =>
      readdirSync(path.join(course, folder))
        .sort()
        .map((file) => [`${kind}/${file.replace(/^\d+-|\.yaml$/g, '')}`, path.join(course, folder, file)] as const),
    ),
  );
}

/** Throws an error if the step or its answers cannot be read. Only exam tasks use the seed. */
export function exercisesOf(course: string, step: string, seed = 1): readonly Exercise[] {
  const source = stepsIn(course).get(step) ?? step;
  const file = path.join(course, '../lab-cluster/testing/answers', `${step.replace('/', 's/')}.yaml`);
  const answers = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (!step.startsWith('task/'))
    return lessonExercises(step, source, parse(answers) as Readonly<Record<number, unknown>> | null);
  const [name, text] = [path.basename(step), readFileSync(source, 'utf8')];
  const read = readTask(name, text, seed);
  if ('problems' in read) throw new Error(read.problems.join('; '));
  const { task } = read;
  const values = drawValues((parse(text) as { readonly values?: unknown }).values ?? {}, createRng(seed, name), []);
  const { solution } = task;
  const samples = task.install.length === 0 ? {} : samplesIn(course);
  const attempt: Exercise['attempt'] = (script, like) => attemptTask(task, samples, script, like);
  return [
    {
      name: step,
      text: task.text,
      goals: task.goals,
      solution,
      attempt,
      ...readAnswers(parse(withValues(answers, values, [])), solution),
    },
  ];
}

function lessonExercises(
  step: string,
  folder: string,
  answers: Readonly<Record<number, unknown>> | null,
): readonly Exercise[] {
  const lesson = lessonAt(folder);
  const isDrill = lesson.kind === 'drill';
  return lesson.tasks.flatMap(({ text, goals, solution }, index): readonly Exercise[] => {
    if (goals.length === 0 || !needsAction({ solution })) return [];
    const attempt: Exercise['attempt'] = (script, like) => attemptLesson(lesson, index, script, like);
    const kept = readAnswers(isDrill ? answers : answers?.[index + 1], solution);
    return [{ name: isDrill ? step : `${step}/${index + 1}`, text, goals, solution, attempt, ...kept }];
  });
}

function attemptTask(task: ExamTask, samples: Samples, script: string, like: Attempt | undefined): Attempt {
  const candidate = sit(task, samples);
  const { cluster } = candidate;
  const startUs = cluster.nowUs;
  const typed = candidate.type(runnable(script), like && like.scriptMs + SPARE_SCRIPT_MS);
  const [failure, endUs] = [failureOf(typed), cluster.nowUs];
  const results = like !== undefined && failure !== undefined ? [] : candidate.grade(like?.settleMs);
  const hasFullMarks = results.length > 0 && results.every(({ isMet }) => isMet);
  return {
    output: typed.output,
    failure,
    results,
    hasFullMarks,
    scriptMs: (endUs - startUs) / 1000,
    settleMs: (cluster.nowUs - endUs) / 1000,
  };
}

function attemptLesson(lesson: Lesson, index: number, script: string, like: Attempt | undefined): Attempt {
  const run = startHeadless(lesson);
  const { progress } = run;
  const { cluster } = progress;
  while (progress.current < index) {
    const problem = run.solve();
    if (problem !== undefined) throw new Error(`an earlier solution ${problem}`);
  }
  if (progress.current === index) run.answerRightly();
  const startUs = cluster.nowUs;
  const typed = run.type(runnable(script));
  const [failure, endUs] = [failureOf(typed), cluster.nowUs];
  const limitMs = like === undefined ? LESSON_SETTLE_MS : failure === undefined ? like.settleMs + SPARE_SETTLE_MS : 0;
  while (progress.current === index && cluster.nowUs < endUs + limitMs * 1000 && cluster.step()) progress.observe();
  const isDone = progress.current > index;
  const results = goalsAfterScript(progress, index);
  const hasFullMarks = isDone && results.every(({ isMet }) => isMet);
  return {
    output: typed.output,
    failure,
    results,
    hasFullMarks,
    scriptMs: (endUs - startUs) / 1000,
    settleMs: (cluster.nowUs - endUs) / 1000,
  };
}
