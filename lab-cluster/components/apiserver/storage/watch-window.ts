// Keeps the recent changes of one resource, for watches that begin at an older revision. Old changes are dropped, and
// watches from before them fail.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import type { WatchEvent } from '../../../api/shared/requests/request.ts';

/** One change of an object. */
export interface Change<T extends KubeObject = KubeObject> {
  readonly revision: number;
  readonly timeUs: Micros;
  /** Undefined if the change deleted the object. */
  readonly object: T | undefined;
  readonly previous: T | undefined;
  /** The commit that caused the change. */
  readonly ctx: Context;
  /** What the last watcher got. The next one shares it if it needs the same type. */
  event: WatchEvent | undefined;
}

/** Models the watch cache's sizing: changes are kept for this time, within these limits. */
const FRESH_US = 75_000_000;
const MIN_LENGTH = 100;
const MAX_LENGTH = 102_400;

export class WatchWindow {
  #changes: Change[] = [];
  #head = 0;
  /** Watches can begin at this revision or later. */
  #since: number;

  constructor(since: number) {
    this.#since = since;
  }

  get since(): number {
    return this.#since;
  }

  push(change: Change): void {
    this.#changes.push(change);
    while (this.#changes.length - this.#head > MIN_LENGTH) {
      const oldest = this.#changes[this.#head] as Change;
      if (this.#changes.length - this.#head <= MAX_LENGTH && change.timeUs - oldest.timeUs < FRESH_US) break;
      this.#since = oldest.revision;
      this.#head++;
    }
    if (this.#head > 1024 && this.#head * 2 > this.#changes.length) {
      this.#changes = this.#changes.slice(this.#head);
      this.#head = 0;
    }
  }

  /** The changes after a revision, oldest first. Undefined if some of them were dropped. */
  after(revision: number): readonly Change[] | undefined {
    if (revision < this.#since) return undefined;
    let low = this.#head;
    let high = this.#changes.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#changes[middle] as Change).revision > revision) high = middle;
      else low = middle + 1;
    }
    return this.#changes.slice(low);
  }
}
