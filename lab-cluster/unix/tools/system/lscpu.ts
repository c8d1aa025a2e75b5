// lscpu: describes the CPUs of the node.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readText } from '../shared/proc-facts.ts';

const LABEL_WIDTH = 41;

export const lscpu = defineTool({
  names: ['lscpu'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: 'abBcCeJpxys::', ignored: 'BCJep' },
    usage: '[options]',
    *run(io) {
      const info = readText(io.process.files, '/proc/cpuinfo');
      const value = (name: string): string => new RegExp(`^${name}\\s*: (.*)$`, 'm').exec(info)?.[1] ?? '';
      const count = info.match(/^processor/gm)?.length ?? 1;
      const list = count === 1 ? '0' : `0-${count - 1}`;
      const rows = [
        ['Architecture', 'x86_64'],
        ['CPU op-mode(s)', '32-bit, 64-bit'],
        ['Address sizes', value('address sizes')],
        ['Byte Order', 'Little Endian'],
        ['CPU(s)', String(count)],
        ['On-line CPU(s) list', list],
        ['Vendor ID', value('vendor_id')],
        ['Model name', value('model name')],
        ['CPU family', value('cpu family')],
        ['Model', value('model')],
        ['Thread(s) per core', '1'],
        ['Core(s) per socket', String(count)],
        ['Socket(s)', '1'],
        ['Stepping', value('stepping')],
        ['BogoMIPS', value('bogomips')],
        ['NUMA node(s)', '1'],
        ['NUMA node0 CPU(s)', list],
      ] as const;
      for (const [name, text] of rows) if (text !== '') io.print(`${`${name}:`.padEnd(LABEL_WIDTH)}${text}\n`);
      return 0;
    },
  }),
});
