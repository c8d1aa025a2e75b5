// Reads a file row by row, for od, hexdump and xxd. Equal rows can be folded.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../program.ts';
import type { ToolIo } from './tool-io.ts';
import { checkWidth } from '../size-limits.ts';

export interface DumpRange {
  readonly skip: number;
  readonly limit: number;
  /** Bytes of a row. */
  readonly width: number;
  /** Rows that equal the one before become one `*`. */
  readonly foldsRepeats: boolean;
}

/** Calls `print` for each row, with its position in the file. Returns the position of the end. */
export function* dumpRows(
  io: ToolIo,
  files: readonly OpenFile[],
  range: DumpRange,
  print: (row: Bytes, offset: number) => void,
): Task<number> {
  const { skip, width, foldsRepeats } = range;
  checkWidth(width);
  let [buffer, offset, toSkip, left] = ['', skip, skip, range.limit];
  let last: Bytes | undefined;
  let isFolding = false;
  const printRow = (row: Bytes): void => {
    if (foldsRepeats && row === last && row.length === width) {
      if (!isFolding) io.print('*\n');
      isFolding = true;
    } else {
      isFolding = false;
      print(row, offset);
    }
    last = row;
    offset += row.length;
  };
  for (const file of files) {
    while (left > 0) {
      const bytes = yield* io.read(file);
      if (bytes === '') break;
      const wanted = bytes.slice(toSkip, toSkip + left);
      toSkip = Math.max(0, toSkip - bytes.length);
      left -= wanted.length;
      buffer += wanted;
      let at = 0;
      for (; at + width <= buffer.length; at += width) printRow(buffer.slice(at, at + width));
      buffer = buffer.slice(at);
      // Printing a byte takes far longer than reading it.
      yield* io.process.work((at >> 16) * 1024);
    }
  }
  if (buffer !== '') printRow(buffer);
  return offset;
}

const byteNames: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
};

/** `\n`, `a` or `377`, as `od -c` prints a byte. */
export function byteName(byte: string): string {
  if (byte >= ' ' && byte <= '~') return byte;
  return byteNames[byte] ?? byte.charCodeAt(0).toString(8).padStart(3, '0');
}

/** The number in the first bytes, the lowest one first. Bytes that are missing count as 0. */
export function littleEndian(bytes: Bytes, at: number, size: number): bigint {
  let value = 0n;
  for (let index = size - 1; index >= 0; index--) value = (value << 8n) | BigInt(bytes.charCodeAt(at + index) || 0);
  return value;
}

/** Bytes as text, with a dot for those that cannot be printed. */
export function printable(bytes: Bytes): Bytes {
  return bytes.replace(/[^ -~]/g, '.');
}
