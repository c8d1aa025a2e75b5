// timeout: ends a command that takes too long.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Child, Process } from '../../program.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { errorText } from '../../files/error-text.ts';
import { parseSignal } from '../shared/signal-names.ts';
import { endsWithin, parseSeconds } from '../shared/seconds.ts';

/** The exit code of GNU's timeout after the command took too long. */
const TIMED_OUT = 124;

export const timeout = defineTool({
  names: ['timeout'],
  run: textTool({
    options: {
      letters: 's:k:vfp',
      ignored: 'v',
      long: { 'preserve-status': 'p', foreground: 'f', verbose: 'v', signal: 's', 'kill-after': 'k' },
      stopsAtOperand: true,
    },
    usage: '[-s SIG] [-k KILL_SECS] SECS PROG ARGS',
    gnuErrorCode: 125,
    *run(io, options) {
      const [limit, ...argv] = options.operands;
      if (limit === undefined || argv.length === 0) throw new UsageFailure('');
      const signalName = options.value('s') ?? 'TERM';
      const signal = parseSignal(signalName);
      if (signal === undefined || signal === 0)
        throw new (io.isGnu ? UsageFailure : ToolFailure)(`unknown signal '${signalName}'`);
      const seconds = readSeconds(limit, io.isGnu);
      const killSeconds = readSeconds(options.value('k') ?? '0', io.isGnu);
      const { process } = io;
      const child = process.start(argv);
      if (!child.ok) {
        yield* io.complain(`can't execute '${argv[0]}': ${errorText(child.error)}`);
        return child.error === 'ENOENT' ? 127 : 126;
      }
      // A signal for timeout itself also ends the command.
      process.onSignal('TERM', () => void process.system.kill(child.value.pid, 'TERM', process));
      process.onSignal('CHLD', () => {});
      const isOver = seconds > 0 && !(yield* endsWithin(io.process, child.value, seconds));
      if (!isOver) return yield* endLike(process, child.value);
      process.system.kill(child.value.pid, signal, process);
      if (killSeconds > 0 && !(yield* endsWithin(io.process, child.value, killSeconds))) {
        process.system.kill(child.value.pid, 'KILL', process);
      }
      if (!io.isGnu || options.has('p')) return yield* endLike(process, child.value);
      yield* child.value.wait();
      return child.value.signal === 'KILL' ? yield* endLike(process, child.value) : TIMED_OUT;
    },
  }),
});

/** A command that a signal ended takes timeout with it, because the real one runs the command in its own process. */
function* endLike(process: Process, child: Child): Task<number> {
  const code = yield* child.wait();
  if (child.signal === undefined) return code;
  process.onSignal(child.signal, 'default');
  process.system.kill(process.pid, child.signal, process);
  // The signal has no effect on pid 1.
  yield* process.work(0);
  return code;
}

function readSeconds(text: Bytes, isGnu: boolean): number {
  const seconds = parseSeconds(text);
  if (seconds === undefined) throw new (isGnu ? UsageFailure : ToolFailure)(`invalid number '${text}'`);
  return seconds;
}
