// hexdump: prints bytes as numbers, in fixed forms or in a given format.
import type { Bytes } from '../../program.ts';
import { byteName, dumpRows, littleEndian, printable } from '../../text/dump.ts';
import { formatText } from '../../text/format.ts';
import { parseSize } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

interface Form {
  readonly size: number;
  readonly print: (row: Bytes, at: number) => string;
}

const WIDTH = 16;

function numberForm(size: number, base: number, digits: number, margin: number): Form {
  return {
    size,
    print: (row, at) => ' '.repeat(margin) + littleEndian(row, at, size).toString(base).padStart(digits, '0'),
  };
}

const forms: Readonly<Record<string, Form>> = {
  b: numberForm(1, 8, 3, 1),
  c: { size: 1, print: (row, at) => byteName(row.charAt(at)).padStart(4) },
  d: numberForm(2, 10, 5, 3),
  o: numberForm(2, 8, 6, 2),
  x: numberForm(2, 16, 4, 4),
};
const plainForm = numberForm(2, 16, 4, 1);

const run = textTool({
  options: {
    letters: 'bcdoxCve:f:n:s:',
    ignored: 'f',
    long: { canonical: 'C', length: 'n', 'no-squeezing': 'v', skip: 's' },
  },
  usage: '[-bcdoxCv] [-e FMT] [-n LEN] [-s OFS] [FILE]...',
  *run(io, options) {
    const files = [];
    for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
      const file = yield* io.openOrReport(path);
      if (file !== undefined) files.push(file);
    }
    const skip = parseSize(options.value('s') ?? '0');
    const limit = options.has('n') ? parseSize(options.value('n') ?? '') : Infinity;
    const range = { skip, limit, width: WIDTH, foldsRepeats: !options.has('v') };
    const format = options.value('e');
    if (format !== undefined) {
      const units = parseFormat(format);
      const width = Math.max(
        1,
        units.reduce((sum, { count, size }) => sum + count * size, 0),
      );
      yield* dumpRows(io, files, { ...range, width }, (row) => io.print(applyFormat(units, row)));
      return Number(io.hasFailed);
    }
    const chosen = options.given.findLast(({ letter }) => letter === 'C' || forms[letter] !== undefined)?.letter;
    const print =
      chosen === 'C'
        ? printCanonical
        : (row: Bytes, offset: number): string => printRow(forms[chosen ?? ''] ?? plainForm, row, offset);
    const end = yield* dumpRows(io, files, range, (row, offset) => io.print(print(row, offset)));
    if (end > skip) io.print(`${hex(end, chosen === 'C' ? 8 : 7)}\n`);
    return Number(io.hasFailed);
  },
});

export const hexdump = defineTool({ names: ['hexdump', 'hd'], run });

function printRow({ size, print }: Form, row: Bytes, offset: number): string {
  const cells = Array.from({ length: Math.ceil(row.length / size) }, (_, cell) => print(row, cell * size));
  const width = print(row, 0).length * (WIDTH / size);
  return `${hex(offset, 7)}${cells.join('').padEnd(width)}\n`;
}

function printCanonical(row: Bytes, offset: number): string {
  const bytes = Array.from(row, (byte) => hex(byte.charCodeAt(0), 2));
  const halves = `${bytes.slice(0, 8).join(' ').padEnd(23)}  ${bytes.slice(8).join(' ').padEnd(23)}`;
  return `${hex(offset, 8)}  ${halves}  |${printable(row)}|\n`;
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}

/** `4/2 "%04x "`: the format for four numbers of two bytes. Without numbers: a text. */
interface FormatUnit {
  readonly count: number;
  readonly size: number;
  readonly text: string;
}

function parseFormat(format: Bytes): readonly FormatUnit[] {
  const units = [...format.matchAll(/\s*(?:(\d+)(?:\/(\d+))?|\/(\d+))?\s*"((?:\\.|[^"\\])*)"\s*/gy)];
  if (units.map(([whole]) => whole).join('').length !== format.length || units.length === 0)
    throw new ToolFailure(`bad format {${format}}`);
  return units.map(([, count, size, onlySize, text = '']) => ({
    count: text.includes('%') ? Number(count ?? 1) : 0,
    size: Number(size ?? onlySize ?? (/%[-+ #0\d.]*[cu_]/.test(text) ? 1 : 4)),
    text: text.replace(/\\(.)/g, (_, letter: string) => ({ n: '\n', t: '\t', r: '\r', '0': '\0' })[letter] ?? letter),
  }));
}

function applyFormat(units: readonly FormatUnit[], row: Bytes): string {
  let at = 0;
  let printed = '';
  for (const { count, size, text } of units) {
    if (count === 0) printed += text;
    for (let index = 0; index < count; index++) {
      const value = Number(littleEndian(row, at, size));
      const one = formatText(text.replace(/%_?p/, '%c'), [value]);
      const shown = at < row.length ? (/%_?p/.test(text) ? printable(one) : one) : ' '.repeat(one.length);
      // The last of several repetitions loses the blank at its end.
      printed += index === count - 1 && count > 1 ? shown.replace(/\s$/, '') : shown;
      at += size;
    }
  }
  return printed;
}
