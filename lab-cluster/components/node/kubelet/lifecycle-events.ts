// Notifies pod workers once a second that the runtime changed their containers, as a kubelet's relist does.
// Models pkg/kubelet/pleg/generic.go.
import { mergedIntoNewer } from '../../../base/sim/further-causes.ts';
import type { Context, Micros, Sim } from '../../../base/sim/sim.ts';

const RELIST_US = 1_000_000;

/**
 * Simplified: the relist takes its data from the runtime's event stream, so it runs only in seconds with events.
 */
export class LifecycleEvents {
  readonly #sim: Sim;
  readonly #notify: (podUid: string, ctx: Context) => void;
  readonly #phaseUs: Micros;
  #changed = new Map<string, Context>();
  #foregroundSet = false;
  #backgroundSet = false;

  constructor(sim: Sim, notify: (podUid: string, ctx: Context) => void) {
    this.#sim = sim;
    this.#notify = notify;
    this.#phaseUs = sim.rng.below(RELIST_US);
  }

  /** Marks the pod as changed. Its worker is notified at the next relist. */
  mark(podUid: string, ctx: Context): void {
    this.#changed.set(podUid, mergedIntoNewer(this.#changed.get(podUid), ctx));
    if (ctx.background ? this.#backgroundSet || this.#foregroundSet : this.#foregroundSet) return;
    if (ctx.background) this.#backgroundSet = true;
    else this.#foregroundSet = true;
    const sinceUs = (this.#sim.clock.nowUs + this.#phaseUs) % RELIST_US;
    this.#sim.clock.after(RELIST_US - sinceUs, ctx.background, () => this.#relist());
  }

  #relist(): void {
    this.#foregroundSet = false;
    this.#backgroundSet = false;
    const changed = this.#changed;
    if (changed.size === 0) return;
    this.#changed = new Map();
    for (const [podUid, ctx] of changed) this.#notify(podUid, ctx);
  }
}
