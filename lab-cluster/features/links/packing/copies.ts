// Replaces long repetitions with copies, from a dictionary or from earlier in the text. Unlike gzip, it reaches back
// any distance.
import { toByteArray } from '../../../base/text/byte-text.ts';
import type { Bytes } from '../../../unix/program.ts';

export interface Copies {
  /**
   * In threes: so many literals, then a copy of this length, whose source begins so far from where that of the last
   * copy ended.
   */
  readonly steps: readonly number[];
  readonly literals: Bytes;
}

const HASHED_BYTES = 16;
const HASH_BITS = 18;
const MAX_CANDIDATES = 256;
/** gzip does better with shorter ones. */
const MIN_COPY = 20;
/** A copy that continues near the last one needs fewer digits. */
const NEAR = 24;
const NEAR_BONUS = 12;

export function findCopies(dictionary: Bytes, text: Bytes): Copies {
  const all = dictionary + text;
  const bytes = toByteArray(all);
  const earlier = earlierPlaces(bytes);
  const steps: number[] = [];
  let [literals, copiedTo, sourceEnd] = ['', dictionary.length, 0];
  for (let at = copiedTo; at < bytes.length; at++) {
    let [best, source, length] = [MIN_COPY - 1, 0, 0];
    const compare = (from: number, bonus: number): void => {
      if (bytes[from + best - bonus] !== bytes[at + best - bonus]) return;
      let equal = 0;
      while (at + equal < bytes.length && bytes[from + equal] === bytes[at + equal]) equal++;
      if (equal + bonus > best) [best, source, length] = [equal + bonus, from, equal];
    };
    if (at - copiedTo < NEAR)
      for (let from = sourceEnd; from < Math.min(at, sourceEnd + NEAR); from++) compare(from, NEAR_BONUS);
    for (let from = earlier[at] ?? -1, left = MAX_CANDIDATES; from >= 0 && left-- > 0; from = earlier[from] ?? -1)
      compare(from, 0);
    if (length === 0) continue;
    steps.push(at - copiedTo, length, source - sourceEnd);
    literals += all.slice(copiedTo, at);
    [copiedTo, sourceEnd] = [at + length, source + length];
    at = copiedTo - 1;
  }
  return { steps, literals: literals + all.slice(copiedTo) };
}

/** For each place, the last one before it whose next bytes have the same hash, or -1. */
function earlierPlaces(bytes: Uint8Array): Int32Array {
  const bits = Math.max(HASH_BITS, 30 - Math.clz32(bytes.length));
  const newest = new Int32Array(1 << bits).fill(-1);
  const earlier = new Int32Array(bytes.length).fill(-1);
  const words = new DataView(bytes.buffer, bytes.byteOffset);
  for (let at = 0; at + HASHED_BYTES <= bytes.length; at++) {
    let hash = 0;
    for (let word = 0; word < HASHED_BYTES; word += 4)
      hash = Math.imul(hash ^ (hash >>> 15) ^ words.getInt32(at + word), 0x9e3779b1);
    earlier[at] = newest[hash >>> (32 - bits)] ?? -1;
    newest[hash >>> (32 - bits)] = at;
  }
  return earlier;
}

/** Undefined if the text would exceed `maxBytes`. Throws an error if a step is impossible. */
export function applyCopies(dictionary: Bytes, { steps, literals }: Copies, maxBytes: number): Uint8Array | undefined {
  if (steps.length % 3 !== 0 || !steps.every((step, at) => Number.isInteger(step) && (step >= 0 || at % 3 === 2)))
    throw new Error('a step is not valid');
  const size = steps.reduce((sum, step, at) => (at % 3 === 1 ? sum + step : sum), literals.length);
  if (size > maxBytes) return undefined;
  const [bytes, given] = [new Uint8Array(dictionary.length + size), toByteArray(literals)];
  bytes.set(toByteArray(dictionary));
  let [at, taken, from] = [dictionary.length, 0, 0];
  for (let step = 0; step < steps.length; step += 3) {
    const [count = 0, length = 0, shift = 0] = steps.slice(step, step + 3);
    bytes.set(given.subarray(taken, (taken += count)), at);
    at += count;
    from += shift;
    if (taken > given.length || from < 0 || from >= at) throw new Error('a step leaves the text');
    // A copy may overlap its source.
    for (const end = at + length; at < end;) bytes[at++] = bytes[from++] ?? 0;
  }
  bytes.set(given.subarray(taken), at);
  return bytes.subarray(dictionary.length);
}
