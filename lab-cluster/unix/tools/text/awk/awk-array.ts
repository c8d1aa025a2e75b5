// An array of awk. `for (key in array)` visits the keys in the order of busybox's hash table, so that scripts print the
// same.
import type { Bytes } from '../../../program.ts';
import type { Value } from './value.ts';

export class AwkArray extends Map<Bytes, Value> {
  /** All keys, as the hash table has them: by bucket, the newest first in each. */
  walk(): readonly Bytes[] {
    let table = new HashTable(0);
    let count = 0;
    for (const key of this.keys()) {
      count += 1;
      if (count > table.capacity) table = table.grow();
      table.add(key);
    }
    return table.keys();
  }
}

const SIZES = [61, 251, 1021, 4093, 16_381, 65_521];
const KEYS_PER_BUCKET = 8;

class HashTable {
  readonly capacity: number;
  readonly #level: number;
  readonly #buckets: Bytes[][];

  constructor(level: number) {
    const size = SIZES[level] ?? 65_521;
    this.#level = level;
    this.capacity = level === SIZES.length - 1 ? Infinity : size * KEYS_PER_BUCKET;
    this.#buckets = Array.from({ length: size }, () => []);
  }

  add(key: Bytes): void {
    let hash = 0;
    for (let at = 0; at < key.length; at++) hash = (Math.imul(hash, 63) + ((key.charCodeAt(at) << 24) >> 24)) | 0;
    this.#buckets[(hash >>> 0) % this.#buckets.length]?.push(key);
  }

  keys(): readonly Bytes[] {
    return this.#buckets.flatMap((bucket) => bucket.toReversed());
  }

  grow(): HashTable {
    const larger = new HashTable(this.#level + 1);
    for (const key of this.keys()) larger.add(key);
    return larger;
  }
}
