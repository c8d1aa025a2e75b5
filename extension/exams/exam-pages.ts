// Turns a sitting into the page that the candidate may see of it. Pure.
import {
  chosenRelease,
  curricula,
  EXAM_MINUTES,
  EXAM_TITLES,
  type ExamName,
  isFinished,
  isGraded,
  leftMsOf,
  MAX_SEED,
  NEWEST_RELEASE,
  PASS_PERCENT,
  pointsOf,
  releaseTitle,
  type SatTask,
  scoreOf,
  type Sitting,
} from '../../lab-cluster/index.ts';
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { ExamPage, GradedTask, IntroPage } from '../../webview/exam/protocol.ts';
import { counted, type CourseEntry, entryName, type MissingTerminal } from '../../webview/lesson/protocol.ts';
import type { Question } from '../notifications.ts';
import { attemptIdOf } from './sitting-attempt.ts';

export interface PageFacts {
  readonly dateMs: number;
  readonly lessons: readonly CourseEntry[];
  /** The task that the candidate has asked for, while its cluster starts. */
  readonly wanted: number | undefined;
  readonly next?: Step | undefined;
  readonly isBusy: boolean;
  readonly notice: string;
  readonly hasReview: boolean;
  readonly missingTerminal?: MissingTerminal | undefined;
}

export function introOf(
  exam: ExamName,
  facts: Pick<IntroPage, 'seed' | 'bestPercent'> & { readonly last: Sitting | undefined },
): IntroPage {
  const { last } = facts;
  return {
    kind: 'intro',
    exam,
    title: EXAM_TITLES[exam],
    release: releaseTitle(NEWEST_RELEASE),
    maxSeed: MAX_SEED,
    minutes: EXAM_MINUTES,
    passPercent: PASS_PERCENT,
    domains: curricula[exam].map(({ title, weight }) => ({ title, weight })),
    ...facts,
    last:
      last?.exam !== undefined && isFinished(last)
        ? { exam: last.exam, percent: scoreOf(last.exam, last.tasks).percent }
        : undefined,
  };
}

export function pageOf(
  sitting: Sitting,
  { dateMs, lessons, next, wanted, isBusy, notice: given, hasReview, missingTerminal }: PageFacts,
): ExamPage {
  const { exam, seed, tasks, end, waitsForTerminal } = sitting;
  const current = wanted ?? sitting.current;
  const task = tasks[current] as SatTask;
  const notice = given || (task.problem === undefined ? '' : `This task does not count, because ${task.problem}.`);
  const leftMs = leftMsOf(sitting, dateMs) ?? 0;
  if (exam === undefined)
    return {
      kind: 'practice',
      attempt: attemptIdOf(sitting),
      next,
      seed,
      task: gradedOf(task, lessons),
      hasReview,
      isBusy,
      notice,
      missingTerminal,
    };
  if (end === undefined) {
    const marks = tasks.map(({ isFlagged, isSeen, weight }) => ({ isFlagged, isSeen, weight }));
    const shown = waitsForTerminal
      ? { text: '', waitsForTerminal }
      : { text: task.text, kubernetes: chosenRelease(task).minor };
    return {
      kind: 'task',
      exam,
      seed,
      leftMs,
      minutes: EXAM_MINUTES,
      tasks: marks,
      current,
      ...shown,
      isBusy,
      notice,
      missingTerminal,
    };
  }
  if (!isFinished(sitting)) return { kind: 'grading', graded: tasks.filter(isGraded).length, total: tasks.length };
  return {
    kind: 'review',
    attempt: attemptIdOf(sitting),
    exam,
    seed,
    score: scoreOf(exam, tasks),
    passPercent: PASS_PERCENT,
    usedMs: EXAM_MINUTES * 60_000 - leftMs,
    isTimeUp: end.reason === 'time is up',
    tasks: tasks.map((each) => gradedOf(each, lessons)),
  };
}

/** Names what the candidate may have forgotten. */
export function endQuestion(sitting: Sitting, dateMs: number): Question {
  const minutesLeft = Math.floor((leftMsOf(sitting, dateMs) ?? 0) / 60_000);
  const flagged = tasksThat(sitting, ({ isFlagged }) => isFlagged);
  const unseen = tasksThat(sitting, ({ isSeen }) => !isSeen);
  const sentences = [`You have ${counted(minutesLeft, 'minute')} left.`];
  if (flagged !== undefined) sentences.push(`You have flagged ${flagged}.`);
  if (unseen !== undefined) sentences.push(`You haven’t opened ${unseen}.`);
  sentences.push('You cannot return to the tasks afterwards.');
  return { message: 'End the exam and see your score?', detail: sentences.join(' '), action: 'End Exam' };
}

/** Such as `tasks 2, 5`. Undefined if there are none. */
function tasksThat({ tasks }: Sitting, matches: (task: SatTask) => boolean): string | undefined {
  const numbers = tasks.flatMap((task, index) => (matches(task) ? [index + 1] : []));
  if (numbers.length === 0) return undefined;
  const noun = numbers.length === 1 ? 'task' : 'tasks';
  return `${noun} ${numbers.join(', ')}`;
}

function gradedOf({ file: _, results, problem, ...task }: SatTask, lessons: readonly CourseEntry[]): GradedTask {
  const entry = lessons.find(({ id }) => id === `lessons/${task.lesson}`);
  const lesson = entry && { id: entry.id, title: `${entryName(entry)}: ${entry.title}` };
  return {
    ...task,
    kubernetes: chosenRelease(task).minor,
    results,
    problem,
    ...pointsOf({ goals: task.goals, results: results ?? [] }),
    lesson,
  };
}
