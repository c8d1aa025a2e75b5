// Compares what a replay reached with what the file claims. Where the replay is not proof, a goal counts only if both
// agree. Pure. A learner could cause any doubt by editing the file, so a doubt never earns a point.
import { RELEASE } from '../../../base/release.ts';
import { earnedPoints, type LessonCluster } from '../../course/lesson.ts';
import type { GoalResult } from '../../exam/grading/grade-task.ts';
import type { Answered } from '../answered-revision.ts';
import type { GradedGoal, Score, TaskGrade } from '../class/class-types.ts';
import { plainLine } from '../class/file-limits.ts';
import { REPLAY_LIMITS } from '../replay-budget.ts';
import { durationMsOf, type Work } from '../work.ts';
import type { GoalMarks, TaskOutline } from './points.ts';

/**
 * Why a replay cannot refute a claim. `updated`: the history is exact, but the learner had other code, goals or
 * starting values.
 */
export type Doubt = 'missing revision' | 'shortened' | 'differed' | 'updated' | 'unrecorded';

/** Of one task. */
export interface Evidence extends Omit<TaskGrade, 'goals'>, Pick<TaskOutline, 'goals'> {
  /** Those of the replay. A goal without one was not tried. */
  readonly results: readonly (GoalResult | undefined)[];
  /** As in the file. */
  readonly seen: string;
  readonly doubt: Doubt | undefined;
}

/** Of a whole hand-in. */
export interface Replayed {
  readonly title: string;
  readonly clusters: readonly LessonCluster[];
  readonly tasks: readonly Evidence[];
  /** The names of the earlier revisions that it used. */
  readonly earlier: readonly string[];
  readonly notes: readonly string[];
  readonly score: (marksOf: (task: Evidence) => GoalMarks) => Score;
  /** The claim of a file that states no score. */
  readonly seenScore: Score;
}

const MAX_SENTENCE = 400;
const ONLY_REPLAYED = 'Only the replay reached it. The learner did not.';

/** `setup`: that of the lesson which was replayed. */
export function doubtOf(
  work: Work,
  { found, isExact, setup }: Pick<Answered<unknown>, 'found'> & Pick<Work, 'setup'> & { readonly isExact: boolean },
): Doubt | undefined {
  if (found === 'missing') return 'missing revision';
  if (!isExact) return durationMsOf(work) > REPLAY_LIMITS.exactHours * 3_600_000 ? 'shortened' : 'differed';
  return work.release === RELEASE && work.spansUpdate !== true && (work.setup ?? setup) === setup
    ? undefined
    : 'updated';
}

export function replayedMarks({ goals, results }: Evidence): GoalMarks {
  return goals.map((_, index) => ({ isMet: results[index]?.isMet === true }));
}

/** What the learner may have earned. */
export function claimedMarks(task: Evidence): GoalMarks {
  return task.doubt === undefined
    ? replayedMarks(task)
    : task.goals.map((_, index) => ({ isMet: task.seen[index] === '1' }));
}

export function verifiedMarks(task: Evidence): GoalMarks {
  return claimedMarks(task).map(({ isMet }, index) => ({ isMet: isMet && task.results[index]?.isMet === true }));
}

export function taskGradeOf(task: Evidence): TaskGrade {
  const { goals, results, seen, doubt: _, ...rest } = task;
  const [claimed, earned] = [claimedMarks(task), earnedPoints(goals, verifiedMarks(task))];
  const graded = goals.map(({ title, points }, index): GradedGoal => {
    const [goal, result, isClaimed] = [
      { title, points, earned: earned[index] ?? 0 },
      results[index],
      claimed[index]?.isMet === true,
    ];
    if (result === undefined) return { ...goal, state: isClaimed ? 'claimed' : 'not tried' };
    if (result.isMet && isClaimed) return { ...goal, state: 'reached' };
    if (result.isMet)
      return seen === '' ? { ...goal, state: 'not tried' } : { ...goal, state: 'missed', found: ONLY_REPLAYED };
    const actual = result.miss && { actual: plainLine(result.miss.actual, MAX_SENTENCE) };
    return {
      ...goal,
      state: isClaimed ? 'claimed' : 'missed',
      found: plainLine(result.found, MAX_SENTENCE),
      ...actual,
    };
  });
  return { ...rest, goals: graded };
}
