// od: prints bytes as numbers or characters.
import type { Bytes, OpenFile } from '../../program.ts';
import { byteName, dumpRows, littleEndian } from '../../text/dump.ts';
import { parseSize } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

interface Column {
  readonly size: number;
  readonly print: (row: Bytes, at: number) => string;
}

const shorthands: Readonly<Record<string, string>> = {
  a: 'a',
  b: 'o1',
  c: 'c',
  d: 'u2',
  D: 'u4',
  f: 'f4',
  F: 'f8',
  h: 'x2',
  H: 'x4',
  i: 'd2',
  I: 'd8',
  l: 'd8',
  L: 'd8',
  o: 'o2',
  O: 'o4',
  s: 'd2',
  x: 'x2',
  X: 'x4',
};
const controlNames =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  );
const radixes: Readonly<Record<string, { readonly base: number; readonly width: number }>> = {
  o: { base: 8, width: 7 },
  d: { base: 10, width: 7 },
  x: { base: 16, width: 6 },
};

const run = textTool({
  options: {
    letters: 'abcdDfFhHiIlLoOsxXvt:A:N:j:w::S:',
    long: {
      'address-radix': 'A',
      format: 't',
      'output-duplicates': 'v',
      'read-bytes': 'N',
      'skip-bytes': 'j',
      width: 'w',
    },
  },
  usage: '[-abcdfhilovxs] [-t TYPE] [-A RADIX] [-N SIZE] [-j SKIP] [-w WIDTH] [FILE]...',
  *run(io, options) {
    // busybox prints the types of the single letters first, in the order of the alphabet.
    const letters = Object.keys(shorthands).filter((letter) => options.has(letter));
    const types = [...letters.map((letter) => shorthands[letter] ?? ''), ...options.values('t').flatMap(splitTypes)];
    const columns = (types.length === 0 ? ['o2'] : types).map(readType);
    const largest = Math.max(...columns.map(({ size }) => size));
    const radix = options.value('A') ?? 'o';
    const place = radixes[radix];
    if (place === undefined && radix !== 'n')
      throw new ToolFailure(`bad output address radix '${radix}' (must be [doxn])`);
    const address = (offset: number): string =>
      place === undefined ? '' : offset.toString(place.base).padStart(place.width, '0');
    const files: OpenFile[] = [];
    for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
      const file = yield* io.openOrReport(path);
      if (file !== undefined) files.push(file);
    }
    if (files.length === 0) return 1;
    const range = {
      skip: parseSize(options.value('j') ?? '0'),
      limit: options.has('N') ? parseSize(options.value('N') ?? '') : Infinity,
      width: options.has('w') ? parseSize(options.value('w') || '32') : 16,
      foldsRepeats: !options.has('v'),
    };
    const end = yield* dumpRows(io, files, range, (row, offset) => {
      // The last row is filled up with zeros to whole numbers of the largest type.
      const filled = row.padEnd(Math.ceil(row.length / largest) * largest, '\0');
      for (const [index, { size, print }] of columns.entries()) {
        const start = index === 0 ? address(offset) : ' '.repeat(address(offset).length);
        const cells = Array.from({ length: filled.length / size }, (_, cell) => print(filled, cell * size));
        io.print(`${start}${cells.join('')}\n`);
      }
    });
    if (place !== undefined) io.print(`${address(end)}\n`);
    return Number(io.hasFailed);
  },
});

export const od = defineTool({ names: ['od'], run });

/** `x1c` is `x1` and `c`. */
function splitTypes(text: Bytes): readonly string[] {
  const types = text.match(/[doxuf](?:\d+|[CSILFD])?|[ac]/g) ?? [];
  if (types.join('') !== text || text === '') throw new ToolFailure(`invalid type string '${text}'`);
  return types;
}

const sizeLetters: Readonly<Record<string, number>> = { C: 1, S: 2, I: 4, L: 8, F: 4, D: 8 };

function readType(type: string): Column {
  const kind = type.charAt(0);
  if (kind === 'c') return { size: 1, print: (row, at) => byteName(row.charAt(at)).padStart(4) };
  if (kind === 'a') return { size: 1, print: (row, at) => characterName(row.charCodeAt(at) & 127).padStart(4) };
  const size = sizeLetters[type.slice(1)] ?? Number(type.slice(1) || (kind === 'f' ? 8 : 4));
  if (kind === 'f' ? size !== 4 && size !== 8 : ![1, 2, 4, 8].includes(size)) {
    throw new ToolFailure(
      `invalid type string '${type}'; ${size}-byte ${kind === 'f' ? 'floating point' : 'integral'} type is not supported`,
    );
  }
  if (kind === 'f') return { size, print: (row, at) => realNumber(row, at, size) };
  const largest = 2n ** BigInt(8 * size) - 1n;
  if (kind === 'd') {
    const width = `${largest / 2n}`.length + 2;
    return { size, print: (row, at) => `${BigInt.asIntN(8 * size, littleEndian(row, at, size))}`.padStart(width) };
  }
  const base = kind === 'o' ? 8 : kind === 'x' ? 16 : 10;
  const width = largest.toString(base).length;
  return {
    size,
    print: (row, at) =>
      ` ${littleEndian(row, at, size)
        .toString(base)
        .padStart(width, kind === 'u' ? ' ' : '0')}`,
  };
}

function characterName(code: number): string {
  return controlNames[code] ?? (code === 127 ? 'del' : String.fromCharCode(code));
}

function realNumber(row: Bytes, at: number, size: number): string {
  const view = new DataView(new ArrayBuffer(8));
  for (let index = 0; index < size; index++) view.setUint8(index, row.charCodeAt(at + index) || 0);
  const value = size === 4 ? view.getFloat32(0, true) : view.getFloat64(0, true);
  const text = value.toExponential(size === 4 ? 7 : 16).replace(/e([+-])(\d)$/, 'e$10$2');
  return text.padStart(size === 4 ? 16 : 25);
}
