// Logs the inputs of a cluster up to a limit, for a rewind. A rewind runs the inputs again from the first one on. So a
// full log keeps its inputs and drops new ones: users can still go back to any instant before the first dropped input.
import type { Micros } from '../../base/sim/sim.ts';
import type { Input, InputLimit, LoggedInput } from '../cluster-types.ts';

const BYTES_PER_VALUE = 24;
/** The body of a request has not been checked yet, and may contain itself. So the count of its values stops here. */
const MAX_VALUES = 100_000;
const UNLIMITED: InputLimit = { count: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY };

export class InputLog {
  readonly #limit: InputLimit;
  readonly #inputs: LoggedInput[] = [];
  #bytes = 0;
  #endUs: Micros | undefined;

  constructor(limit: InputLimit = UNLIMITED) {
    this.#limit = limit;
  }

  get inputs(): readonly LoggedInput[] {
    return this.#inputs;
  }

  /** The time of the first input that was dropped. */
  get endUs(): Micros | undefined {
    return this.#endUs;
  }

  add(logged: LoggedInput): void {
    // After a gap, a rewind cannot run any input again.
    if (this.#endUs !== undefined) return;
    const bytes = this.#limit === UNLIMITED || this.#limit.count === 0 ? 0 : bytesOf(logged.input);
    if (this.#inputs.length >= this.#limit.count || this.#bytes + bytes > this.#limit.bytes) {
      this.#endUs = logged.atUs;
      return;
    }
    this.#bytes += bytes;
    this.#inputs.push(logged);
  }
}

/** Estimates the memory of an input: the length of its texts and byte arrays, and a fixed size for each value. */
function bytesOf(input: Input): number {
  let bytes = 0;
  const uncounted: unknown[] = [input];
  for (let values = 0; uncounted.length > 0 && values < MAX_VALUES; values++) {
    const value = uncounted.pop();
    bytes += BYTES_PER_VALUE;
    if (typeof value === 'string' || value instanceof Uint8Array) bytes += value.length;
    else if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) uncounted.push(part);
  }
  return bytes;
}
