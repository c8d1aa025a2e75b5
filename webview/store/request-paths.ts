// Sends requests into the cluster, and opens their paths.
import type { Micros, PacketOrder, PacketWalk } from '../../lab-cluster/index.ts';
import type { FilmRequest } from '../../lab-cluster/pictures/film/film-types.ts';
import { type Fail, failIn } from './failure.ts';
import type { HostLink } from './host-link.ts';
import { levelOf } from './levels.ts';
import type { Replays } from './replays.ts';
import { createRepeatWatch } from './request-repeats.ts';
import { shownRequest } from './shown-request.ts';
import type { ViewStore } from './view-store.ts';

export class RequestPaths {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #replays: Replays;
  readonly #fail: Fail;
  readonly #isRepeat = createRepeatWatch();

  constructor(store: ViewStore, host: HostLink, replays: Replays) {
    this.#store = store;
    this.#host = host;
    this.#replays = replays;
    this.#fail = failIn(store);
  }

  send(order: PacketOrder): void {
    const { state } = this.#store;
    // The request waits until the cluster runs, and only the live view says so.
    if (state.lab?.paused === true && shownRequest(state)) this.#replays.returnToLive();
    this.#host.call('packet', order).then(this.show).catch(this.#fail);
  }

  sendAndPlay(order: PacketOrder): void {
    this.#host.call('packet', order).then(this.play).catch(this.#fail);
  }

  readonly show = (walk: PacketWalk): void => {
    this.#replays.stop();
    this.#store.dispatch({ do: 'giveWay', to: 'otherSubject' });
    this.#store.dispatch({ do: 'scene', scene: { kind: 'packet', walk } });
  };

  readonly play = (walk: PacketWalk): void => {
    this.show(walk);
    this.#replays.playOrPause();
  };

  /** Takes a request that the user has sent from a shell or from this computer. */
  notice(walk: PacketWalk): void {
    const path = walk.flow?.path;
    const isRepeat = path !== undefined && this.#isRepeat(path);
    if (!isRepeat || this.#store.state.subject.kind === 'packet') this.#store.dispatch({ do: 'packetSeen', walk });
  }

  showFailed(object: string, nearUs: Micros | undefined): void {
    const show = (walk: PacketWalk | undefined): void => {
      if (!walk)
        throw new Error('No failed request has been recorded here. Send a request or traffic to see its path.');
      this.show(walk);
    };
    this.#host
      .call('failedRequest', { object, ...(nearUs !== undefined && { nearUs }) })
      .then(show)
      .catch(this.#fail);
  }

  showFilmed({ startUs, endUs }: FilmRequest): void {
    const traffic = levelOf(this.#store.state, 'film')?.traffic;
    const show = (walk: PacketWalk | undefined): void => {
      if (!walk)
        throw new Error(
          'Steady traffic keeps the paths of only a few failed requests. Send a request to see its path.',
        );
      this.show(walk);
      this.#store.dispatch({ do: 'open', level: { kind: 'fromFilm', traffic } });
    };
    this.#host.call('filmedRequest', { startUs, endUs }).then(show).catch(this.#fail);
  }
}
