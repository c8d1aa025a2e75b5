// Asks for both pictures of the instant that the subject needs. While they are pending, a drag changes only the next
// request.
import type { Cursor } from '../../lab-cluster/host/protocol.ts';
import type { Fail } from './failure.ts';
import type { HostLink } from './host-link.ts';
import { needsDiagram } from './tabs.ts';
import { sameCursor } from './view-data.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';

const picturesPerSecond = 10;

type Need = 'all' | 'failures' | 'nothing';

/** One of the two pictures that the lab sends. */
interface Feed {
  follow(cursor: Cursor, need: Need): Promise<unknown>;
  stop(): Promise<unknown>;
  needOf(state: ViewState): Need;
  /** The last request. Undefined if the next one is needed in any case. */
  asked?: { readonly cursor: Cursor; readonly need: Need } | undefined;
  isOn?: boolean;
}

/** The card always needs the objects of the Architecture picture. */
function clusterFeed(host: HostLink): Feed {
  return {
    follow: (cursor) => host.call('follow', { on: true, cursor, maxPerSecond: picturesPerSecond }),
    stop: () => host.call('follow', { on: false }),
    needOf: () => 'all',
  };
}

/** Beside the Architecture picture, the card only needs to know the calls that fail. */
function applicationFeed(host: HostLink): Feed {
  return {
    follow: (cursor, need) =>
      host.call('followApplication', { on: true, cursor, ...(need === 'failures' && { onlyForFailures: true }) }),
    stop: () => host.call('followApplication', { on: false }),
    needOf: (state) => (needsDiagram(state) ? 'all' : 'failures'),
  };
}

export class CursorMover {
  readonly #store: ViewStore;
  readonly #feeds: readonly Feed[];
  readonly #fail: Fail;
  #isPending = false;
  #isVisible = true;

  constructor(store: ViewStore, host: HostLink, fail: Fail) {
    this.#store = store;
    this.#feeds = [clusterFeed(host), applicationFeed(host)];
    this.#fail = fail;
  }

  /** Asks if the subject needs another instant than before. */
  refresh(): void {
    if (this.#store.state.lab?.phase !== 'running') return this.#forget();
    const requests = this.#feeds.flatMap((feed) => this.#ask(feed) ?? []);
    if (requests.length === 0) return;
    this.#isPending = true;
    void Promise.all(requests).then(() => {
      this.#isPending = false;
      this.refresh();
    });
  }

  /** Asks again, because the history of the cluster has changed. */
  renew(): void {
    this.#forget();
    this.refresh();
  }

  /** A hidden view needs no pictures. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.renew();
  }

  #ask(feed: Feed): Promise<unknown> | undefined {
    const { state } = this.#store;
    const need = this.#isVisible ? feed.needOf(state) : 'nothing';
    if (need !== feed.asked?.need) feed.asked = undefined;
    if (need === 'nothing') {
      if (feed.isOn === true) feed.stop().catch(this.#fail);
      feed.isOn = false;
      return undefined;
    }
    if (this.#isPending || (feed.asked !== undefined && sameCursor(feed.asked.cursor, state.goal))) return undefined;
    feed.asked = { cursor: state.goal, need };
    feed.isOn = true;
    return feed.follow(state.goal, need).catch(this.#fail);
  }

  #forget(): void {
    for (const feed of this.#feeds) feed.asked = undefined;
  }
}
