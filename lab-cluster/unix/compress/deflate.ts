// Compresses data in the format DEFLATE, RFC 1951. Node's zlib and a browser's streams would each give other bytes, but
// a history must be the same everywhere.
import { Deflate } from 'fflate/browser';
import { fromByteArray, toByteArray } from '../../base/text/byte-text.ts';
import type { Bytes } from '../program.ts';

/** An empty block that ends the data. */
export const LAST_BLOCK = '\x03\0';

const PART_BYTES = 32_768;
/** A hash table with 2^16 entries. The default for streams is 16 times as large, and most of our data is small. */
const MEMORY_LEVEL = 4;

/** Yields the compressed data in parts, so that a caller can do other things in between. */
export function* deflate(input: Bytes): Generator<Bytes, void> {
  const parts: Bytes[] = [];
  const stream = new Deflate({ level: 6, mem: MEMORY_LEVEL }, (part) => parts.push(fromByteArray(part)));
  for (let at = 0; at < input.length || at === 0; at += PART_BYTES) {
    stream.push(toByteArray(input.slice(at, at + PART_BYTES)), at + PART_BYTES >= input.length);
    yield parts.splice(0).join('');
  }
}

/**
 * Compresses like `gzip -9`, for data whose size has a limit. The blocks end at a whole byte, so several results in a
 * row, and then `LAST_BLOCK`, are the compressed whole.
 */
export function tightBlocks(input: Bytes): Bytes {
  let blocks = '';
  const stream = new Deflate({ level: 9, mem: MEMORY_LEVEL }, (part) => (blocks += fromByteArray(part)));
  stream.push(toByteArray(input));
  stream.flush(true);
  return blocks;
}
