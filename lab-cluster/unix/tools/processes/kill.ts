// kill, killall and pkill: send signals to processes.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, ProcessFacts, Signal } from '../../program.ts';
import { signalNumbers } from '../../system/signals.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { processesNamed } from '../shared/process-names.ts';
import { parseSignal } from '../shared/signal-names.ts';

export const kill = defineTool({
  names: ['kill', 'killall'],
  run: textTool({
    options: PLAIN_ARGUMENTS,
    usage: '[-l] [-SIG] PID...',
    *run(io, { operands }) {
      const words = [...operands];
      if (words[0] === '-l') {
        for (const [name, number] of Object.entries(signalNumbers))
          io.print(`${String(number).padStart(2)}) ${name}\n`);
        return 0;
      }
      const isQuiet = words[0] === '-q' && words.shift() !== undefined;
      const signal = takeSignal(words);
      if (words[0] === '--') words.shift();
      if (words.length === 0) throw new ToolFailure('you need to specify whom to kill');
      let exitCode = 0;
      for (const word of words) {
        const isDone =
          io.name === 'killall' ? yield* killNamed(io, word, signal, isQuiet) : yield* killPid(io, word, signal);
        if (!isDone) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

/** Takes `-9`, `-TERM` or `-s TERM` from the words. */
function takeSignal(words: Bytes[]): Signal | 0 {
  const [first = ''] = words;
  if (!/^-[^-]/.test(first)) return 'TERM';
  words.shift();
  const text = first === '-s' ? words.shift() : first.slice(1);
  if (text === undefined) throw new UsageFailure("option requires an argument -- 's'");
  const signal = parseSignal(text);
  if (signal === undefined) throw new ToolFailure(`bad signal name '${text}'`);
  return signal;
}

function* killPid(io: ToolIo, text: Bytes, signal: Signal | 0): Task<boolean> {
  if (!/^-?\d+$/.test(text)) throw new ToolFailure(`invalid number '${text}'`);
  const error = send(io, Number(text), signal);
  if (error !== undefined) yield* io.complain(`can't kill pid ${text}: ${error}`);
  return error === undefined;
}

function* killNamed(io: ToolIo, name: Bytes, signal: Signal | 0, isQuiet: boolean): Task<boolean> {
  const found: readonly ProcessFacts[] = processesNamed(io.process.system, name).filter(
    ({ pid }) => pid !== io.process.pid,
  );
  if (found.length === 0 && !isQuiet) yield* io.complain(`${name}: no process killed`);
  for (const { pid } of found) {
    const error = send(io, pid, signal);
    if (error !== undefined) yield* io.complain(`can't kill pid ${pid}: ${error}`);
  }
  return found.length > 0;
}

function send({ process }: ToolIo, pid: number, signal: Signal | 0): string | undefined {
  const { system } = process;
  if (signal === 0) return system.processes.some((other) => other.pid === pid) ? undefined : errorText('ESRCH');
  const sent = system.kill(pid, signal, process);
  return sent.ok ? undefined : errorText(sent.error);
}
