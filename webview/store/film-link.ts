// Connects the film on screen with the extension, and with the player, whose code loads with the first film.
import type { FilmWish, ToView } from '../protocol.ts';
import type { FilmOffer } from './operation.ts';
import type { HostLink } from './host-link.ts';
import type { ViewStore } from './view-store.ts';

/** These ask for another picture, which the film would cover. */
const REPLACING: ReadonlySet<ToView['type']> = new Set([
  'showApplication',
  'showArchitecture',
  'showBox',
  'showEpisode',
  'showFault',
  'showPacket',
  'showPast',
  'showRequests',
  'showStep',
  'select',
]);

export class FilmLink {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  #isShown = false;
  #trafficFilms = 0;
  /** The player sets it. */
  accept: ((offer: FilmOffer) => void) | undefined;

  constructor(store: ViewStore, host: HostLink) {
    this.#store = store;
    this.#host = host;
    store.subscribe(() => {
      const { showsFilm = false } = store.state;
      if (this.#isShown && !showsFilm) this.ask({ do: 'leave' });
      this.#isShown = showsFilm;
    });
  }

  /** Every message of the extension passes here. */
  take(message: ToView): void {
    if (message.type === 'film')
      this.#store.dispatch({ do: 'switch', part: { film: message.film, ...(!message.film && HIDDEN) } });
    else if (message.type === 'showFilm') this.#store.dispatch({ do: 'switch', part: SHOWN });
    else if (message.type === 'followsFilm') this.#store.dispatch({ do: 'switch', part: { followsFilm: true } });
    else if (this.#isShown && (REPLACING.has(message.type) || (message.type === 'preview' && message.preview)))
      this.hide();
  }

  /** The extension also gives the film its room again. */
  readonly show = (): void =>
    this.#store.state.film?.state === 'traffic' ? this.take({ type: 'showFilm' }) : this.ask({ do: 'resume' });
  readonly hide = (): void => this.#store.dispatch({ do: 'switch', part: HIDDEN });

  readonly leaveToEdit = (): void => {
    this.hide();
    this.ask({ do: 'edit' });
  };

  ask(wish: FilmWish): void {
    this.#host.send({ type: 'filmWish', wish });
  }

  readonly watchTraffic = async (): Promise<void> => {
    const film = await this.#host.call('trafficFilm', null).catch(() => undefined);
    if (!film)
      return this.#store.dispatch({
        do: 'problem',
        text: 'No request has ended in the last minute. Send some traffic first.',
      });
    const shown = {
      id: `traffic ${++this.#trafficFilms}`,
      title: 'Traffic',
      film,
      state: 'traffic',
      firstAct: 0,
    } as const;
    this.#store.dispatch({ do: 'switch', part: { film: shown, ...SHOWN } });
  };
}

const SHOWN = { showsFilm: true, showsLegend: false, followsFilm: false } as const;
const HIDDEN = { showsFilm: false, followsFilm: false } as const;
