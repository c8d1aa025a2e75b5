// nice, ionice, nohup, setsid and stdbuf: run a command in another way.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { become } from '../shared/run-and-wait.ts';

/** Simplified: all processes have the same priority. */
export const nice = defineTool({
  names: ['nice', 'ionice'],
  run: textTool({
    options: { letters: 'n:c:', stopsAtOperand: true },
    usage: '[-n ADJUST] [PROG ARGS]',
    *run(io, { operands }) {
      if (operands.length > 0) return yield* become(io, operands);
      io.print('0\n');
      return 0;
    },
  }),
});

/** Simplified: the output of a command on a terminal stays there. */
export const nohup = defineTool({
  names: ['nohup'],
  run: textTool({
    options: { letters: '', stopsAtOperand: true },
    usage: 'PROG ARGS',
    errorCode: 127,
    gnuErrorCode: 125,
    *run(io, { operands }) {
      if (operands.length === 0) throw new UsageFailure('');
      io.process.onSignal('HUP', 'ignore');
      return yield* become(io, operands);
    },
  }),
});

/** Simplified: processes have no sessions, and tools do not hold their output back. */
export const setsid = defineTool({
  names: ['setsid', 'stdbuf'],
  run: textTool({
    options: { letters: 'cfwi:o:e:', long: { wait: 'w', input: 'i', output: 'o', error: 'e' }, stopsAtOperand: true },
    usage: '[OPTIONS] PROG ARGS',
    *run(io, { operands }) {
      if (operands.length === 0) throw new UsageFailure('');
      return yield* become(io, operands);
    },
  }),
});
