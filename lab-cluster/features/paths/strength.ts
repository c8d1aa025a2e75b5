// Measures a learner's strength in each domain of an exam. Pure.
import { curricula, type ExamName } from '../exam/curricula.ts';
import type { CourseIndex, Learner } from './course-types.ts';
import { resultsOf } from './results.ts';

const ATTEMPTS = { least: 3, most: 10 };

export interface Strength {
  readonly domain: string;
  /** Percent of the exam. */
  readonly weight: number;
  /** How many attempts count. */
  readonly attempts: number;
  /** The share of points in the last 10 attempts without the solution, rounded down. Undefined with fewer than 3. */
  readonly percent: number | undefined;
  /** No other domain has a lower figure, and at least one has a higher one. At most one domain is marked. */
  readonly isWeakest: boolean;
}

/** The weakest domain first. Those without a figure come last. */
export function strengthOf(index: CourseIndex, learner: Learner, exam: ExamName): readonly Strength[] {
  const domains = new Map(index.steps.map((step) => [step.id, step.domains[exam]]));
  const unaided = resultsOf(learner).filter(({ usedSolution, maxPoints }) => !usedSolution && maxPoints > 0);
  const measured = curricula[exam].map(({ title: domain, weight }) => {
    const counted = unaided.filter(({ step }) => domains.get(step) === domain).slice(-ATTEMPTS.most);
    const sum = (field: 'points' | 'maxPoints'): number => counted.reduce((total, result) => total + result[field], 0);
    const percent = counted.length < ATTEMPTS.least ? undefined : Math.floor((100 * sum('points')) / sum('maxPoints'));
    return { domain, weight, attempts: counted.length, percent };
  });
  const best = Math.max(...measured.map(({ percent = 0 }) => percent));
  return measured
    .sort((a, b) => (a.percent ?? 101) - (b.percent ?? 101) || b.weight - a.weight)
    .map((each, place) => ({ ...each, isWeakest: place === 0 && (each.percent ?? best) < best }));
}

/** `Cluster architecture` for `Cluster architecture, installation and configuration`. */
export function shortDomain(domain: string): string {
  return domain.replace(/,.*/, '');
}
