// sync: returns at once, because everything is in memory.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

export const sync = defineTool({
  names: ['sync'],
  run: textTool({
    options: { letters: 'df' },
    usage: '[-df] [FILE]...',
    *run() {
      return 0;
    },
  }),
});
