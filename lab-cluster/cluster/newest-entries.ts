// Keeps the newest entries of an endless series. It drops old entries in large groups, because that is cheaper than one
// at a time.

export class NewestEntries<T> {
  readonly #minCount: number;
  #entries: T[] = [];

  /** Keeps at least the newest `minCount` entries, and always fewer than twice as many. */
  constructor(minCount: number) {
    this.#minCount = minCount;
  }

  push(entry: T): void {
    this.#entries.push(entry);
    if (this.#entries.length >= 2 * this.#minCount) this.#entries = this.#entries.slice(-this.#minCount);
  }

  get newest(): T | undefined {
    return this.#entries.at(-1);
  }

  *newestFirst(): Iterable<T> {
    for (let index = this.#entries.length - 1; index >= 0; index--) yield this.#entries[index] as T;
  }
}
