// Weighs the tasks of a mock exam, and adds their results up for each domain and for the whole exam. Pure.
import { earnedPoints } from '../course/lesson.ts';
import { curricula, type ExamName } from './curricula.ts';
import type { SatTask } from './sitting.ts';

export const PASS_PERCENT = 66;

type Scored = Pick<SatTask, 'domain' | 'weight' | 'goals' | 'results' | 'problem'>;

export interface ExamScore {
  /** Rounded down, so that a score below the pass mark never shows as the mark. */
  readonly percent: number;
  readonly isPassed: boolean;
  /** In the order of the curriculum. */
  readonly domains: readonly {
    readonly title: string;
    readonly weight: number;
    readonly tasks: number;
    readonly percent: number;
  }[];
}

export function scoreOf(exam: ExamName, tasks: readonly Scored[]): ExamScore {
  const counted = tasks.filter(({ problem }) => problem === undefined);
  const domains = curricula[exam].flatMap(({ title, weight }) => {
    const members = counted.filter(({ domain }) => domain === title);
    return members.length === 0 ? [] : [{ title, weight, tasks: members.length, percent: percentOf(members) }];
  });
  const percent = percentOf(counted);
  return { percent, isPassed: percent >= PASS_PERCENT, domains };
}

export function pointsOf({ goals, results = [] }: Pick<SatTask, 'goals' | 'results'>): {
  readonly points: number;
  readonly maxPoints: number;
} {
  return { points: sum(earnedPoints(goals, results)), maxPoints: sum(goals.map(({ points }) => points)) };
}

/** The tasks of a domain share its weight by their minutes. */
export function weightsOf(exam: ExamName, tasks: readonly Pick<SatTask, 'domain' | 'minutes'>[]): readonly number[] {
  const shares = curricula[exam].map(({ title, weight }) =>
    apportion(
      weight,
      tasks.map(({ domain, minutes }) => (domain === title ? minutes : 0)),
    ),
  );
  return tasks.map((_, index) => sum(shares.map((ofDomain) => ofDomain[index] ?? 0)));
}

/** Divides a whole number in the ratio of `weights`. The largest remainders get what is left. */
export function apportion(total: number, weights: readonly number[]): readonly number[] {
  const whole = sum(weights);
  if (whole === 0) return weights;
  const shares = weights.map((weight, index) => ({
    index,
    share: Math.floor((total * weight) / whole),
    rest: (total * weight) % whole,
  }));
  const left = total - sum(shares.map(({ share }) => share));
  const raised = new Set(shares.toSorted((a, b) => b.rest - a.rest).slice(0, left));
  return shares.map((each) => each.share + (raised.has(each) ? 1 : 0));
}

function percentOf(tasks: readonly Scored[]): number {
  const earned = tasks.map((task) => (task.weight * pointsOf(task).points) / pointsOf(task).maxPoints);
  // A sum of thirds can be a little below the whole number that it stands for.
  return Math.floor((100 * sum(earned)) / Math.max(1, sum(tasks.map(({ weight }) => weight))) + 1e-9);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
