// Compresses data in the format DEFLATE, RFC 1951.
// Simplified: it uses only the fixed codes, so its files are larger than those of gzip.
import type { Bytes } from '../program.ts';
import {
  canonicalCodes,
  DISTANCE_BASE,
  DISTANCE_EXTRA,
  FIXED_LENGTHS,
  LENGTH_BASE,
  LENGTH_EXTRA,
} from './code-tables.ts';

const BLOCK = 32_768;
const MIN_MATCH = 4;
const MAX_MATCH = 258;
const HASH_BITS = 15;
const literalCodes = canonicalCodes(FIXED_LENGTHS);
const distanceCodes = canonicalCodes(new Uint8Array(30).fill(5));

/** Yields the compressed data in parts, so that a caller can do other things in between. */
export function* deflate(input: Bytes): Generator<Bytes, void> {
  const seen = new Int32Array(1 << HASH_BITS).fill(-1);
  const bits = new BitWriter();
  for (let at = 0; at < input.length || at === 0; at += BLOCK) {
    const end = Math.min(input.length, at + BLOCK);
    bits.add(end === input.length ? 1 : 0, 1);
    bits.add(1, 2);
    writeBlock(input, at, end, seen, bits);
    bits.add(literalCodes[256] ?? 0, 7);
    yield bits.takeWhole();
  }
  yield bits.finish();
}

function writeBlock(input: Bytes, start: number, end: number, seen: Int32Array, bits: BitWriter): void {
  for (let at = start; at < end;) {
    const candidate = at + MIN_MATCH <= end ? remember(input, at, seen) : -1;
    const length = candidate < 0 || at - candidate > 32_768 ? 0 : matchLength(input, candidate, at, end);
    if (length < MIN_MATCH) {
      const symbol = input.charCodeAt(at++);
      bits.add(literalCodes[symbol] ?? 0, FIXED_LENGTHS[symbol] ?? 0);
      continue;
    }
    const lengthSymbol = symbolOf(LENGTH_BASE, length);
    bits.add(literalCodes[257 + lengthSymbol] ?? 0, FIXED_LENGTHS[257 + lengthSymbol] ?? 0);
    bits.add(length - (LENGTH_BASE[lengthSymbol] ?? 0), LENGTH_EXTRA[lengthSymbol] ?? 0);
    const distance = at - candidate;
    const distanceSymbol = symbolOf(DISTANCE_BASE, distance);
    bits.add(distanceCodes[distanceSymbol] ?? 0, 5);
    bits.add(distance - (DISTANCE_BASE[distanceSymbol] ?? 0), DISTANCE_EXTRA[distanceSymbol] ?? 0);
    at += length;
  }
}

/** Stores the position of the next four bytes. Returns the last one with the same hash. */
function remember(input: Bytes, at: number, seen: Int32Array): number {
  const word =
    input.charCodeAt(at) |
    (input.charCodeAt(at + 1) << 8) |
    (input.charCodeAt(at + 2) << 16) |
    (input.charCodeAt(at + 3) << 24);
  const hash = Math.imul(word, 0x9e3779b1) >>> (32 - HASH_BITS);
  const before = seen[hash] ?? -1;
  seen[hash] = at;
  return before;
}

function matchLength(input: Bytes, from: number, at: number, end: number): number {
  const most = Math.min(MAX_MATCH, end - at);
  let length = 0;
  while (length < most && input.charCodeAt(from + length) === input.charCodeAt(at + length)) length++;
  return length;
}

/** The last symbol whose range begins at or below the value. */
export function symbolOf(bases: readonly number[], value: number): number {
  let low = 0;
  let high = bases.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((bases[middle] ?? 0) <= value) low = middle;
    else high = middle - 1;
  }
  return low;
}

export class BitWriter {
  readonly #codes: number[] = [];
  #bits = 0;
  #count = 0;

  add(value: number, count: number): void {
    this.#bits |= value << this.#count;
    this.#count += count;
    while (this.#count >= 8) {
      this.#codes.push(this.#bits & 255);
      this.#bits >>>= 8;
      this.#count -= 8;
    }
  }

  /** The bytes that are complete. */
  takeWhole(): Bytes {
    let bytes = '';
    for (let from = 0; from < this.#codes.length; from += 8192) {
      bytes += String.fromCharCode.apply(undefined, this.#codes.slice(from, from + 8192));
    }
    this.#codes.length = 0;
    return bytes;
  }

  finish(): Bytes {
    if (this.#count > 0) this.add(0, 8 - this.#count);
    return this.takeWhole();
  }
}
