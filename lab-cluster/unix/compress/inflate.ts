// Decompresses data in the format DEFLATE, RFC 1951.
import { Inflate } from 'fflate/browser';
import { fromByteArray, toByteArray } from '../../base/text/byte-text.ts';
import type { Bytes } from '../program.ts';

/** The data is no valid DEFLATE stream, or it ends too early. */
export class DamagedData extends Error {}

/** Data can grow a thousandfold, and a caller must be able to stop before that fills the memory. */
const INPUT_BYTES = 4096;
const PART_BYTES = 32_768;

/** fflate has no public way to tell where its data has ended, so we read these fields of its stream. */
interface StreamState {
  /** The input that is not used up. */
  readonly p: Uint8Array;
  /** `f` is 1 in the last block, `l` is set inside a block, and `p` counts the used bits of the next byte. */
  readonly s: { readonly f?: number; readonly l?: unknown; readonly p?: number };
}

/**
 * Yields the content in parts, so that a caller can do other things in between. Returns where the compressed data ends.
 */
export function* inflate(input: Bytes, start: number): Generator<Bytes, number> {
  let content = '';
  const stream = new Inflate((part) => (content += fromByteArray(part)));
  const state = stream as unknown as StreamState;
  let at = start;
  while (state.s.f !== 1 || state.s.l) {
    if (at >= input.length) throw new DamagedData('unexpected end');
    const next = input.slice(at, at + INPUT_BYTES);
    at += next.length;
    try {
      stream.push(toByteArray(next));
    } catch (error) {
      throw new DamagedData((error as Error).message);
    }
    for (; content.length > PART_BYTES; content = content.slice(PART_BYTES)) yield content.slice(0, PART_BYTES);
  }
  yield content;
  return at - state.p.length + (state.s.p ? 1 : 0);
}
