// Draws the tasks of a mock exam from a seed, by the weights of its curriculum. Pure.
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { curricula, domainOf, type ExamName } from './curricula.ts';
import { apportion } from './score.ts';

/** What a list knows of a task without a seed. */
export interface TaskEntry {
  readonly name: string;
  readonly title: string;
  readonly items: readonly string[];
  readonly minutes: number;
}

export const MIN_TASKS = 15;
const MAX_TASKS = 20;
/** A prepared candidate has some of the two hours left, to return to flagged tasks. */
const MAX_MINUTES = 110;
/**
 * The lowest seed that can draw a task. A new task would otherwise change the exams whose seeds teachers have handed
 * out.
 */
const FIRST_SEEDS = new Map([
  ['cert-manager-definitions', 1_000_000],
  ['chart-without-crds', 1_000_000],
  ['docker-adapter', 1_000_000],
  ['tls-versions', 1_000_000],
]);

/** The same seed and the same entries give the same tasks in the same order. */
export function drawExam(exam: ExamName, entries: readonly TaskEntry[], seed: number): readonly TaskEntry[] {
  const rng = createRng(seed, `exam ${exam}`);
  const sorted = entries
    .filter(({ name }) => seed >= (FIRST_SEEDS.get(name) ?? 0))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const domains = curricula[exam];
  const queues = domains.map((domain) => {
    const members = sorted.filter(({ items }) => domainOf(exam, items) === domain);
    return newItemsFirst(shuffled(members, rng), exam);
  });
  const weights = domains.map(({ weight }) => weight);
  for (let count = MIN_TASKS + rng.below(MAX_TASKS - MIN_TASKS + 1); ; count--) {
    const drawn = apportion(count, weights).flatMap((share, index) => queues[index]?.slice(0, share) ?? []);
    if (count === MIN_TASKS || drawn.reduce((sum, { minutes }) => sum + minutes, 0) <= MAX_MINUTES)
      return shuffled(drawn, rng);
  }
}

/** An item of the curriculum gets a second task only when every item of its domain has one. */
function newItemsFirst(entries: readonly TaskEntry[], exam: ExamName): readonly TaskEntry[] {
  const counts = new Map<string | undefined, number>();
  const ranked = entries.map((entry) => {
    const item = entry.items.find((id) => domainOf(exam, [id]) !== undefined);
    const round = counts.get(item) ?? 0;
    counts.set(item, round + 1);
    return { entry, round };
  });
  return ranked.sort((a, b) => a.round - b.round).map(({ entry }) => entry);
}

function shuffled<T>(items: readonly T[], rng: Rng): readonly T[] {
  const keyed = items.map((item) => ({ item, key: rng.unit() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}
