// expand and unexpand: turn tabs into spaces, and back.
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const expandFiles = textTool({
  options: { letters: 'it:', long: { initial: 'i', tabs: 't' } },
  usage: '[-i] [-t N] [FILE]...',
  folderError: '%s: Input/output error',
  *run(io, options) {
    const stop = parseCount(options.value('t') ?? '8', 1);
    return yield* io.forEachLine(options.operands, (line, hasNewline) => {
      const start = options.has('i') ? (/^[ \t]*/.exec(line)?.[0].length ?? 0) : line.length;
      io.print(spaces(line.slice(0, start), stop) + line.slice(start) + (hasNewline ? '\n' : ''));
    });
  },
});

const unexpandFiles = textTool({
  options: { letters: 'aft:', long: { all: 'a', 'first-only': 'f', tabs: 't' } },
  usage: '[-fa][-t N] [FILE]...',
  folderError: '%s: Input/output error',
  *run(io, options) {
    const stop = parseCount(options.value('t') ?? '8', 1);
    const isAll = (options.has('a') || options.has('t')) && !options.has('f');
    return yield* io.forEachLine(options.operands, (line, hasNewline) => {
      io.print(tabs(line, stop, isAll) + (hasNewline ? '\n' : ''));
    });
  },
});

export const expand = defineTool({ names: ['expand'], run: expandFiles });
export const unexpand = defineTool({ names: ['unexpand'], run: unexpandFiles });

function spaces(line: Bytes, stop: number): Bytes {
  let column = 0;
  return line.replace(/\t|[^\t]+/g, (part) => {
    const text = part === '\t' ? ' '.repeat(stop - (column % stop)) : part;
    column += text.length;
    return text;
  });
}

function tabs(line: Bytes, stop: number, isAll: boolean): Bytes {
  let column = 0;
  return line.replace(/[ \t]+|[^ \t]+/g, (part, at: number) => {
    if (!/^[ \t]/.test(part) || (!isAll && at > 0)) {
      column += part.length;
      return part;
    }
    let end = column;
    for (const byte of part) end += byte === '\t' ? stop - (end % stop) : 1;
    const count = Math.floor(end / stop) - Math.floor(column / stop);
    const text = count > 0 ? '\t'.repeat(count) + ' '.repeat(end % stop) : ' '.repeat(end - column);
    column = end;
    return text;
  });
}
