// Knows which solutions a learner has opened, also in earlier attempts. Otherwise a reset would hide that from the teacher.
import type * as vscode from 'vscode';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { isSolved } from '../../lab-cluster/features/paths/results.ts';

/** The indexes of the tasks, by the lesson's step. */
type Opened = Readonly<Record<string, readonly number[]>>;

const openedKey = 'kubelab.handIn.solutions';
/** When the solution of each exam task was first opened. */
const datesKey = 'kubelab.handIn.solutionDates';

/** An attempt is listed only at the end of a lesson, or at the check of an exam task. */
export class OpenedSolutions {
  readonly #memory: vscode.Memento;

  constructor(memory: vscode.Memento) {
    this.#memory = memory;
  }

  of(step: string): readonly number[] {
    return this.#memory.get<Opened>(openedKey, {})[step] ?? [];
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
    if (added.length > 0) void this.#memory.update(openedKey, { ...this.#memory.get<Opened>(openedKey), [step]: [...known, ...added] });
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
