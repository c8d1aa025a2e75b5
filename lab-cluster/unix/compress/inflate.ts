// Decompresses data in the format DEFLATE, RFC 1951.
import type { Bytes } from '../program.ts';
import {
  canonicalCodes,
  DISTANCE_BASE,
  DISTANCE_EXTRA,
  FIXED_LENGTHS,
  LENGTH_BASE,
  LENGTH_EXTRA,
} from './code-tables.ts';

/** The data is no valid DEFLATE stream, or it ends too early. */
export class DamagedData extends Error {}

const WINDOW = 32_768;
const CODE_LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

/**
 * Yields the content in parts, so that a caller can do other things in between. Returns where the compressed data ends.
 */
export function* inflate(input: Bytes, start: number): Generator<Bytes, number> {
  const bits = new BitReader(input, start);
  const output = new Output();
  for (let isLast = false; !isLast;) {
    isLast = bits.take(1) === 1;
    const type = bits.take(2);
    if (type === 0) yield* copyStored(bits, output);
    else if (type === 1) yield* decodeBlock(bits, output, fixedTables);
    else if (type === 2) yield* decodeBlock(bits, output, readTables(bits));
    else throw new DamagedData('unknown type of block');
  }
  yield output.rest();
  return bits.end;
}

class BitReader {
  readonly #input: Bytes;
  #at: number;
  #bits = 0;
  #count = 0;

  constructor(input: Bytes, start: number) {
    this.#input = input;
    this.#at = start;
  }

  /** The position after the last byte of which a bit was used. */
  get end(): number {
    return this.#at - (this.#count >> 3);
  }

  take(count: number): number {
    if (count === 0) return 0;
    while (this.#count < count) this.#fill();
    const value = this.#bits & ((1 << count) - 1);
    this.#drop(count);
    return value;
  }

  symbol({ table, maxBits }: CodeTable): number {
    // The last code may be followed by fewer bits than the longest code has.
    while (this.#count < maxBits && this.#at < this.#input.length) this.#fill();
    const entry = table[this.#bits & ((1 << maxBits) - 1)] ?? 0;
    const length = entry & 15;
    if (length > this.#count || (length === 0 && this.#count < maxBits)) throw new DamagedData('unexpected end');
    if (length === 0) throw new DamagedData('invalid code');
    this.#drop(length);
    return entry >> 4;
  }

  /** The whole bytes that follow, from the next byte boundary on. */
  takeBytes(count: number): Bytes {
    const from = this.end;
    if (from + count > this.#input.length) throw new DamagedData('unexpected end');
    this.#at = from + count;
    this.#bits = 0;
    this.#count = 0;
    return this.#input.slice(from, from + count);
  }

  #fill(): void {
    if (this.#at >= this.#input.length) throw new DamagedData('unexpected end');
    this.#bits |= this.#input.charCodeAt(this.#at++) << this.#count;
    this.#count += 8;
  }

  #drop(count: number): void {
    this.#bits >>>= count;
    this.#count -= count;
  }
}

/** The last 32 kB, to which the data refers. */
class Output {
  readonly #window = new Uint8Array(WINDOW);
  #at = 0;
  #total = 0;

  /** True when the window is full: then `rest` must be read. */
  get isFull(): boolean {
    return this.#at === WINDOW;
  }

  add(byte: number): void {
    this.#window[this.#at++] = byte;
    this.#total++;
  }

  /** Copies one byte from `distance` bytes before. */
  repeat(distance: number): void {
    if (distance > this.#total) throw new DamagedData('distance too far back');
    this.add(this.#window[(this.#at - distance + WINDOW) & (WINDOW - 1)] ?? 0);
  }

  /** What was added since the last call. */
  rest(): Bytes {
    let bytes = '';
    for (let from = 0; from < this.#at; from += 8192) {
      bytes += String.fromCharCode.apply(
        undefined,
        this.#window.subarray(from, Math.min(this.#at, from + 8192)) as unknown as number[],
      );
    }
    this.#at = 0;
    return bytes;
  }
}

function* copyStored(bits: BitReader, output: Output): Generator<Bytes, void> {
  const header = bits.takeBytes(4);
  const length = header.charCodeAt(0) | (header.charCodeAt(1) << 8);
  if ((length ^ 0xffff) !== (header.charCodeAt(2) | (header.charCodeAt(3) << 8)))
    throw new DamagedData('invalid length of a stored block');
  const bytes = bits.takeBytes(length);
  for (let i = 0; i < length; i++) {
    if (output.isFull) yield output.rest();
    output.add(bytes.charCodeAt(i));
  }
}

interface CodeTable {
  /** For the next `maxBits` bits: the symbol, and the length of its code in the last 4 bits. */
  readonly table: Uint16Array;
  readonly maxBits: number;
}

interface BlockTables {
  readonly literals: CodeTable;
  readonly distances: CodeTable;
}

function* decodeBlock(bits: BitReader, output: Output, { literals, distances }: BlockTables): Generator<Bytes, void> {
  for (;;) {
    const symbol = bits.symbol(literals);
    if (symbol === 256) return;
    if (output.isFull) yield output.rest();
    if (symbol < 256) {
      output.add(symbol);
      continue;
    }
    const length = (LENGTH_BASE[symbol - 257] ?? 0) + bits.take(LENGTH_EXTRA[symbol - 257] ?? 0);
    const far = bits.symbol(distances);
    const distance = (DISTANCE_BASE[far] ?? 0) + bits.take(DISTANCE_EXTRA[far] ?? 0);
    if (length === 0 || distance === 0) throw new DamagedData('invalid symbol');
    for (let i = 0; i < length; i++) {
      if (output.isFull) yield output.rest();
      output.repeat(distance);
    }
  }
}

function readTables(bits: BitReader): BlockTables {
  const literalCount = bits.take(5) + 257;
  const distanceCount = bits.take(5) + 1;
  const codeLengths = new Uint8Array(19);
  for (let i = 0, count = bits.take(4) + 4; i < count; i++) codeLengths[CODE_LENGTH_ORDER[i] ?? 0] = bits.take(3);
  const table = createTable(codeLengths);
  const lengths = new Uint8Array(literalCount + distanceCount);
  for (let at = 0; at < lengths.length;) {
    const symbol = bits.symbol(table);
    if (symbol < 16) {
      lengths[at++] = symbol;
      continue;
    }
    const value = symbol === 16 ? (lengths[at - 1] ?? 0) : 0;
    const times = symbol === 16 ? 3 + bits.take(2) : symbol === 17 ? 3 + bits.take(3) : 11 + bits.take(7);
    if (at + times > lengths.length) throw new DamagedData('too many code lengths');
    lengths.fill(value, at, at + times);
    at += times;
  }
  return {
    literals: createTable(lengths.subarray(0, literalCount)),
    distances: createTable(lengths.subarray(literalCount)),
  };
}

function createTable(lengths: Uint8Array): CodeTable {
  const maxBits = Math.max(1, ...lengths);
  const table = new Uint16Array(1 << maxBits);
  const codes = canonicalCodes(lengths);
  for (let symbol = 0; symbol < lengths.length; symbol++) {
    const length = lengths[symbol] ?? 0;
    if (length === 0) continue;
    for (let at = codes[symbol] ?? 0; at < table.length; at += 1 << length) table[at] = (symbol << 4) | length;
  }
  return { table, maxBits };
}

const fixedTables: BlockTables = {
  literals: createTable(FIXED_LENGTHS),
  distances: createTable(new Uint8Array(30).fill(5)),
};
