// time: runs a command, and prints how long it took.
import type { Bytes } from '../../program.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { runAndWait } from '../shared/run-and-wait.ts';

export const time = defineTool({
  names: ['time'],
  run: textTool({
    options: { letters: 'vpaf:o:', ignored: 'fov', stopsAtOperand: true },
    usage: '[-vpa] [-o FILE] PROG ARGS',
    *run(io, options) {
      if (options.operands.length === 0) throw new UsageFailure('');
      const { clock } = io.process.system;
      const startUs = clock.nowUs;
      const code = yield* runAndWait(io, options.operands);
      const seconds = (clock.nowUs - startUs) / 1_000_000;
      // Simplified: the CPU time of the command counts as none.
      const show = options.has('p') ? (value: number): Bytes => value.toFixed(2) : minutes;
      yield* io.process.complain(`real\t${show(seconds)}\nuser\t${show(0)}\nsys\t${show(0)}\n`);
      return code;
    },
  }),
});

function minutes(seconds: number): Bytes {
  return `${Math.floor(seconds / 60)}m ${(seconds % 60).toFixed(2)}s`;
}
