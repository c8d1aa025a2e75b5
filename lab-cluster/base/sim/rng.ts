// Deterministic random numbers: a separate stream for each name, all derived from one seed.
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { Rng } from './sim.ts';

/** The alphabet of `k8s.io/apimachinery/pkg/util/rand`: it has no vowels and no characters that look alike. */
const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
const HEX = '0123456789abcdef';
const DASH = '-'.charCodeAt(0);
/** Buffer for the characters of a UUID; every call overwrites it. */
const uuidCodes: number[] = new Array<number>(36).fill(0);

/** Creates a random stream that depends only on `seed` and `name`. */
export function createRng(seed: number, name: string): Rng {
  return new RandomStream(mixName(seed, name));
}

/** A class, because each node has a dozen streams, and closures would need much more memory. */
class RandomStream implements Rng {
  readonly #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number) {
    this.#generator = xoroshiro128plus(seed);
  }

  unit(): number {
    return (this.#generator.next() >>> 0) / 0x1_0000_0000;
  }

  below(bound: number): number {
    return Math.floor(this.unit() * bound);
  }

  suffix(length: number): string {
    let text = '';
    for (let i = 0; i < length; i++) text += SAFE_ALPHABET[this.below(SAFE_ALPHABET.length)];
    return text;
  }

  uuid(): string {
    // Write the digits into a buffer. A concatenated string would keep all its parts in memory.
    let at = 0;
    for (let drawn = 0; drawn < 4; drawn++) {
      const bits = this.#generator.next();
      for (let shift = 28; shift >= 0; shift -= 4) {
        if (at === 8 || at === 13 || at === 18 || at === 23) uuidCodes[at++] = DASH;
        uuidCodes[at++] = HEX.charCodeAt((bits >>> shift) & 15);
      }
    }
    uuidCodes[14] = HEX.charCodeAt(4);
    uuidCodes[19] = HEX.charCodeAt(8 + this.below(4));
    return String.fromCharCode.apply(undefined, uuidCodes);
  }
}

/** FNV-1a hash of the name, with the seed in its start value. */
function mixName(seed: number, name: string): number {
  let hash = (0x811c9dc5 ^ seed) | 0;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  return hash;
}
