// Passes the film of a check to the cluster view's page, and knows whether it should have the whole window.
import type { FilmWish, Navigation, ShownFilm } from '../../webview/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import type { SharedState } from './shared-state.ts';

interface Page {
  /** Reaches the page only if it's loaded. */
  post(navigation: Navigation): void;
  /** Also opens the view, and waits for its page. */
  go(navigation: Navigation): void;
}

type Content = Pick<ShownFilm, 'film' | 'state'>;

export class FilmRelay {
  readonly #state: SharedState;
  readonly #page: Page;
  readonly #wishes = new Emitter<FilmWish>();
  readonly #sizes = new Emitter<boolean>();
  #place: 'hidden' | 'small' | 'large' = 'hidden';
  #starts = 0;

  readonly onWish = this.#wishes.event;
  /** Fires with true when the film begins to play, and with false when the learner needs the other areas again. */
  readonly onLarge = this.#sizes.event;

  constructor(state: SharedState, page: Page) {
    this.#state = state;
    this.#page = page;
  }

  get isShown(): boolean {
    return this.#place !== 'hidden';
  }

  play(film: Omit<ShownFilm, 'id'>): void {
    this.#note({ ...film, id: `check ${++this.#starts}` });
    this.#resume();
  }

  /** Gives the playing film its further acts. */
  extend(content: Content): void {
    if (this.#shown !== undefined) this.#note({ ...this.#shown, ...content });
  }

  clear(): void {
    if (this.#shown !== undefined) this.#note(undefined);
    this.#moveTo('hidden');
  }

  /** Call this after showing a request that the learner has chosen in the film. */
  noteFollowing(): void {
    this.#page.post({ type: 'followsFilm' });
  }

  take(wish: FilmWish): void {
    if (this.#shown === undefined) return;
    if (wish.do === 'resume') return this.#resume();
    // A page that loads again must not play the film once more.
    if (wish.do === 'result') this.#note({ ...this.#shown, firstAct: 'end' });
    this.#moveTo(wish.do === 'leave' || wish.do === 'edit' ? 'hidden' : 'small');
    this.#wishes.fire(wish);
  }

  get #shown(): ShownFilm | undefined {
    return this.#state.current.film;
  }

  #resume(): void {
    this.#moveTo('large');
    this.#page.go({ type: 'showFilm' });
  }

  #note(film: ShownFilm | undefined): void {
    this.#state.set({ film });
  }

  #moveTo(place: 'hidden' | 'small' | 'large'): void {
    // The learner may have brought back the other areas meanwhile, so each start asks for the room again.
    const isNews = place === 'large' || this.#place === 'large';
    this.#place = place;
    this.#state.set({ isFilmOpen: this.isShown });
    if (isNews) this.#sizes.fire(place === 'large');
  }
}
