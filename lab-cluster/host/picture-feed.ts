// Sends the changes of the picture to the cluster view while it is open, at a limited rate.
import { countDeadlines } from '../base/sim/deadlines.ts';
import { pictureDisclosureOf } from '../cluster/observe/secrecy.ts';
import { withVerdicts } from '../explain/view-model/verdict-rows.ts';
import { type Cluster, createPictureDiffer, etcdSignature, type Micros, type Verdicts } from '../index.ts';
import type { Platform } from './pace.ts';
import type { Cursor, LabMessage } from './lab-messages.ts';
import { Backlog } from './backlog.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { VerdictFeed } from './verdict-feed.ts';

/** The instant of a cursor, at most the present. Undefined means now. */
export function instantOf(cursor: Cursor, nowUs: Micros): Micros | undefined {
  return cursor.at === 'past' ? Math.max(0, Math.min(cursor.timeUs, nowUs)) : undefined;
}

/** A large picture costs more to make and to draw, and its small cells need fewer updates. */
const MANY_PODS = 150;
const LARGE_EVERY_MS = 300;

export class PictureFeed implements LabFeature {
  readonly #post: (message: LabMessage) => void;
  readonly #platform: Platform;
  readonly #lab: Lab;
  #on = false;
  #cursor: Cursor = { at: 'live' };
  #everyMs = 100;
  #lastMs = Number.NEGATIVE_INFINITY;
  #isLarge = false;
  #sent = '';
  #sentVerdicts: Verdicts | undefined;
  #differ = createPictureDiffer();
  #cancelLater: (() => void) | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#post = lab.post;
    this.#platform = lab.platform;
  }

  follow(on: boolean, cursor: Cursor, maxPerSecond: number): void {
    this.#on = on;
    this.#cursor = cursor;
    this.#everyMs = 1000 / Math.min(Math.max(maxPerSecond, 1), 60);
    this.#reset();
  }

  onCluster(): void {
    this.#reset();
  }

  /** Makes `afterChange` send the next picture completely and without delay. */
  #reset(): void {
    this.#differ = createPictureDiffer();
    this.#sent = '';
    this.#lastMs = Number.NEGATIVE_INFINITY;
    this.#cancelLater?.();
    this.#cancelLater = undefined;
  }

  afterChange(cluster: Cluster): void {
    if (!this.#on || this.#cancelLater !== undefined || this.#lab.feature(Backlog).isFull) return;
    const disclosure = pictureDisclosureOf(cluster, this.#lab);
    const state = `${this.#signature(cluster)} ${disclosure.name}`;
    const timeUs = instantOf(this.#cursor, cluster.nowUs);
    const verdicts = this.#lab.feature(VerdictFeed).at(cluster, timeUs);
    if (state === this.#sent && verdicts === this.#sentVerdicts) return;
    const waitMs = this.#lastMs + Math.max(this.#everyMs, this.#isLarge ? LARGE_EVERY_MS : 0) - this.#platform.nowMs();
    if (waitMs > 0) {
      this.#cancelLater = this.#platform.after(waitMs, () => {
        this.#cancelLater = undefined;
        this.afterChange(cluster);
      });
      return;
    }
    this.#sent = state;
    this.#sentVerdicts = verdicts;
    this.#lastMs = this.#platform.nowMs();
    const whole = withVerdicts(cluster.picture(timeUs), verdicts);
    this.#isLarge = whole.pods.length > MANY_PODS;
    const picture = disclosure.picture(whole, verdicts);
    this.#post({ event: 'picture', delta: this.#differ.next(picture), cursor: this.#cursor });
  }

  /** A text that changes when the picture may have changed. A picture of the past never changes. */
  #signature(cluster: Cluster): string {
    if (this.#cursor.at === 'past') return `past ${this.#cursor.timeUs}`;
    // A controller notes a deadline only after the write that leads to it.
    const deadlines = countDeadlines(cluster.parts.kernel);
    return `live ${cluster.revision} ${cluster.lifeCount} ${deadlines}${etcdSignature(cluster.parts)}`;
  }
}
