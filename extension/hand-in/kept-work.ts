// The attempts at one lesson or drill that are kept for a hand-in: which of them count, and how those of two computers
// join. Pure.
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { countedAttempt } from '../../lab-cluster/features/hand-in/lesson-marks.ts';
import { totalOf } from '../../lab-cluster/features/hand-in/marks/points.ts';
import type { NeededPaths } from '../../lab-cluster/features/hand-in/privacy/script-paths.ts';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import type { LessonWork } from '../../lab-cluster/features/hand-in/record/lesson-recorder.ts';
import { startOfAttempt } from '../exams/sitting-attempt.ts';
import { isCount } from '../lessons/saved-progress.ts';
import { isUnfinishedWork, type UnfinishedWork } from './unfinished-work.ts';

export interface KeptWork extends LessonWork {
  readonly attempt: string;
  readonly hints: number;
  /** The tasks whose solutions the learner had opened by then. Releases before 0.10.0 kept none. */
  readonly solutions?: readonly number[];
  /**
   * The hidden files that only the lesson needs, for an export while its folder is closed. Releases before 0.40.0 kept
   * none.
   */
  readonly lessonFiles?: NeededPaths;
  /** Absent if the attempt is over, or a later one has got as far. */
  readonly unfinished?: UnfinishedWork | undefined;
}

export interface ContinuableWork extends KeptWork {
  readonly unfinished: UnfinishedWork;
}

/** Imported work from which a step continues the next time that the learner opens it. */
export interface PendingImport extends ContinuableWork {
  /**
   * A hash of this computer's work on the same task at the time of the import. That work may be replaced without
   * another question.
   */
  readonly replaces?: string | undefined;
}

/** By the step. The latest attempt of each is the last. */
export type Works = ReadonlyMap<string, readonly KeptWork[]>;

/**
 * Puts the attempt last that gives the best marks, because the grader takes from the others only the tasks that the
 * last one skipped. So a learner loses nothing by opening a finished lesson again. Attempts with other goals than the
 * latest result can't be compared.
 */
export function inHandInOrder(step: string, works: readonly KeptWork[]): readonly KeptWork[] {
  const latest = works.findLast(({ marks }) => marks.some(({ status }) => status === 'done')) ?? works.at(-1);
  const comparable = works.filter(({ tasks }) => JSON.stringify(tasks) === JSON.stringify(latest?.tasks));
  const orders = comparable.map((last) => [...works.filter((work) => work !== last), last]);
  const ranked = orders.map((order) => ({ order, ...resultOf(step, order) }));
  return ranked.sort((a, b) => a.points - b.points || a.doneTasks - b.doneTasks).at(-1)?.order ?? [];
}

/** Leaves out the attempts that can neither count any more nor be continued. */
export function worthKeeping(step: string, works: readonly KeptWork[]): readonly KeptWork[] {
  const best = inHandInOrder(step, works).at(-1);
  const lastToDo = (task: number): KeptWork | undefined =>
    works.findLast(({ marks }) => marks[task]?.status === 'done');
  return works.flatMap((work, index) => {
    const { unfinished, ...recorded } = work;
    if (unfinished !== undefined && !works.slice(index + 1).some((later) => hasReached(later, unfinished.task)))
      return [work];
    const mayCount = work === works.at(-1) || work === best || work.marks.some((_, task) => lastToDo(task) === work);
    return mayCount ? [recorded] : [];
  });
}

/** The latest attempt that the learner has left at this task. */
export function unfinishedAt(works: readonly KeptWork[], task: number): ContinuableWork | undefined {
  return works.findLast((work): work is ContinuableWork => work.unfinished?.task === task);
}

/** Of two versions of an attempt, the later one stays. */
export function joinedWorks(own: readonly KeptWork[], added: readonly KeptWork[]): readonly KeptWork[] {
  const byAttempt = new Map(own.map((work) => [work.attempt, work]));
  for (const work of added) if (isLater(work, byAttempt.get(work.attempt))) byAttempt.set(work.attempt, work);
  return [...byAttempt.values()].sort((a, b) => startOfAttempt(a.attempt) - startOfAttempt(b.attempt));
}

export function isKeptWork(work: unknown): work is KeptWork {
  if (!isMap(work)) return false;
  const {
    attempt,
    text,
    hints,
    marks,
    tasks = [],
    solutions = [],
    cut = '',
    lessonFiles = { read: [], present: [] },
  } = work;
  return (
    [attempt, text, cut].every((value) => typeof value === 'string') &&
    isCount(hints) &&
    (work['unfinished'] === undefined || isUnfinishedWork(work['unfinished'])) &&
    isMap(lessonFiles) &&
    [lessonFiles['read'], lessonFiles['present']].every((paths) =>
      isListOf(paths, (path) => typeof path === 'string'),
    ) &&
    isListOf(solutions, isCount) &&
    isListOf(marks, (task) => hasGoals(task, ({ isMet }) => typeof isMet === 'boolean')) &&
    isListOf(tasks, (task) =>
      hasGoals(task, ({ title, points }) => typeof title === 'string' && typeof points === 'number'),
    )
  );
}

/**
 * The recording that has got further is the later one. But the learner may also have edited a file, and done nothing
 * else.
 */
function isLater(work: KeptWork, known: KeptWork | undefined): boolean {
  if (known === undefined) return true;
  const [extent = [], knownExtent = []] = work.text === known.text ? [] : [work.text, known.text].map(extentOf);
  const lead = extent.map((number, index) => number - (knownExtent[index] ?? 0)).find((difference) => difference !== 0);
  return (lead ?? (work.unfinished?.savedMs ?? 0) - (known.unfinished?.savedMs ?? 0)) > 0;
}

/**
 * How far a recording has got, with the most significant number first. Its length can't tell, because removing hidden
 * files shortens it.
 */
function extentOf(text: string): readonly [runs: number, entries: number, endUs: number] {
  try {
    const { runs } = readWork(text);
    return [runs.length, runs.at(-1)?.entries.length ?? 0, runs.at(-1)?.to[1] ?? 0];
  } catch {
    return [0, 0, 0];
  }
}

function hasReached({ unfinished, marks }: KeptWork, task: number): boolean {
  return (unfinished?.task ?? -1) >= task || marks[task]?.status === 'done';
}

/** The marks that a hand-in gets if it has the attempts in this order. */
function resultOf(step: string, order: readonly KeptWork[]): { readonly points: number; readonly doneTasks: number } {
  const attempts = order.map(({ marks }) => marks);
  const tasks = (attempts.at(-1) ?? []).map((_, task) => {
    const work = order[countedAttempt(attempts, task)];
    const { status, goals: marks = [] } = work?.marks[task] ?? {};
    const outline = work?.tasks?.[task] ?? { goals: marks.map(() => ({ title: '', points: 1 })) };
    return { ...outline, marks, status };
  });
  const { points } = totalOf(tasks, step.startsWith('drill/') ? order.at(-1)?.hints : 0);
  return { points, doneTasks: tasks.filter(({ status }) => status === 'done').length };
}

function hasGoals(task: unknown, isGoal: (goal: Readonly<Record<string, unknown>>) => boolean): boolean {
  return isMap(task) && isListOf(task['goals'], (goal) => isMap(goal) && isGoal(goal));
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}
