// The random numbers of awk: those of glibc's random(), so that a seed gives the same numbers as on a real system.

const MAX = 0x7fffffff;

export class AwkRandom {
  #state: Int32Array = new Int32Array(31);
  #at = 0;
  #current = 1;

  constructor() {
    this.seed(1);
  }

  /** Starts again. Returns the seed that was used before. */
  seed(seed: number): number {
    const before = this.#current;
    this.#current = seed;
    this.#state = new Int32Array(31);
    this.#state[0] = seed === 0 ? 1 : seed;
    // Models srandom_r: a linear congruential generator fills 31 numbers, and the first 310 results are dropped.
    for (let index = 1; index < 31; index++) {
      const before = this.#state[index - 1] ?? 0;
      const next = 16_807 * (before % 127_773) - 2836 * Math.trunc(before / 127_773);
      this.#state[index] = next < 0 ? next + MAX : next;
    }
    this.#at = 0;
    for (let index = 0; index < 310; index++) this.#next();
    return before;
  }

  /** From 0 to 1, made of three numbers as busybox does it. */
  unit(): number {
    const low = ((this.#next() << 16) ^ this.#next()) >>> 0;
    return (this.#next() + low / 2 ** 32) / 2 ** 31;
  }

  #next(): number {
    const front = (this.#at + 3) % 31;
    const sum = ((this.#state[front] ?? 0) + (this.#state[this.#at] ?? 0)) | 0;
    this.#state[front] = sum;
    this.#at = (this.#at + 1) % 31;
    return sum >>> 1;
  }
}
