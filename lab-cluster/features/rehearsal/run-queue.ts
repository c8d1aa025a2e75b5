// Shares the runs of a round between this thread and others. No result depends on the thread that has played it.
import type { Played, Player, RunOrder } from './run/play.ts';

export class RunQueue {
  readonly #orders: readonly RunOrder[];
  readonly #player: Player;
  readonly #results = new Map<RunOrder, Played>();
  /** What this thread still has to play. */
  #own: readonly RunOrder[];
  #wake: (() => void) | undefined;

  constructor(orders: readonly RunOrder[], player: Player) {
    this.#orders = orders;
    this.#own = orders;
    this.#player = player;
  }

  get done(): number {
    return this.#results.size;
  }

  resultOf(order: RunOrder): Played | undefined {
    return this.#results.get(order);
  }

  /** The threads take the series in turn. This one keeps the first series, which it may have begun. */
  share(helpers: readonly Player[]): void {
    const partOf = (thread: number): readonly RunOrder[] =>
      this.#own.filter(({ series }) => series % (helpers.length + 1) === thread);
    for (const [index, helper] of helpers.entries()) void this.#hand(partOf(index + 1), helper);
    this.#own = partOf(0);
  }

  /** Plays one run, or else waits for another thread. Returns at once if `wanted` has its result. */
  async advance(wanted: RunOrder): Promise<void> {
    if (this.#results.has(wanted)) return;
    const [order, ...rest] = this.#own;
    if (order === undefined) return new Promise((resolve) => (this.#wake = resolve));
    this.#own = rest;
    this.#results.set(order, await this.#player(order));
  }

  /** A helper gets all its orders at once, because this thread is too busy to hand them out one by one. */
  async #hand(orders: readonly RunOrder[], helper: Player): Promise<void> {
    const play = async (order: RunOrder): Promise<void> => {
      this.#results.set(order, await helper(order));
      this.#wake?.();
    };
    try {
      await Promise.all(orders.map(play));
    } catch {
      // Its clusters are lost, so this thread plays its series from their start. A bug then shows here, too.
      this.#own = this.#orders.filter((order) => this.#own.includes(order) || orders.includes(order));
      this.#wake?.();
    }
  }
}
