// The one queue for all that changes the window. Work runs in the order of the clicks, and a newer click cancels the
// older ones that it makes pointless.

/**
 * A `move` to another activity cancels the earlier moves and pages. A `page` cancels only earlier pages, because it
 * opens on top of the activity. A `duty` is nobody's click, so it neither cancels nor is cancelled.
 */
export type TurnKind = 'move' | 'page' | 'duty';

const CANCELS: Readonly<Record<TurnKind, readonly TurnKind[]>> = { move: ['move', 'page'], page: ['page'], duty: [] };

export class Turns {
  readonly #open = new Set<{ readonly kind: TurnKind; readonly controller: AbortController }>();
  #last: Promise<unknown> = Promise.resolve();

  get isIdle(): boolean {
    return this.#open.size === 0;
  }

  /** Resolves when all work that is in the queue now has ended. */
  get ended(): Promise<unknown> {
    return this.#last;
  }

  /** `work` also runs if it was cancelled, and must look at the signal. It must never wait for another turn. */
  take<Result>(kind: TurnKind, work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    for (const earlier of this.#open) if (CANCELS[kind].includes(earlier.kind)) earlier.controller.abort();
    const turn = { kind, controller: new AbortController() };
    this.#open.add(turn);
    const done = this.#last.then(() => work(turn.controller.signal)).finally(() => this.#open.delete(turn));
    this.#last = done.catch(() => undefined);
    return done;
  }
}
