// column: aligns the fields of lines as a table, or fills the width with the lines.
import { toText } from '../../bytes.ts';
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const TAB = 8;

const run = textTool({
  options: {
    letters: 'c:N:o:s:tx',
    long: {
      fillrows: 'x',
      'output-separator': 'o',
      'output-width': 'c',
      separator: 's',
      table: 't',
      'table-columns': 'N',
    },
  },
  usage: '[-t] [-s SEPARATORS] [-o TEXT] [-N NAMES] [-x] [-c WIDTH] [FILE]...',
  *run(io, options) {
    let text = '';
    for (const path of options.operands.length === 0 ? ['-'] : options.operands)
      text += `${yield* io.readAll(io.openOrFail(path))}\n`;
    const lines = text.split('\n').filter((line) => /[^ \t]/.test(line));
    if (lines.length === 0) return 0;
    const width = parseCount(options.value('c') ?? io.process.environment.get('COLUMNS') ?? '80');
    for (const line of options.has('t') ? tableLines(lines, options) : filledLines(lines, width, options)) {
      io.print(`${line}\n`);
      if (io.isFull) yield* io.flush();
    }
    return 0;
  },
});

export const column = defineTool({ names: ['column'], folder: '/usr/bin', run });

/** Simplified: every character is one column wide. */
function widthOf(cell: Bytes): number {
  return toText(cell).length;
}

function* tableLines(lines: readonly Bytes[], options: Options): Generator<Bytes> {
  const separators = options.value('s')?.replace(/[\\\]^-]/g, '\\$&');
  const pattern = separators === undefined ? undefined : new RegExp(`[${separators}]`);
  const rows = lines.map((line): readonly Bytes[] =>
    pattern === undefined ? (line.match(/[^ \t]+/g) ?? []) : line.split(pattern),
  );
  const names = options.value('N');
  if (names !== undefined) rows.unshift(names.split(','));
  const widths: number[] = [];
  for (const row of rows) for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, widthOf(cell));
  const padded = (cell: Bytes, at: number): Bytes =>
    at === widths.length - 1 ? cell : cell + ' '.repeat((widths[at] ?? 0) - widthOf(cell));
  for (const row of rows) yield widths.map((_, at) => padded(row[at] ?? '', at)).join(options.value('o') ?? '  ');
}

function* filledLines(cells: readonly Bytes[], width: number, options: Options): Generator<Bytes> {
  const tabs = cells.reduce((most, cell) => Math.max(most, Math.floor(widthOf(cell) / TAB) + 1), 1);
  const columns = Math.min(cells.length, Math.max(1, Math.floor(width / (tabs * TAB))));
  const rows = Math.ceil(cells.length / columns);
  for (let row = 0; row < rows; row++) {
    const shown = Array.from(
      { length: columns },
      (_, at) => cells[options.has('x') ? row * columns + at : at * rows + row] ?? [],
    ).flat();
    yield shown
      .map((cell, at) => (at === shown.length - 1 ? cell : cell + '\t'.repeat(tabs - Math.floor(widthOf(cell) / TAB))))
      .join('');
  }
}
