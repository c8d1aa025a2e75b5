// Makes costly calls of a worker one at a time, and rests between them, so that they take about a third of its time at
// most.

const REST_FACTOR = 2;

export class PacedCalls {
  readonly #newest = new WeakMap<object, unknown>();
  #queue: Promise<unknown> = Promise.resolve();
  #lastMs = 0;
  #restsUntil = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isDisposed = false;

  /** Undefined if a newer call of the same owner has replaced this one while it waited. */
  run<T>(owner: object, call: () => Promise<T>): Promise<T | undefined> {
    this.#newest.set(owner, call);
    const isWanted = (): boolean => !this.#isDisposed && this.#newest.get(owner) === call;
    const result = this.#queue.then(async () => {
      const restMs = this.#restsUntil - performance.now();
      if (restMs > 0 && isWanted()) await new Promise((resolve) => (this.#timer = setTimeout(resolve, restMs)));
      return isWanted() ? this.#measure(call) : undefined;
    });
    this.#queue = result.catch(() => undefined);
    return result;
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#timer);
  }

  /** A single slow call earns no long rest: it may have loaded code, or waited for other work. */
  #measure<T>(call: () => Promise<T>): Promise<T> {
    const start = performance.now();
    return call().finally(() => {
      const ms = performance.now() - start;
      this.#restsUntil = performance.now() + REST_FACTOR * Math.min(ms, this.#lastMs);
      this.#lastMs = ms;
    });
  }
}
