// nproc: prints the number of CPUs. Like the real one, it does not know the CPU limit of the container.
import { parseCount } from '../../text/numbers.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readText } from '../shared/proc-facts.ts';

export const nproc = defineTool({
  names: ['nproc'],
  run: textTool({
    options: { letters: 'ai:', long: { all: 'a', ignore: 'i' } },
    usage: '[--all] [--ignore=N]',
    *run(io, options) {
      const cpus = readText(io.process.files, '/proc/cpuinfo').match(/^processor/gm)?.length ?? 1;
      io.print(`${Math.max(1, cpus - parseCount(options.value('i') ?? '0'))}\n`);
      return 0;
    },
  }),
});
