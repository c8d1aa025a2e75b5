// yes: prints a line until something stops it.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const LINES_AT_ONCE = 512;

export const yes = defineTool({
  names: ['yes'],
  run: textTool({
    options: { letters: '' },
    usage: '[STRING]',
    *run(io, { operands }) {
      const lines = `${operands.length === 0 ? 'y' : operands.join(' ')}\n`.repeat(LINES_AT_ONCE);
      for (;;) {
        io.print(lines);
        yield* io.flush();
      }
    },
  }),
});
