// Decides when the film of a running check begins to play, and at which act.
import type { Film, FilmAct } from '../../../lab-cluster/pictures/film/film-types.ts';
import type { ActResult } from '../../../webview/lesson/protocol.ts';
import type { ShownFilm } from '../../../webview/protocol.ts';
import type { FilmRelay } from '../../cluster-panel/film-relay.ts';

export class Screening {
  readonly #films: Pick<FilmRelay, 'play' | 'extend'>;
  readonly #title: string;
  readonly #earlier: readonly ActResult[];
  #shownActs = 0;

  /** `earlier` are the acts of the last check. */
  constructor(films: Pick<FilmRelay, 'play' | 'extend'>, lessonTitle: string, earlier: readonly ActResult[] = []) {
    this.#films = films;
    this.#title = filmTitle(lessonTitle);
    this.#earlier = earlier;
  }

  /**
   * The film starts at the first act whose result has changed. If none has, it starts at the first failure, or else at
   * the beginning.
   */
  take(film: Film | undefined, state: ShownFilm['state']): void {
    if (film === undefined || (state === 'recording' && film.acts.length === this.#shownActs)) return;
    if (this.#shownActs > 0) {
      this.#shownActs = film.acts.length;
      return this.#films.extend({ film, state });
    }
    const results = film.acts.map(actResult);
    const changed = results.findIndex((result) => !this.#earlier.some((each) => isSame(each, result)));
    if (changed < 0 && state === 'recording') return;
    const failed = results.findIndex(({ isMet }) => !isMet);
    this.#shownActs = film.acts.length;
    this.#films.play({ title: this.#title, film, state, firstAct: changed >= 0 ? changed : Math.max(0, failed) });
  }
}

export function filmTitle(lessonTitle: string): string {
  return `${lessonTitle}: the check`;
}

export function actResult({ title, demand, verdict, requests, kept }: FilmAct): ActResult {
  const served = requests.filter(({ isServed }) => isServed).length;
  const hasKeptData = kept?.found?.isLost === false;
  return { title, demand, isMet: verdict.type !== 'failed', served, turnedAway: requests.length - served, hasKeptData };
}

function isSame(a: ActResult, b: ActResult): boolean {
  return a.title === b.title && a.demand === b.demand && a.isMet === b.isMet;
}
