// The buttons of the bar and their keys. In a replay they move through its steps, and otherwise they run the cluster.
import type { Speed } from '../../lab-cluster/host/protocol.ts';
import type { Micros } from '../../lab-cluster/index.ts';
import type { ClusterFeeds } from './cluster-feeds.ts';
import type { HostLink } from './host-link.ts';
import { levelOf } from './levels.ts';
import type { Replays } from './replays.ts';
import { shownPart } from './secrecy.ts';
import { shownRequest } from './shown-request.ts';
import { bookmarksOf, dueOf } from './view-data.ts';
import type { ViewStore } from './view-store.ts';

const reactionMs = 500;
/** The lab rejects a longer skip. The next run of a CronJob can be further away. */
const maxSkipMs = 86_400_000;

export class TimeControls {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #replays: Replays;
  readonly #feeds: ClusterFeeds;

  constructor(store: ViewStore, host: HostLink, replays: Replays, feeds: ClusterFeeds) {
    this.#store = store;
    this.#host = host;
    this.#replays = replays;
    this.#feeds = feeds;
  }

  readonly stepBack = (): void => this.#replays.move(-1);

  /** The bar's buttons then move through a replay, and leave the cluster alone. */
  get isReplay(): boolean {
    const { state } = this.#store;
    const request = shownPart(state, 'requestPath', shownRequest(state));
    return state.goal.at === 'past' || (levelOf(state, 'box')?.box === undefined && request !== undefined);
  }

  /** In the live cluster it runs one event. */
  readonly stepForward = (): void => {
    if (this.isReplay) this.#replays.move(1);
    else this.#feeds.takeAnswer(this.#host.call('step', null));
  };

  /** In the past this plays and pauses the replay, otherwise the cluster. */
  readonly playOrPause = (): void => {
    const { lab } = this.#store.state;
    if (this.isReplay) {
      return this.#replays.playOrPause();
    }
    if (lab) {
      this.#feeds.takeAnswer(this.#host.call(lab.paused ? 'resume' : 'pause', null));
    }
  };

  /** Runs until the components have acted on a deadline. */
  readonly skipTo = (atUs: Micros): void =>
    this.skip(Math.ceil(Math.max(0, atUs - (this.#store.state.lab?.timeUs ?? atUs)) / 1000) + reactionMs);

  readonly skipAhead = (): void => {
    const [next] = dueOf(this.#store.state);
    if (next === undefined) this.skip(10_000);
    else this.skipTo(next.atUs);
  };

  readonly skip = (ms: number): void => {
    if (this.#store.state.goal.at === 'live') {
      this.#feeds.takeAnswer(this.#host.call('skip', { ms: Math.min(ms, maxSkipMs) }));
    }
  };

  readonly setSpeed = (speed: Speed): void => this.#feeds.takeAnswer(this.#host.call('speed', { speed }));

  readonly nextBookmark = (direction: 1 | -1): void => {
    const { lab, goal } = this.#store.state;
    const bookmarks = bookmarksOf(this.#store.state).filter(({ isHere }) => isHere);
    const here = goal.at === 'past' ? goal.timeUs : (lab?.timeUs ?? 0) + 1;
    const target =
      direction > 0 ? bookmarks.find((mark) => mark.timeUs > here) : bookmarks.findLast((mark) => mark.timeUs < here);
    if (target !== undefined) {
      this.#replays.lookAt(target.timeUs);
    }
  };
}
