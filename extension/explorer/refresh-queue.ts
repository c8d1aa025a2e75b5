// Decides when VS Code refreshes changed rows of the explorer. VS Code queues refreshes, and if it is slow, a long
// queue would make it show outdated rows. So the next refresh waits until VS Code has requested a row of the previous
// one.
import { throttle } from '../lab/throttle.ts';

/**
 * VS Code requests none of the refreshed rows if it does not know them. So the wait for a request ends after this time.
 */
const maxWaitMs = 3000;
/** VS Code never requests the children of a row that the user has closed meanwhile. */
const maxRepeats = 3;

export class RefreshQueue {
  readonly #refresh: (ids: readonly string[]) => readonly string[];
  readonly #pending = new Set<string>();
  /** The rows of the last refresh, until VS Code has requested one of them. */
  #awaited = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The rows that have unfolded, until VS Code requests their children. */
  readonly #unlisted = new Map<string, ReturnType<typeof setTimeout>>();
  #holds = 0;
  readonly #flush;

  /** `refresh` receives each added id once, and returns the ids of the rows that it refreshed. */
  constructor(intervalMs: number, refresh: (ids: readonly string[]) => readonly string[]) {
    this.#refresh = refresh;
    this.#flush = throttle(intervalMs, () => this.#send());
  }

  add(id: string): void {
    this.#pending.add(id);
    if (this.#awaited.size === 0) this.#flush();
  }

  /** Call this when VS Code requests a row. */
  requested(id: string): void {
    if (this.#awaited.has(id)) this.#continue();
  }

  /**
   * If its parent is refreshed while a row first unfolds, VS Code leaves the row empty. So it is refreshed until it was
   * `listed`.
   */
  unfolds(id: string, repeats = 0): void {
    this.listed(id);
    if (repeats === maxRepeats) return;
    const repeat = (): void => {
      this.add(id);
      this.unfolds(id, repeats + 1);
    };
    this.#unlisted.set(id, setTimeout(repeat, maxWaitMs * 2 ** repeats));
  }

  /** Call this when VS Code requests the children of a row. */
  listed(id: string): void {
    clearTimeout(this.#unlisted.get(id));
    this.#unlisted.delete(id);
  }

  /** Call this when the whole tree is refreshed. Drops the pending rows. */
  clear(): void {
    this.#pending.clear();
    this.#continue();
  }

  /** Refreshes the pending rows at once, and no others until `work` has ended. */
  async hold(work: () => PromiseLike<unknown>): Promise<void> {
    this.#continue();
    this.#send();
    this.#holds++;
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
      await Promise.race([work(), new Promise((resolve) => (timer = setTimeout(resolve, maxWaitMs)))]);
    } finally {
      clearTimeout(timer);
      this.#holds--;
      if (this.#pending.size > 0) this.#flush();
    }
  }

  dispose(): void {
    clearTimeout(this.#timer);
    for (const timer of this.#unlisted.values()) clearTimeout(timer);
    this.#flush.dispose();
  }

  #send(): void {
    if (this.#pending.size === 0 || this.#awaited.size > 0 || this.#holds > 0) return;
    const ids = [...this.#pending];
    this.#pending.clear();
    this.#awaited = new Set(this.#refresh(ids));
    if (this.#awaited.size > 0) this.#timer = setTimeout(() => this.#continue(), maxWaitMs);
  }

  #continue(): void {
    clearTimeout(this.#timer);
    this.#awaited.clear();
    if (this.#pending.size > 0) this.#flush();
  }
}
