// Turns the saved details of an attempt into what its review shows. Pure.
import {
  chosenRelease,
  EXAM_MINUTES,
  type Findings,
  leftMsOf,
  type Lesson,
  type SatTask,
  scoreOf,
  type Sitting,
} from '../../lab-cluster/index.ts';
import type { StepResult } from '../../lab-cluster/features/paths/course-types.ts';
import type { ExamDetails, TaskDetails } from '../../webview/home/review/review-protocol.ts';

export function examDetailsOf(sitting: Sitting): ExamDetails | undefined {
  const { exam, tasks, end } = sitting;
  if (exam === undefined || end === undefined) return undefined;
  return {
    domains: scoreOf(exam, tasks).domains,
    usedMs: EXAM_MINUTES * 60_000 - (leftMsOf(sitting, end.atMs) ?? 0),
    isTimeUp: end.reason === 'time is up',
    tasks: tasks.map(({ title, domain, weight, minutes, spentMs, isSeen, isFlagged }) => ({
      title,
      domain,
      weight,
      minutes,
      spentMs,
      isSeen,
      isFlagged,
    })),
  };
}

export function taskDetailsOf(task: SatTask): TaskDetails {
  const { text, solution, explanation, results = [] } = task;
  return { kubernetes: chosenRelease(task).minor, text, solution, explanation, goals: results };
}

/** A drill conceals its misses while it runs, so only a replay has them. */
export function drillDetailsOf({ cluster, tasks: [task], review, docs }: Lesson, { goals }: StepResult): TaskDetails {
  return {
    kubernetes: chosenRelease(cluster).minor,
    text: task?.text ?? '',
    solution: task?.solution ?? '',
    explanation: review.map((line, index) => `${index + 1}. ${line}`).join('\n'),
    goals: goals.map(({ isMet }) => ({ isMet, found: '' })),
    docs,
  };
}

/** Undefined if the replay gets other marks than the learner did, as it may after an update. */
export function withFindings(task: TaskDetails, { goals, hint }: Findings): TaskDetails | undefined {
  if (goals.length !== task.goals.length || goals.some(({ isMet }, index) => isMet !== task.goals[index]?.isMet))
    return undefined;
  return { ...task, hint, goals };
}
