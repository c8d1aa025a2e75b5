// pwd as a program: prints the working folder. Shells have their own.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

export const pwd = defineTool({
  names: ['pwd'],
  run: textTool({
    options: { letters: 'LP', long: { logical: 'L', physical: 'P' } },
    usage: '[-LP]',
    *run(io) {
      const physical = io.process.files.resolve('.');
      io.print(`${physical.ok ? physical.value : io.process.folder}\n`);
      return 0;
    },
  }),
});
