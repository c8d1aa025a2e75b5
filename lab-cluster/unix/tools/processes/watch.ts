// watch: runs a command again and again, and shows its output.
import { parseSeconds } from '../shared/seconds.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { runAndWait } from '../shared/run-and-wait.ts';
import { formatTime } from '../shared/time-text.ts';

export const watch = defineTool({
  names: ['watch'],
  run: textTool({
    options: { letters: 'n:t', long: { interval: 'n', 'no-title': 't' }, stopsAtOperand: true },
    usage: '[-n SEC] [-t] PROG ARGS',
    *run(io, options) {
      const command = options.operands.join(' ');
      if (command === '') throw new UsageFailure('');
      const text = options.value('n') ?? '2';
      const seconds = parseSeconds(text);
      if (seconds === undefined) throw new ToolFailure(`invalid number '${text}'`);
      const { clock } = io.process.system;
      for (;;) {
        const width = io.process.descriptors.get(1)?.terminal?.columns ?? 80;
        const time = formatTime('%Y-%m-%d %H:%M:%S', clock.calendar.dateUs(clock.nowUs) / 1_000_000);
        const title = `Every ${seconds.toFixed(1)}s: ${command}`.slice(0, width - time.length - 1);
        io.print(`\x1b[H\x1b[J${options.has('t') ? '' : `${title.padEnd(width - time.length)}${time}\n\n`}`);
        yield* runAndWait(io, ['sh', '-c', command]);
        yield* io.process.sleep(Math.max(0.1, seconds) * 1000);
      }
    },
  }),
});
