// Asks for the picture of the instant that the subject needs. While one request is pending, a drag changes only the
// next one.
import type { Cursor } from '../../lab-cluster/host/protocol.ts';
import type { HostLink } from './host-link.ts';
import { needsDiagram } from './tabs.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';
import { isOpen } from './levels.ts';

const picturesPerSecond = 10;

/** The answer always needs the objects of the Architecture picture. */
export function clusterFeed(host: HostLink): Feed {
  return {
    follow: (cursor) =>
      host.call('follow', cursor === undefined ? { on: false } : { on: true, cursor, maxPerSecond: picturesPerSecond }),
    needOf: () => 'all',
  };
}

/** Beside the Architecture picture, the answer only needs to know the calls that fail. */
export function applicationFeed(host: HostLink): Feed {
  return {
    follow: (cursor, need) =>
      host.call(
        'followApplication',
        cursor === undefined
          ? { on: false }
          : { on: true, cursor, ...(need === 'failures' && { onlyForFailures: true }) },
      ),
    needOf: (state) => (needsDiagram(state) ? 'all' : !isOpen(state, 'preview') ? 'failures' : 'nothing'),
  };
}

type Need = 'all' | 'failures' | 'nothing';

/** One of the two pictures that the lab sends. */
interface Feed {
  /** Without a cursor, it stops the pictures. */
  follow(cursor: Cursor | undefined, need: Need): Promise<unknown>;
  needOf(state: ViewState): Need;
}

export class CursorMover {
  readonly #store: ViewStore;
  readonly #feed: Feed;
  readonly #fail: (error: unknown) => void;
  /** The instant of the last request; undefined if the next one is needed in any case. */
  #asked: Cursor | undefined;
  #need: Need = 'nothing';
  #isPending = false;
  #isVisible = true;
  #isOn = false;

  constructor(store: ViewStore, feed: Feed, fail: (error: unknown) => void) {
    this.#store = store;
    this.#feed = feed;
    this.#fail = fail;
  }

  /** Asks if the subject needs another instant than before. */
  refresh(): void {
    const { goal, lab } = this.#store.state;
    if (lab?.phase !== 'running') {
      this.#asked = undefined;
      return;
    }
    const need = this.#feed.needOf(this.#store.state);
    if (need !== this.#need) this.#asked = undefined;
    this.#need = need;
    if (!this.#isVisible || need === 'nothing') {
      return this.#stop();
    }
    if (this.#isPending || (this.#asked !== undefined && sameCursor(this.#asked, goal))) {
      return;
    }
    this.#asked = goal;
    this.#isOn = true;
    this.#isPending = true;
    this.#feed
      .follow(goal, need)
      .catch(this.#fail)
      .finally(() => {
        this.#isPending = false;
        this.refresh();
      });
  }

  /** Asks again, because the history of the cluster has changed. */
  renew(): void {
    this.#asked = undefined;
    this.refresh();
  }

  /** A hidden view needs no pictures. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.renew();
  }

  #stop(): void {
    this.#asked = undefined;
    if (this.#isOn) this.#feed.follow(undefined, 'nothing').catch(this.#fail);
    this.#isOn = false;
  }
}

function sameCursor(a: Cursor, b: Cursor): boolean {
  return a.at === 'past' && b.at === 'past' ? a.timeUs === b.timeUs : a.at === b.at;
}
