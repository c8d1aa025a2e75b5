// Repeats the passes over unfinished claims every 15 seconds, as upstream does for all claims and volumes. Finished
// ones would not change, so without unfinished claims there is no timer.
// Models resync of pkg/controller/volume/persistentvolume/pv_controller_base.go.
import type { Context, Micros, Sim, Timer } from '../../../base/sim/sim.ts';

const PERIOD_US = 15_000_000;

export class Resync {
  readonly #sim: Sim;
  readonly #enqueue: (key: string, ctx: Context) => void;
  readonly #startUs: Micros;
  readonly #waiting = new Map<string, Context>();
  #timer: { readonly timer: Timer; readonly isBackground: boolean } | undefined;

  constructor(sim: Sim, enqueue: (key: string, ctx: Context) => void) {
    this.#sim = sim;
    this.#enqueue = enqueue;
    this.#startUs = sim.clock.nowUs;
  }

  /** Adds a key to the next round. A user waits for the result if `ctx` is in the foreground. */
  add(key: string, ctx: Context): void {
    const known = this.#waiting.get(key);
    if (known === undefined || known.background) this.#waiting.set(key, ctx);
    this.#plan(ctx.background);
  }

  remove(key: string): void {
    this.#waiting.delete(key);
  }

  /** A change after which a waiting claim may be bound. */
  expectChange(ctx: Context): void {
    if (this.#waiting.size === 0) return;
    for (const key of this.#waiting.keys()) this.#waiting.set(key, ctx);
    this.#plan(ctx.background);
  }

  #plan(isBackground: boolean): void {
    if (this.#timer !== undefined && (isBackground || !this.#timer.isBackground)) return;
    this.#timer?.timer.cancel();
    const waitUs = PERIOD_US - ((this.#sim.clock.nowUs - this.#startUs) % PERIOD_US);
    this.#timer = { isBackground, timer: this.#sim.clock.after(waitUs, isBackground, () => this.#run()) };
  }

  #run(): void {
    this.#timer = undefined;
    const due = [...this.#waiting];
    this.#waiting.clear();
    for (const [key, ctx] of due) this.#enqueue(key, ctx);
  }
}
