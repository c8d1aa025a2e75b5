// Keeps the place in a film, and moves it on. It draws nothing.
import { type ActTiming, beatAt, stillSecond, timingOf } from '../../lab-cluster/pictures/film/film-time.ts';
import type { FilmAct } from '../../lab-cluster/pictures/film/film-types.ts';
import type { ShownFilm } from '../protocol.ts';
import type { FilmPlace } from '../store/view-data.ts';

interface Surroundings {
  /** With reduced motion, each act is one still. */
  readonly showsStills: () => boolean;
  /** Something other than the dots has changed. */
  readonly onChange: () => void;
  /** The film has ended without a failure to look at. */
  readonly onEnd: () => void;
}

export interface TimedAct {
  readonly act: FilmAct;
  readonly timing: ActTiming;
}

type Mode = FilmPlace['mode'];

export class FilmPlayer {
  readonly #surroundings: Surroundings;
  #shown: ShownFilm | undefined;
  acts: readonly TimedAct[] = [];
  index = 0;
  /** Counted from the beginning of the act. */
  second = 0;
  mode: Mode = 'paused';

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings;
  }

  get current(): TimedAct | undefined {
    return this.acts[this.index];
  }

  get place(): FilmPlace | undefined {
    const { index, second, mode } = this;
    return this.#shown && { id: this.#shown.id, index, second, mode };
  }

  get showsStills(): boolean {
    return this.#surroundings.showsStills();
  }

  /** The second that the picture shows. */
  get pictureSecond(): number {
    const { current } = this;
    return current !== undefined && this.showsStills ? stillSecond(current.act, current.timing) : this.second;
  }

  /** The second up to which the act's customers are counted. A still stands for its whole act. */
  get countedSecond(): number {
    return this.showsStills ? Infinity : this.second;
  }

  get hasReachedFailure(): boolean {
    return this.current?.act.verdict.type === 'failed' && this.countedSecond >= this.#failureSecond;
  }

  /** It has played all that the check has recorded so far. */
  get isWaiting(): boolean {
    const isAtEnd = this.index === this.acts.length - 1 && this.second >= (this.current?.timing.seconds ?? 0);
    return this.mode === 'skipping' || (this.mode === 'playing' && isAtEnd);
  }

  /** A film with the same id has only grown, so the place in it stays. `last` is where an earlier player stopped. */
  load(shown: ShownFilm, last?: FilmPlace): void {
    if (shown === this.#shown) return;
    const isNew = shown.id !== this.#shown?.id;
    this.#shown = shown;
    this.acts = shown.film.acts.map((act) => ({ act, timing: timingOf(act) }));
    if (isNew) this.#begin(shown, last);
    if (this.mode === 'skipping') this.skip();
  }

  advance(seconds: number): void {
    const { current, second: before } = this;
    if (this.mode !== 'playing' || current === undefined) return;
    const { timing } = current;
    const [second, failure] = [before + seconds, this.#failureSecond];
    if (before < failure && second >= failure) return this.#move(this.index, failure, 'paused');
    if (second >= timing.seconds && (this.index < this.acts.length - 1 || this.#shown?.state !== 'recording'))
      return this.next();
    this.second = Math.min(second, timing.seconds);
    const hasRunOut = before < timing.seconds && second >= timing.seconds;
    const isNewSecond = Math.floor(before) !== Math.floor(this.second);
    if (hasRunOut || isNewSecond || beatAt(timing, before) !== beatAt(timing, this.second))
      this.#surroundings.onChange();
  }

  readonly playOrPause = (): void => {
    if (this.mode === 'ended') this.#move(0, 0, 'playing');
    else this.#move(this.index, this.second, this.mode === 'paused' ? 'playing' : 'paused');
  };

  readonly goTo = (index: number): void => this.#move(index, 0, this.mode === 'playing' ? 'playing' : 'paused');
  readonly previous = (): void => this.goTo(Math.max(0, this.index - 1));

  readonly next = (): void => {
    if (this.index < this.acts.length - 1) this.goTo(this.index + 1);
    else if (this.#shown?.state !== 'recording') this.#end();
  };

  /** Goes to the first failure, or else to the result. */
  readonly skip = (): void => {
    const failed = this.acts.findIndex(({ act }) => act.verdict.type === 'failed');
    const found = this.acts[failed];
    if (found !== undefined) this.#move(failed, failureSecond(found), 'paused');
    else if (this.#shown?.state === 'recording') this.#rest('skipping');
    else this.#end();
  };

  get #failureSecond(): number {
    const { current } = this;
    return current === undefined ? Infinity : failureSecond(current);
  }

  #begin({ id, firstAct }: ShownFilm, last: FilmPlace | undefined): void {
    if (last?.id === id) this.#move(last.index, last.second, last.mode);
    else if (firstAct === 'end') this.#rest();
    else this.#move(firstAct, 0, this.showsStills ? 'paused' : 'playing');
  }

  #end(): void {
    this.#rest();
    if (this.acts.every(({ act }) => act.verdict.type !== 'failed')) this.#surroundings.onEnd();
  }

  #rest(mode: Mode = 'ended'): void {
    this.#move(this.acts.length - 1, this.acts.at(-1)?.timing.seconds ?? 0, mode);
  }

  #move(index: number, second: number, mode: Mode): void {
    this.index = Math.min(index, this.acts.length - 1);
    this.second = second;
    this.mode = mode;
    this.#surroundings.onChange();
  }
}

/** It's never the very beginning, because Play would then pass it unnoticed. */
function failureSecond({ act, timing }: TimedAct): number {
  return act.verdict.type === 'failed' ? Math.max(0.1, stillSecond(act, timing)) : Infinity;
}
