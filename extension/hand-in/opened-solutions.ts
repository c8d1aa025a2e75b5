// Knows which solutions a learner has opened, also in earlier attempts. Otherwise a reset would hide that from the
// teacher.
import type * as vscode from 'vscode';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { isSolved } from '../../lab-cluster/features/paths/results.ts';
import { fittedSolutions, type OpenedTasks } from '../../lab-cluster/migrations/moved-tasks.ts';
import type { Records } from '../lessons/saved-progress.ts';

/** It has the indexes under which the progress saves the tasks. */
const openedKey = 'kubelab.handIn.solutions';
const fittedKey = 'kubelab.handIn.solutionsFitted';
/** When the solution of each exam task was first opened. */
const datesKey = 'kubelab.handIn.solutionDates';

/** Both are by the step. */
export interface SeenSolutions {
  /** The tasks of lessons. */
  readonly tasks: OpenedTasks;
  /** When the solution of an exam task was first opened, in milliseconds since 1970. */
  readonly dates: Readonly<Record<string, number>>;
}

/** An attempt is listed only at the end of a lesson, or at the check of an exam task. */
export class OpenedSolutions {
  readonly #memory: vscode.Memento;

  constructor(memory: vscode.Memento) {
    this.#memory = memory;
  }

  /** Fits what earlier releases have saved to today's lessons. Call it before a lesson runs. */
  fitOnce(records: Records, attempts: readonly Attempt[]): void {
    if (this.#memory.get(fittedKey) === true) return;
    const opened = this.#memory.get<OpenedTasks>(openedKey);
    if (opened !== undefined) void this.#memory.update(openedKey, fittedSolutions(opened, records, attempts));
    void this.#memory.update(fittedKey, true);
  }

  get all(): SeenSolutions {
    return { tasks: this.#memory.get(openedKey, {}), dates: this.#memory.get(datesKey, {}) };
  }

  /** Adds those of another computer. */
  join({ tasks, dates }: SeenSolutions): void {
    for (const [step, opened] of Object.entries(tasks)) this.add(step, opened);
    const own = this.all.dates;
    const earlier = Object.entries(dates).filter(([step, dateMs]) => dateMs < (own[step] ?? Number.POSITIVE_INFINITY));
    if (earlier.length > 0) void this.#memory.update(datesKey, { ...own, ...Object.fromEntries(earlier) });
  }

  of(step: string): readonly number[] {
    return this.#memory.get<OpenedTasks>(openedKey, {})[step] ?? [];
  }

  addTask(step: string): void {
    void this.#memory.update(datesKey, { [step]: Date.now(), ...this.#memory.get<object>(datesKey) });
  }

  hasTaskBefore(step: string, dateMs: number): boolean {
    return (this.#memory.get<Readonly<Record<string, number>>>(datesKey, {})[step] ?? dateMs) < dateMs;
  }

  add(step: string, tasks: readonly number[]): void {
    const known = this.of(step);
    const added = tasks.filter((task) => !known.includes(task));
    if (added.length > 0)
      void this.#memory.update(openedKey, {
        ...this.#memory.get<OpenedTasks>(openedKey),
        [step]: [...known, ...added],
      });
  }
}

/** For a drill or an exam task, up to the attempt `id`. The page after a missed drill shows its solution. */
export function hasSeenSolution(attempts: readonly Attempt[], step: string, id: string): boolean {
  const { atMs = Number.POSITIVE_INFINITY } = attempts.find((attempt) => attempt.id === id) ?? {};
  return attempts.some((attempt) => {
    const result = attempt.results.find((each) => each.step === step);
    if (result === undefined || attempt.atMs > atMs) return false;
    return result.usedSolution || (attempt.id !== id && step.startsWith('drill/') && !isSolved(result));
  });
}
