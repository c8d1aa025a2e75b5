// pidof: prints the numbers of the processes with a name.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { processesNamed } from '../shared/process-names.ts';

export const pidof = defineTool({
  names: ['pidof'],
  run: textTool({
    options: { letters: 'so:' },
    usage: '[NAME]...',
    *run(io, options) {
      const found = options.operands.flatMap((name) => processesNamed(io.process.system, name).map(({ pid }) => pid));
      const pids = found
        .filter((pid) => pid !== io.process.pid && !options.values('o').includes(String(pid)))
        .reverse();
      if (pids.length === 0) return 1;
      io.print(`${(options.has('s') ? pids.slice(0, 1) : pids).join(' ')}\n`);
      return 0;
    },
  }),
});
