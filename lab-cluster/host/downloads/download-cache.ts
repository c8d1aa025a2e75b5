// Finds and adds the copies of downloads, and keeps them within the size of a cache file.
import type { DownloadRequest } from '../../unix/download-types.ts';
import { type CacheEntry, cacheText, factsOf, keyFields, type ListedEntry, sizeOf } from './cache-format.ts';
import type { CacheStore } from './cache-stores.ts';

/** Of a cache file with all entries. The largest download fits in as base64. */
export const CACHE_MEGABYTES = 100;

export class DownloadCache {
  readonly #store: CacheStore;
  readonly #megabytes: number;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(store: CacheStore, megabytes = CACHE_MEGABYTES) {
    this.#store = store;
    this.#megabytes = megabytes;
  }

  /** The oldest comes first. */
  list(): Promise<readonly ListedEntry[]> {
    return this.#inTurn(() => this.#store.list());
  }

  /** With their bodies, for a cache file. */
  entries(): Promise<readonly CacheEntry[]> {
    return this.#withBodies(() => true);
  }

  async find(request: DownloadRequest): Promise<CacheEntry | undefined> {
    const key = keyOf(keyFields(request));
    return (await this.#withBodies((entry) => keyOf(entry) === key))[0];
  }

  /** The oldest downloads make room. Throws if that is not enough. */
  add(added: readonly CacheEntry[]): Promise<void> {
    return this.#inTurn(async () => {
      const keys = new Set(added.map(keyOf));
      const earlier = (await this.#store.list()).filter((entry) => !keys.has(keyOf(entry)));
      let excess = [...earlier, ...added].reduce(
        (sum, entry) => sum + sizeOf(entry),
        cacheText([]).length - this.#megabytes * 1e6,
      );
      const kept: ListedEntry[] = [];
      for (const entry of earlier) {
        if (excess > 0 && !entry.isImported) excess -= sizeOf(entry);
        else kept.push(entry);
      }
      if (excess > 0) throw new Error(`the download cache holds at most ${this.#megabytes} MB`);
      await this.#store.replace([...kept, ...added]);
    });
  }

  clear(): Promise<void> {
    return this.#inTurn(() => this.#store.replace([]));
  }

  /** It leaves out an entry whose body is lost. */
  #withBodies(isWanted: (entry: ListedEntry) => boolean): Promise<readonly CacheEntry[]> {
    return this.#inTurn(async () => {
      const whole: CacheEntry[] = [];
      for (const entry of (await this.#store.list()).filter(isWanted)) {
        const base64 = await this.#store.base64Of(entry);
        if (base64 !== undefined) whole.push({ ...factsOf(entry), base64 });
      }
      return whole;
    });
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#lastTurn.then(work);
    this.#lastTurn = result.then(
      () => undefined,
      () => undefined,
    );
    return result;
  }
}

function keyOf({ url, accept, hasToken }: ReturnType<typeof keyFields>): string {
  return JSON.stringify([url, accept, hasToken]);
}
