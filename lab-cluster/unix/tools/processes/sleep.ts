// sleep: waits for the sum of its arguments.
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { parseSeconds, sleepSeconds } from '../shared/seconds.ts';

export const sleep = defineTool({
  names: ['sleep'],
  run: textTool({
    options: { letters: '' },
    usage: '[N]...',
    *run(io, { operands }) {
      if (operands.length === 0) throw new UsageFailure('');
      let sum = 0;
      for (const text of operands) {
        const seconds = parseSeconds(text);
        if (seconds === undefined) throw new (io.isGnu ? UsageFailure : ToolFailure)(`invalid number '${text}'`);
        sum += seconds;
      }
      yield* sleepSeconds(io.process, sum);
      return 0;
    },
  }),
});

export const usleep = defineTool({
  names: ['usleep'],
  run: textTool({
    options: { letters: '' },
    usage: 'N',
    *run(io, { operands: [micros] }) {
      if (micros === undefined) throw new UsageFailure('');
      yield* sleepSeconds(io.process, parseCount(micros) / 1_000_000);
      return 0;
    },
  }),
});
