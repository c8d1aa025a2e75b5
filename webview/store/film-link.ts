// Connects the film on screen with the extension, and with the player, whose code loads with the first film.
import type { FilmWish, ShownFilm } from '../protocol.ts';
import type { HostLink } from './host-link.ts';
import { levelOf } from './levels.ts';
import type { FilmOffer } from './operation.ts';
import type { FilmPlace } from './view-data.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';

export function shownFilm(view: ViewState): ShownFilm | undefined {
  const level = levelOf(view, 'film');
  return level && (level.traffic ?? view.film);
}

export function shownTraffic(id: string, film: ShownFilm['film']): ShownFilm {
  return { id, title: 'Traffic', film, state: 'traffic', firstAct: 0 };
}

export class FilmLink {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  #showsCheck = false;
  /** The player sets it. */
  accept: ((offer: FilmOffer) => void) | undefined;

  constructor(store: ViewStore, host: HostLink) {
    this.#store = store;
    this.#host = host;
    store.subscribe(() => {
      const level = levelOf(store.state, 'film');
      const showedCheck = this.#showsCheck;
      this.#showsCheck = level !== undefined && level.traffic === undefined;
      if (showedCheck && !this.#showsCheck) this.ask({ do: 'leave' });
    });
  }

  /** The extension opens the film of a check, because it also gives the film its room. */
  readonly show = (traffic?: ShownFilm): void => {
    if (traffic === undefined) this.ask({ do: 'resume' });
    else this.#store.dispatch({ do: 'open', level: { kind: 'film', traffic } });
  };

  readonly hide = (): void => this.#store.dispatch({ do: 'leave', kind: 'film' });

  readonly leaveToEdit = (): void => {
    this.hide();
    this.ask({ do: 'edit' });
  };

  /** The player's last place in a film, perhaps on a page that has been unloaded since. */
  get place(): FilmPlace | undefined {
    return this.#store.state.filmPlace;
  }

  notePlace(filmPlace: FilmPlace | undefined): void {
    this.#store.dispatch({ do: 'switch', part: { filmPlace } });
  }

  ask(wish: FilmWish): void {
    this.#host.extension.filmWish({ wish });
  }

  readonly watchTraffic = async (): Promise<void> => {
    const film = await this.#host.call('trafficFilm', {}).catch(() => undefined);
    if (!film)
      return this.#store.dispatch({
        do: 'problem',
        text: 'No request has ended in the last minute. Send some traffic first.',
      });
    this.show(shownTraffic(`traffic ${Date.now()}`, film));
  };
}
