// Holds a lock that all tabs and workers of a site share, until it is released or its holder ends.

export type Release = () => void;

/**
 * Undefined if another holder still has it after `waitMs`. Rejects on a page from an `http:` address, which has no Web
 * Locks.
 */
export function holdLock(name: string, waitMs = 0): Promise<Release | undefined> {
  return new Promise((resolve, reject) => {
    const signal = waitMs > 0 ? AbortSignal.timeout(waitMs) : undefined;
    const use = (lock: object | null): unknown =>
      lock === null ? resolve(undefined) : new Promise<void>((release) => resolve(release));
    navigator.locks
      .request(name, signal === undefined ? { ifAvailable: true } : { signal }, use)
      .catch((error: unknown) => (signal?.aborted === true ? resolve(undefined) : reject(error)));
  });
}
