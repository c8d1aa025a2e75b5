// `ulimit`: prints and remembers the limits of a process. Simplified: nothing enforces them.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import type { Shell } from '../shell.ts';
import { programName } from './print.ts';

/** The limits of a process in a container of containerd. */
const LIMITS: readonly (readonly [letter: string, text: string, value: string])[] = [
  ['c', 'core file size (blocks)', '0'],
  ['d', 'data seg size (kb)', 'unlimited'],
  ['e', 'scheduling priority', '0'],
  ['f', 'file size (blocks)', 'unlimited'],
  ['i', 'pending signals', '127425'],
  ['l', 'max locked memory (kb)', '8192'],
  ['m', 'max memory size (kb)', 'unlimited'],
  ['n', 'open files', '1048576'],
  ['q', 'POSIX message queues (bytes)', '819200'],
  ['r', 'real-time priority', '0'],
  ['s', 'stack size (kb)', '8192'],
  ['t', 'cpu time (seconds)', 'unlimited'],
  ['u', 'max user processes', 'unlimited'],
  ['v', 'virtual memory (kb)', 'unlimited'],
  ['x', 'file locks', 'unlimited'],
];

export function* runLimit(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const letters =
    words
      .filter((word) => word.startsWith('-'))
      .join('')
      .replace(/[-HS]/g, '') || 'f';
  const value = words.find((word) => !word.startsWith('-'));
  const valueOf = (letter: string, usual: string): string => shell.limits.get(letter) ?? usual;
  if (letters.includes('a')) {
    const lines = LIMITS.map(([letter, text, usual]) => `${text.padEnd(32)}(-${letter}) ${valueOf(letter, usual)}\n`);
    yield* shell.process.print(lines.join(''));
    return 0;
  }
  const letter = letters.charAt(0);
  const limit = LIMITS.find(([known]) => known === letter);
  if (limit === undefined) {
    yield* shell.process.complain(
      `${programName(shell.process) === 'bash' ? 'bash: ' : ''}ulimit: invalid option -- '${letter}'\n`,
    );
    return 1;
  }
  if (value === undefined) yield* shell.process.print(`${valueOf(letter, limit[2])}\n`);
  else if (/^(\d+|unlimited|hard|soft)$/.test(value)) shell.limits.set(letter, value);
  else throw new ShellError(`invalid number '${value}'`, 1);
  return 0;
}
