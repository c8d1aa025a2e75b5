// tac: prints the last line first.
import type { Bytes } from '../../program.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: '' },
  usage: '[FILE]...',
  folderError: '%s: Is a directory',
  *run(io, { operands }) {
    for (const path of operands.length === 0 ? ['-'] : operands) {
      const lines: Bytes[] = [];
      yield* io.forEachLine([path], (line, hasNewline) => lines.push(hasNewline ? `${line}\n` : line));
      io.print(lines.reverse().join(''));
    }
    return Number(io.hasFailed);
  },
});

export const tac = defineTool({ names: ['tac'], run });
