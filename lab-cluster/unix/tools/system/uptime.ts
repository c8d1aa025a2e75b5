// uptime: prints how long the machine runs, and its load.
import type { Bytes } from '../../program.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readLoad, readText } from '../shared/proc-facts.ts';
import { runningTime } from '../shared/running-time.ts';
import { formatTime } from '../shared/time-text.ts';

export const uptime = defineTool({
  names: ['uptime'],
  run: textTool({
    options: { letters: 'ps', long: { pretty: 'p', since: 's' } },
    usage: '',
    *run(io, options) {
      const { files, system } = io.process;
      if (io.isGnu && options.has('p')) {
        io.print(`up ${longTime(Number(readText(files, '/proc/uptime').split(' ')[0]) / 60)}\n`);
        return 0;
      }
      const time = formatTime('%H:%M:%S', system.clock.calendar.dateUs(system.clock.nowUs) / 1_000_000);
      const load = readLoad(files).slice(0, 3).join(', ');
      io.print(` ${time} up ${runningTime(files)},  0 user${io.isGnu ? '' : 's'},  load average: ${load}\n`);
      return 0;
    },
  }),
});

/** `2 hours, 5 minutes` */
function longTime(minutes: number): Bytes {
  const parts = [
    [Math.floor(minutes / 1440), 'day'],
    [Math.floor(minutes / 60) % 24, 'hour'],
    [Math.floor(minutes) % 60, 'minute'],
  ] as const;
  const texts = parts.flatMap(([count, unit]) => (count === 0 ? [] : [`${count} ${unit}${count === 1 ? '' : 's'}`]));
  return texts.length === 0 ? '0 minutes' : texts.join(', ');
}
