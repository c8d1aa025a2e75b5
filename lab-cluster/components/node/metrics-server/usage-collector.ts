// Asks the kubelets what their containers use, at most once in each window of time, as a metrics server does.
import { type KubeletUsage, type NodeUsages, usageAddress } from '../../../api/core/node/kubelet-usage.ts';
import type { Context, Micros, Sim, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';

export class UsageCollector {
  readonly #sim: Sim;
  #latest = new Promised<NodeUsages>();
  /** The latest answers are valid until then. */
  #expiresUs: Micros = 0;

  constructor(sim: Sim) {
    this.#sim = sim;
  }

  *collect(nodeNames: readonly string[], ctx: Context): Task<NodeUsages> {
    const { clock } = this.#sim;
    if (clock.nowUs >= this.#expiresUs) {
      const latest = new Promised<NodeUsages>();
      this.#latest = latest;
      this.#expiresUs = Number.POSITIVE_INFINITY;
      const found = yield* this.#ask(nodeNames, ctx);
      const [first] = found.values();
      this.#expiresUs = first === undefined ? clock.nowUs : first.untilUs + first.windowUs;
      latest.settle(found);
    }
    return yield* this.#latest.wait();
  }

  *#ask(nodeNames: readonly string[], ctx: Context): Task<NodeUsages> {
    const { net } = this.#sim;
    const found = new Map<string, KubeletUsage>();
    const done = new Promised<undefined>();
    let left = nodeNames.length;
    if (left === 0) return found;
    for (const name of nodeNames) {
      const ask = function* (): Task<void> {
        const answer = yield* net.call<KubeletUsage>(usageAddress(name), {}, ctx);
        if (answer.ok) found.set(name, answer.value);
        left -= 1;
        if (left === 0) done.settle(undefined);
      };
      this.#sim.spawn(ask());
    }
    yield* done.wait();
    return found;
  }
}
