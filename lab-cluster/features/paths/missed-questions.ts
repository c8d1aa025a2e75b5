// Says when a missed question returns, and reads and joins the saved ones. Pure.
import type { CourseIndex, Learner, MissedQuestion, Step, Today } from './course-types.ts';
import { daysSince } from './results.ts';

/** Counted from the last answer. After the third right answer in a row, a question stays away. */
const WAITING_DAYS = [2, 7, 21];

export interface DueQuestion {
  readonly step: Step;
  readonly question: MissedQuestion;
}

/** The one that has waited longest comes first. */
export function dueQuestions({ steps }: CourseIndex, { records }: Learner, today: Today): readonly DueQuestion[] {
  return steps
    .flatMap((step) => (records[step.recordId]?.missed ?? []).map((question) => ({ step, question })))
    .filter(({ question }) => daysSince(question.atMs, today) >= (waitingDays(question) ?? Number.POSITIVE_INFINITY))
    .sort((a, b) => a.question.atMs - b.question.atMs);
}

export function waitingDays({ round }: MissedQuestion): number | undefined {
  return WAITING_DAYS[round];
}

export function answeredAgain(question: MissedQuestion, choice: number, atMs: number): MissedQuestion {
  return { ...question, atMs, round: question.choices[choice]?.isRight === true ? question.round + 1 : 0 };
}

/** The later answer to a question counts. */
export function joinedQuestions(
  own: readonly MissedQuestion[] = [],
  other: readonly MissedQuestion[] = [],
): readonly MissedQuestion[] {
  const oldestFirst = [...own, ...other].sort((a, b) => a.atMs - b.atMs);
  return [...new Map(oldestFirst.map((question) => [question.task, question])).values()].sort(
    (a, b) => a.task - b.task,
  );
}

export function isMissedQuestion(value: unknown): value is MissedQuestion {
  const { task, attempt, given, ask, choices, atMs, round } = (value ?? {}) as Record<string, unknown>;
  if (!Array.isArray(choices)) return false;
  const texts = choices.flatMap((choice: Record<string, unknown> | null) => [choice?.['text'], choice?.['why']]);
  const hasTexts = choices.length > 1 && [attempt, given, ask, ...texts].every((text) => typeof text === 'string');
  return hasTexts && [task, atMs, round].every(Number.isSafeInteger);
}
