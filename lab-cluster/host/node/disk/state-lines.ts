// Splits a state file into numbered lines, and names damaged ones. All formats use this.
import { closeSync, openSync, readSync } from 'node:fs';
import type { SavedState } from '../../../index.ts';
import type { StateHead } from './state-format.ts';

export interface SavedCluster extends StateHead {
  readonly state: SavedState;
  /**
   * The first damaged line of the last batch, which was ignored. `isUnfinished`: the file ends in it, as after a killed
   * write.
   */
  readonly ignored?: Pick<Line, 'number' | 'offset'> & { readonly isUnfinished: boolean };
  /** Present if more batches can be added to the file. */
  readonly end?: LogEnd;
}

export interface LogEnd {
  readonly bytes: number;
  /** The size of the head and the first batch, less the `savedBytes` of that batch's volumes. */
  readonly otherBytes: number;
  readonly batches: number;
  readonly volumes: SavedState['volumes'];
  readonly revision: number;
}

export interface Line {
  /** Line number, starting from 1. */
  readonly number: number;
  /** Offset of the line's first byte in the file. */
  readonly offset: number;
  /** The bytes of the line, without the newline. */
  readonly bytes: Buffer;
  /** The file ends in this line, without a newline. */
  readonly isUnfinished: boolean;
}

const NEWLINE = 0x0a;
const READ_BYTES = 4 * 1024 * 1024;

/**
 * Returns all lines, including a last one without a newline. It reads in parts, because Node cannot read 2 GiB at once.
 */
export function* linesOfFile(file: string): Generator<Line, void> {
  const handle = openSync(file, 'r');
  try {
    let [number, offset] = [1, 0];
    let begun: Buffer[] = [];
    for (;;) {
      const buffer = Buffer.allocUnsafe(READ_BYTES);
      let rest = buffer.subarray(0, readSync(handle, buffer));
      if (rest.length === 0) break;
      for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
        const bytes = begun.length === 0 ? rest.subarray(0, end) : Buffer.concat([...begun, rest.subarray(0, end)]);
        yield { number: number++, offset, bytes, isUnfinished: false };
        offset += bytes.length + 1;
        [begun, rest] = [[], rest.subarray(end + 1)];
      }
      if (rest.length > 0) begun.push(rest);
    }
    if (begun.length > 0) yield { number, offset, bytes: Buffer.concat(begun), isUnfinished: true };
  } finally {
    closeSync(handle);
  }
}

/** The error for damage with intact data after it. Ignoring the damage would silently lose that data. */
export function damaged(file: string, { number, offset }: Line): Error {
  return new Error(
    `${file} is damaged at line ${number} (byte ${offset}), and there is intact data after it. Restore a copy of the file. ` +
      `To give up everything from there on instead, run: truncate -s ${offset} '${file}'`,
  );
}

/** The error for a file whose first batch is incomplete. The first batch has the whole cluster. */
export function incomplete(file: string, { number, offset }: Line): Error {
  return new Error(
    `${file} is damaged at line ${number} (byte ${offset}): the cluster in it is not whole. Restore a copy of the file, ` +
      'or delete it to start a new cluster',
  );
}
