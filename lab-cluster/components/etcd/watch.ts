// Distributes events to the watchers of their keys. Each watcher gets one frame for each group of commits, in revision
// order.
import { isInRange, type KeyValue, type WatchFrame } from './api.ts';

export interface Watcher {
  readonly key: string;
  /** End of the range, exclusive. Without it, only the single key is watched. */
  readonly end: string | undefined;
  send(frame: WatchFrame): void;
}

export class WatchHub {
  readonly #watchers = new Set<Watcher>();

  get size(): number {
    return this.#watchers.size;
  }

  add(watcher: Watcher): void {
    this.#watchers.add(watcher);
  }

  remove(watcher: Watcher): void {
    this.#watchers.delete(watcher);
  }

  /** Sends each watcher those of the `events` that are in its range. */
  publish(events: readonly KeyValue[], revision: number): void {
    for (const watcher of this.#watchers) {
      const matching = events.every((event) => isInRange(watcher, event.key))
        ? events
        : events.filter((event) => isInRange(watcher, event.key));
      if (matching.length > 0) watcher.send({ revision, events: matching });
    }
  }
}
