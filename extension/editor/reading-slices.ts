// Reads manifests in short slices. Between two slices the worker receives new edits, which cancel a reading of the old
// text.
import { nextTurn } from './next-turn.ts';
import type { ReadingAnswer, SentText } from './manifest-protocol.ts';
import type { OpenManifests } from './open-manifests.ts';

/** Real time. */
export const SLICE_MS = 15;

export class ReadingSlices {
  readonly #open: OpenManifests;
  /** The readings in progress, by file. `isWanted` is false after `cancel`. */
  readonly #running = new Map<string, { isWanted: boolean }>();

  constructor(open: OpenManifests) {
    this.#open = open;
  }

  /** Returns `lost` if the reading was cancelled. The next reading reuses what was read until then. */
  async read(file: string, text: SentText): Promise<ReadingAnswer> {
    const reading = { isWanted: true };
    this.cancel(file);
    this.#running.set(file, reading);
    const steps = this.#open.read(file, text);
    for (;;) {
      const until = performance.now() + SLICE_MS;
      let step = steps.next();
      while (step.done !== true && performance.now() < until) step = steps.next();
      if (step.done === true) {
        this.#running.delete(file);
        return step.value;
      }
      await nextTurn();
      if (!reading.isWanted) return this.#open.abandon(file);
    }
  }

  /** Cancels the reading of a file, if there is one. */
  cancel(file: string): void {
    const running = this.#running.get(file);
    if (running === undefined) return;
    running.isWanted = false;
    this.#running.delete(file);
  }

  forget(file: string): void {
    this.cancel(file);
    this.#open.forget(file);
  }
}
