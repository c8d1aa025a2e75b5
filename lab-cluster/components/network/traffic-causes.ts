// Records what a pod's traffic explains in the trace: why its wait has ended, and where the load on a server comes
// from.
import { lastChange, recordChange } from '../../base/sim/last-changes.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Sim, SpanId } from '../../base/sim/sim.ts';

/** Fewer connections are a test by hand. */
const LOAD_CONNECTIONS = 30;
const MAX_AWAITED = 32;

export class TrafficCauses {
  readonly #sim: Sim;
  readonly #podUid: string;
  readonly #startOf: (machine: Machine, address: string) => SpanId | undefined;
  /** The names and addresses that have not answered the pod's own programs, with the number of attempts. */
  readonly #awaited = new Map<string, number>();
  #sender: SpanId = 0;
  #connections = 0;

  /** `startOf` finds the span that started the server at an address. */
  constructor(sim: Sim, podUid: string, startOf: (machine: Machine, address: string) => SpanId | undefined) {
    this.#sim = sim;
    this.#podUid = podUid;
    this.#startOf = startOf;
  }

  asks(target: string): void {
    if (this.#awaited.size > MAX_AWAITED) this.#awaited.clear();
    this.#awaited.set(target, (this.#awaited.get(target) ?? 0) + 1);
  }

  resolved(name: string): void {
    if (this.#endsWait(name)) this.#record(lastChange(this.#sim, 'changed name', name.replace(/\.$/, '')));
  }

  /** `target` is what the program asked for, and `address` the pod that answered. */
  connected(target: string, machine: Machine, address: string, sender: SpanId): void {
    if (this.#endsWait(target)) this.#record(this.#startOf(machine, address));
    if (sender === 0) return;
    this.#connections = sender === this.#sender ? this.#connections + 1 : 1;
    this.#sender = sender;
    if (this.#connections >= LOAD_CONNECTIONS) recordChange(this.#sim, 'begun load', address, sender);
  }

  #endsWait(target: string): boolean {
    const attempts = this.#awaited.get(target) ?? 0;
    this.#awaited.delete(target);
    return attempts > 1;
  }

  #record(cause: SpanId = 0): void {
    if (cause > (lastChange(this.#sim, 'new input', this.#podUid) ?? 0))
      recordChange(this.#sim, 'new input', this.#podUid, cause);
  }
}
