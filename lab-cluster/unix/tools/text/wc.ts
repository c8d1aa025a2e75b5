// wc: counts lines, words and bytes.
import type { Task } from '../../../base/sim/sim.ts';
import type { OpenFile } from '../../program.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

/** In the order in which they are printed. */
type Counts = Record<'l' | 'w' | 'm' | 'c' | 'L', number>;
const columns = ['l', 'w', 'm', 'c', 'L'] as const;

const run = textTool({
  options: { letters: 'cmlwL', long: { bytes: 'c', chars: 'm', lines: 'l', 'max-line-length': 'L', words: 'w' } },
  usage: '[-cmlwL] [FILE]...',
  folderError: '%s: Is a directory',
  *run(io, options) {
    const asked = columns.filter((column) => options.has(column));
    const shown = asked.length > 0 ? asked : (['l', 'w', 'c'] as const);
    const { operands } = options;
    const rows: { readonly counts: Counts; readonly name: string }[] = [];
    let hasStream = false;
    const total: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 };
    for (const path of operands.length === 0 ? ['-'] : operands) {
      const file = yield* io.openOrReport(path);
      if (file === undefined) continue;
      const counts = yield* count(io, file);
      for (const column of columns)
        total[column] = column === 'L' ? Math.max(total.L, counts.L) : total[column] + counts[column];
      rows.push({ counts, name: operands.length === 0 ? '' : path });
      const facts = operands.length === 0 || path === '-' ? undefined : io.process.files.facts(path);
      if (facts?.ok === true ? facts.value.type !== 'file' : file.seek === undefined) hasStream = true;
    }
    if (operands.length > 1) rows.push({ counts: total, name: 'total' });
    const isPlain = shown.length === 1 && operands.length < 2;
    // GNU's wc makes room for the size of all files, or 7 digits if it does not know that before.
    const width = isPlain ? 0 : !io.isGnu ? 9 : hasStream ? 7 : String(total.c).length;
    for (const { counts, name } of rows)
      io.print(
        `${shown.map((column) => `${counts[column]}`.padStart(width)).join(' ')}${name === '' ? '' : ` ${name}`}\n`,
      );
    return Number(io.hasFailed);
  },
});

export const wc = defineTool({ names: ['wc'], run });

function* count(io: ToolIo, file: OpenFile): Task<Counts> {
  const counts: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0 };
  let isInWord = false;
  let width = 0;
  for (;;) {
    const bytes = yield* io.read(file);
    if (bytes === '') break;
    counts.c += bytes.length;
    for (let at = 0; at < bytes.length; at++) {
      const code = bytes.charCodeAt(at);
      const isSpace = code === 32 || (code >= 9 && code <= 13);
      if (code === 10) counts.l += 1;
      if (code === 9) width = (width | 7) + 1;
      else if (code === 10 || code === 12 || code === 13) {
        counts.L = Math.max(counts.L, width);
        width = 0;
      } else if (code >= 32 && code !== 127) width += 1;
      if (isSpace) isInWord = false;
      else if (!isInWord && code > 32 && code !== 127) {
        isInWord = true;
        counts.w += 1;
      }
    }
  }
  // In the C locale, each byte is a character.
  counts.m = counts.c;
  counts.L = Math.max(counts.L, width);
  return counts;
}
