// Measures commands for the keyword `time`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';

const FORMAT = 'real\t%R\nuser\t%U\nsys\t%S';

export function* runTimed(shell: Shell, task: Task<number>): Task<number> {
  const { clock, processes } = shell.process.system;
  const usedUs = (): number => processes.find(({ pid }) => pid === shell.process.pid)?.cpuUs ?? 0;
  const [start, usedBefore] = [clock.nowUs, usedUs()];
  const status = yield* task;
  const [real, user] = [clock.nowUs - start, usedUs() - usedBefore].map(format);
  const wanted = shell.variables.get('TIMEFORMAT') ?? (shell.dialect === 'bash' ? `\n${FORMAT}` : FORMAT);
  const times: Readonly<Record<string, Bytes | undefined>> = { R: real, U: user, S: format(0) };
  // Simplified: the number of digits is always the same.
  const text = wanted.replace(/%\d?l?([RUS])/g, (_, letter: string) => times[letter] ?? '');
  if (text !== '') yield* shell.process.complain(`${text}\n`);
  return status;
}

function format(us: number): Bytes {
  const seconds = us / 1_000_000;
  return `${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(3)}s`;
}
