// uname: prints the names of the system and its kernel.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readText } from '../shared/proc-facts.ts';

export const arch = defineTool({
  names: ['arch'],
  run: textTool({
    options: { letters: '' },
    usage: '',
    *run(io) {
      io.print('x86_64\n');
      return 0;
    },
  }),
});

export const uname = defineTool({
  names: ['uname'],
  run: textTool({
    options: {
      letters: 'snrvmpioa',
      long: { all: 'a', 'kernel-name': 's', 'kernel-release': 'r', machine: 'm', nodename: 'n' },
    },
    usage: '[-amnrspvio]',
    *run(io, options) {
      if (io.isGnu && options.operands[0] !== undefined)
        throw new UsageFailure(`extra operand '${options.operands[0]}'`);
      const kernel = (name: string): string => readText(io.process.files, `/proc/sys/kernel/${name}`).trim();
      const values = {
        s: 'Linux',
        n: io.process.system.hostname,
        r: kernel('osrelease'),
        v: kernel('version'),
        m: 'x86_64',
        p: 'unknown',
        i: 'unknown',
        o: 'GNU/Linux',
      };
      const wanted = Object.entries(values).filter(([letter]) =>
        options.has('a') ? !'pi'.includes(letter) : options.has(letter),
      );
      io.print(`${wanted.length === 0 ? values.s : wanted.map(([, value]) => value).join(' ')}\n`);
      return 0;
    },
  }),
});
