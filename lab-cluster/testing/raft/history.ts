// Invents the requests of clients, and records them with their replies for the linearizability checker.
import type { Rng } from '../../base/sim/sim.ts';
import { findViolation, type Reply, type Request, resultOf, type Value } from './linearizability.ts';

export const KEYS = ['a', 'b', 'c'];

export interface Call {
  readonly request: Request;
  readonly start: number;
  end?: number;
  reply?: Reply;
}

export class History {
  readonly #calls: Call[] = [];
  /** The value of each key in the last reply. Swaps expect it, so that many succeed. */
  readonly #lastSeen = new Map<string, Value>();
  /** Counts requests and replies. It orders those of one instant, too. */
  #clock = 0;

  get operations(): number {
    return this.#calls.length;
  }

  get answered(): number {
    return this.#calls.filter(({ reply }) => reply !== undefined).length;
  }

  /** Each written value is unique, so a read names the write that it saw. */
  randomRequest(rng: Rng): Request {
    const key = KEYS[rng.below(KEYS.length)] as string;
    const value = `v${this.#clock}`;
    const kind = rng.below(20);
    if (kind < 8) return { type: 'get', key };
    if (kind < 14) return { type: 'put', key, value: kind === 8 ? null : value };
    return { type: 'swap', key, expected: this.#lastSeen.get(key) ?? null, value };
  }

  begin(request: Request): Call {
    const call = { request, start: this.#clock++ };
    this.#calls.push(call);
    return call;
  }

  finish(call: Call, reply: Reply): void {
    const { request } = call;
    call.end = this.#clock++;
    call.reply = reply;
    if (reply.found !== undefined) this.#lastSeen.set(request.key, resultOf(request, reply.found));
    else if (request.type !== 'get' && reply.swapped !== false) this.#lastSeen.set(request.key, request.value);
  }

  /** For a request that certainly had no effect. Its value must then never be read. */
  reject(call: Call): void {
    this.#calls.splice(this.#calls.lastIndexOf(call), 1);
  }

  check(): void {
    const violation = findViolation(this.#calls);
    if (violation !== undefined) throw new Error(`linearizability: ${violation}`);
  }
}
