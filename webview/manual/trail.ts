// The places that the user has visited, for Back and Forward, with how far each was scrolled.

interface Visit {
  readonly place: string;
  scrollPx: number | undefined;
}

const MAX_VISITS = 200;

export class Trail {
  #visits: Visit[] = [];
  #at = -1;

  get current(): Visit | undefined {
    return this.#visits[this.#at];
  }

  /** -1 is the place before the current one, and 1 the place after it. */
  neighbour(step: -1 | 1): string | undefined {
    return this.#visits[this.#at + step]?.place;
  }

  move(step: -1 | 1): void {
    if (this.neighbour(step) !== undefined) this.#at += step;
  }

  /** A second visit of the current place starts at its top again. */
  add(place: string): void {
    const earlier = this.#visits.slice(0, this.#at + (this.current?.place === place ? 0 : 1));
    this.#visits = [...earlier.slice(-MAX_VISITS), { place, scrollPx: undefined }];
    this.#at = this.#visits.length - 1;
  }
}
