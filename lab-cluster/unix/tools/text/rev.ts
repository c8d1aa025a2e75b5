// rev: prints each line backwards.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: '' },
  usage: '[FILE]...',
  *run(io, { operands }) {
    return yield* io.forEachLine(operands, (line, hasNewline) => {
      io.print(line.split('').reverse().join('') + (hasNewline ? '\n' : ''));
    });
  },
});

export const rev = defineTool({ names: ['rev'], run });
