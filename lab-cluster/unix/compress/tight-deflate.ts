// Compresses about as well as `gzip -9`, with a wider search and codes of its own for each block. It is for data whose
// size has a limit.
import { toByteArray } from '../../base/text/byte-text.ts';
import type { Bytes } from '../program.ts';
import { canonicalCodes, DISTANCE_BASE, DISTANCE_EXTRA, LENGTH_BASE, LENGTH_EXTRA } from './code-tables.ts';
import { BitWriter, symbolOf } from './deflate.ts';

/** An empty block that ends the data. */
export const LAST_BLOCK = '\x03\0';

const WINDOW = 32_768;
const MIN_MATCH = 4;
const MAX_MATCH = 258;
/** How many earlier places with the same hash are compared. */
const MAX_CANDIDATES = 128;
const TOKENS_IN_BLOCK = 16_384;
const END_OF_BLOCK = 256;
const LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

/**
 * Returns blocks that end at a whole byte. Several results in a row, and then `LAST_BLOCK`, are the compressed whole.
 */
export function tightBlocks(input: Bytes): Bytes {
  const finder = new MatchFinder(input);
  const bits = new BitWriter();
  // A token is a byte, or a match: its length times 2^16 plus its distance.
  let tokens: number[] = [];
  let written = '';
  for (let at = 0, match = finder.longestAt(0); at < input.length;) {
    const next = match >>> 16 === MAX_MATCH ? 0 : finder.longestAt(at + 1);
    // A longer match at the next byte is worth one literal.
    const isMatch = match !== 0 && next >>> 16 <= match >>> 16;
    tokens.push(isMatch ? match : input.charCodeAt(at));
    at += isMatch ? match >>> 16 : 1;
    match = isMatch ? finder.longestAt(at) : next;
    if (tokens.length < TOKENS_IN_BLOCK && at < input.length) continue;
    writeBlock(tokens, bits);
    written += bits.takeWhole();
    tokens = [];
  }
  // An empty stored block fills the last byte.
  bits.add(0, 3);
  return `${written}${bits.finish()}\0\0\xff\xff`;
}

class MatchFinder {
  readonly #bytes: Uint8Array;
  readonly #newest = new Int32Array(1 << 15).fill(-1);
  readonly #earlier = new Int32Array(WINDOW);
  #known = 0;

  constructor(input: Bytes) {
    this.#bytes = toByteArray(input);
  }

  /** Returns the token of the match, or 0. Each call must ask for a later place than the one before. */
  longestAt(at: number): number {
    const bytes = this.#bytes;
    const most = Math.min(MAX_MATCH, bytes.length - at);
    if (most < MIN_MATCH) return 0;
    for (; this.#known <= at; this.#known++) this.#remember(this.#known);
    let [longest, token] = [MIN_MATCH - 1, 0];
    let from = this.#earlier[at % WINDOW] ?? -1;
    for (let left = MAX_CANDIDATES; left > 0 && from >= 0 && at - from < WINDOW && longest < most; left--) {
      if (bytes[from + longest] === bytes[at + longest]) {
        let length = 0;
        while (length < most && bytes[from + length] === bytes[at + length]) length++;
        if (length > longest) [longest, token] = [length, (length << 16) | (at - from)];
      }
      from = this.#earlier[from % WINDOW] ?? -1;
    }
    return token;
  }

  #remember(at: number): void {
    const bytes = this.#bytes;
    const word =
      (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
    const hash = Math.imul(word, 0x9e3779b1) >>> 17;
    this.#earlier[at % WINDOW] = this.#newest[hash] ?? -1;
    this.#newest[hash] = at;
  }
}

function writeBlock(tokens: readonly number[], bits: BitWriter): void {
  const symbols = tokens.map((token) => (token < 256 ? token : 257 + symbolOf(LENGTH_BASE, token >>> 16)));
  const distances = tokens.map((token) => (token < 256 ? -1 : symbolOf(DISTANCE_BASE, token & 0xffff)));
  const literalCode = codeFor([...symbols, END_OF_BLOCK], 286, 15);
  const distanceCode = codeFor(distances, 30, 15);
  // The header lists every length, without the symbols for repetitions. That costs some dozen bytes.
  const lengths = [...literalCode.lengths, ...distanceCode.lengths];
  const lengthCode = codeFor(lengths, 19, 7);
  bits.add(0b100, 3);
  bits.add(286 - 257, 5);
  bits.add(30 - 1, 5);
  bits.add(19 - 4, 4);
  for (const symbol of LENGTH_ORDER) bits.add(lengthCode.lengths[symbol] ?? 0, 3);
  const put = (code: Code, symbol: number): void => bits.add(code.codes[symbol] ?? 0, code.lengths[symbol] ?? 0);
  for (const length of lengths) put(lengthCode, length);
  for (let at = 0; at < tokens.length; at++) {
    const [token, symbol, distance] = [tokens[at] ?? 0, symbols[at] ?? 0, distances[at] ?? 0];
    put(literalCode, symbol);
    if (token < 256) continue;
    bits.add((token >>> 16) - (LENGTH_BASE[symbol - 257] ?? 0), LENGTH_EXTRA[symbol - 257] ?? 0);
    put(distanceCode, distance);
    bits.add((token & 0xffff) - (DISTANCE_BASE[distance] ?? 0), DISTANCE_EXTRA[distance] ?? 0);
  }
  put(literalCode, END_OF_BLOCK);
}

interface Code {
  readonly lengths: Uint8Array;
  readonly codes: Uint16Array;
}

/** Huffman's code for the symbols from 0 to `size` - 1. Negative ones do not count. */
function codeFor(symbols: readonly number[], size: number, maxLength: number): Code {
  // A complete code needs two symbols.
  let counts = Array.from({ length: size }, (_, symbol): number => (symbol < 2 ? 1 : 0));
  for (const symbol of symbols) if (symbol >= 0) counts[symbol] = (counts[symbol] ?? 0) + 1;
  for (;;) {
    const lengths = new Uint8Array(size);
    const trees = counts.flatMap((weight, symbol) => (weight === 0 ? [] : [{ weight, leaves: [symbol] }]));
    trees.sort((left, right) => right.weight - left.weight);
    while (trees.length > 1) {
      const lightest = trees.splice(-2);
      const tree = {
        weight: lightest.reduce((sum, { weight }) => sum + weight, 0),
        leaves: lightest.flatMap(({ leaves }) => leaves),
      };
      for (const leaf of tree.leaves) lengths[leaf] = (lengths[leaf] ?? 0) + 1;
      trees.splice(trees.findLastIndex(({ weight }) => weight > tree.weight) + 1, 0, tree);
    }
    if (lengths.every((length) => length <= maxLength)) return { lengths, codes: canonicalCodes(lengths) };
    // Counts that differ less give a flatter tree.
    counts = counts.map((count) => Math.ceil(count / 2));
  }
}
