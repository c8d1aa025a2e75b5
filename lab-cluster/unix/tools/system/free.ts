// free: shows how much memory the machine has left.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readMemory } from '../shared/proc-facts.ts';
import { humanSize } from '../shared/sizes.ts';

export const free = defineTool({
  names: ['free'],
  run: textTool({
    options: {
      letters: 'bkmghtwls:c:',
      ignored: 'clsw',
      long: { human: 'h', mega: 'm', mebi: 'm', giga: 'g', gibi: 'g', bytes: 'b', total: 't' },
    },
    usage: '[-bkmgh]',
    *run(io, options) {
      const { totalKb, freeKb, availableKb, cachedKb, swapKb } = readMemory(io.process.files);
      const unit = options.has('b') ? 1 : options.has('m') ? 1_048_576 : options.has('g') ? 1_073_741_824 : 1024;
      const size = (kilobytes: number): string =>
        options.has('h')
          ? io.isGnu
            ? binarySize(kilobytes)
            : humanSize(kilobytes * 1024)
          : String(Math.floor((kilobytes * 1024) / unit));
      const row = (name: string, cells: readonly (string | number)[]): string =>
        `${name.padEnd(io.isGnu ? 8 : 7)}${cells.map((cell) => String(cell).padStart(12)).join('')}\n`;
      io.print(row('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']));
      io.print(row('Mem:', [totalKb, totalKb - freeKb - cachedKb, freeKb, 0, cachedKb, availableKb].map(size)));
      io.print(row('Swap:', [swapKb, 0, swapKb].map(size)));
      if (options.has('t'))
        io.print(row('Total:', [totalKb + swapKb, totalKb - freeKb - cachedKb, freeKb + swapKb].map(size)));
      return 0;
    },
  }),
});

/** `7.8Gi`, `512Mi` or `0B`. */
function binarySize(kilobytes: number): string {
  if (kilobytes === 0) return '0B';
  let size = kilobytes;
  let unit = 0;
  for (; size >= 1000 && unit < 3; unit++) size /= 1024;
  return `${size < 10 ? size.toFixed(1) : Math.floor(size)}${'KMGT'.charAt(unit)}i`;
}
