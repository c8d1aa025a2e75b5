// Chooses the hint that the lesson page shows without a click: one that answers something that the learner has done.
import type { LessonState } from '../../lab-cluster/index.ts';

/** A right solution also passes through states that a hint knows, for a moment. */
const DELAY_MS = 2_000;

export class UnfoldedHint {
  /** Its index in the current task. */
  index: number | undefined;
  readonly #onUnfold: () => void;
  #task = -1;
  /** These already fitted when the task began. */
  #first: readonly number[] = [];
  #fitting: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(onUnfold: () => void) {
    this.#onUnfold = onUnfold;
  }

  take({ current, tasks }: LessonState): void {
    const hints = tasks[current]?.hints ?? [];
    if (current !== this.#task) this.#first = hints;
    this.#task = current;
    const fitting = hints.find((hint) => !this.#first.includes(hint));
    if (fitting === this.#fitting) return;
    this.stop();
    this.#fitting = fitting;
    this.index = undefined;
    if (fitting === undefined) return;
    this.#timer = setTimeout(() => {
      this.index = fitting;
      this.#onUnfold();
    }, DELAY_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}
