// who, w, users and last: print who is logged in. `kubectl exec` is no login, so containers have no sessions.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readLoad } from '../shared/proc-facts.ts';
import { runningTime } from '../shared/running-time.ts';
import { formatTime } from '../shared/time-text.ts';

export const sessions = defineTool({
  names: ['who', 'w', 'users', 'last', 'logname'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: 'aHbqrmuhsfinxw', ignored: 'Habqr' },
    usage: '[OPTION]...',
    *run(io) {
      const { files, system } = io.process;
      const seconds = system.clock.calendar.dateUs(system.clock.nowUs) / 1_000_000;
      if (io.name === 'logname') {
        yield* io.complain('no login name');
        return 1;
      }
      if (io.name === 'last')
        io.print(
          io.isGnu
            ? `\nwtmp begins ${formatTime('%a %b %e %H:%M:%S %Y', seconds)}\n`
            : 'USER       TTY            HOST               LOGIN           TIME\n',
        );
      if (io.name === 'who' && !io.isGnu) io.print('USER\t\tTTY\t\tIDLE\tTIME\t\t HOST\n');
      if (io.name === 'w') {
        const load = readLoad(files).slice(0, 3).join(', ');
        io.print(
          ` ${formatTime('%H:%M:%S', seconds)} up ${runningTime(files)},  0 user${io.isGnu ? '' : 's'},  load average: ${load}\n`,
        );
        io.print('USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n');
      }
      return 0;
    },
  }),
});
