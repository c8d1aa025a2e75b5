// Splits a state file into numbered lines, and names damaged ones. Both formats use this.
import type { SavedState } from '../../../index.ts';
import type { StateHead } from './state-format.ts';

export interface SavedCluster extends StateHead {
  readonly state: SavedState;
  /** The first damaged line of the last batch, which was ignored. `isUnfinished`: the file ends in it, as after a killed write. */
  readonly ignored?: Pick<Line, 'number' | 'offset'> & { readonly isUnfinished: boolean };
  /** Present if more batches can be added to the file. */
  readonly end?: LogEnd;
}

export interface LogEnd {
  readonly bytes: number;
  /** The size of the head and the first batch. */
  readonly firstBytes: number;
  readonly batches: number;
  /** Whether the head has the format for states that name their release. */
  readonly namesRelease: boolean;
  readonly revision: number;
}

export interface Line {
  /** Line number, starting from 1. */
  readonly number: number;
  /** Offset of the line's first byte in the file. */
  readonly offset: number;
  /** The bytes of the line, without the newline. */
  readonly bytes: Buffer;
}

const NEWLINE = 0x0a;

/** Returns all lines, including a last one without a newline. */
export function* linesOf(content: Buffer): Generator<Line> {
  for (let number = 1, offset = 0; offset < content.length; number++) {
    const newline = content.indexOf(NEWLINE, offset);
    const end = newline < 0 ? content.length : newline;
    yield { number, offset, bytes: content.subarray(offset, end) };
    offset = end + 1;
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
