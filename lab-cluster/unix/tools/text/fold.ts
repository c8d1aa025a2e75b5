// fold: breaks long lines.
import type { Bytes } from '../../program.ts';
import { expandNumberOption, parseCount } from '../../text/numbers.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: {
    letters: 'bsw:n:',
    long: { bytes: 'b', spaces: 's', width: 'w' },
    prepare: (words) => expandNumberOption(words, /^-(\d+)$/),
  },
  usage: '[-bs] [-w WIDTH] [FILE]...',
  folderError: '%s: Input/output error',
  *run(io, options) {
    const width = parseCount(options.value('w') ?? options.value('n') ?? '80', 1, 10_000);
    const advance = options.has('b') ? (column: number) => column + 1 : nextColumn;
    return yield* io.forEachLine(options.operands, (line, hasNewline) => {
      io.print(foldLine(line, { width, advance, atSpaces: options.has('s') }) + (hasNewline ? '\n' : ''));
    });
  },
});

export const fold = defineTool({ names: ['fold'], run });

interface Folding {
  readonly width: number;
  readonly advance: (column: number, byte: string) => number;
  readonly atSpaces: boolean;
}

function foldLine(line: Bytes, { width, advance, atSpaces }: Folding): Bytes {
  const parts: Bytes[] = [];
  let start = 0;
  let column = 0;
  for (let at = 0; at < line.length; at++) {
    const next = advance(column, line.charAt(at));
    if (next <= width || at === start) {
      column = next;
      continue;
    }
    const space = atSpaces ? Math.max(line.lastIndexOf(' ', at - 1), line.lastIndexOf('\t', at - 1)) : -1;
    const end = space >= start ? space + 1 : at;
    parts.push(line.slice(start, end));
    start = end;
    at = end - 1;
    column = 0;
  }
  return [...parts, line.slice(start)].join('\n');
}

function nextColumn(column: number, byte: string): number {
  if (byte === '\t') return column - (column % 8) + 8;
  if (byte === '\b') return Math.max(0, column - 1);
  return byte === '\r' ? 0 : column + 1;
}
