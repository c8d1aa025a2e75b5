// Builtins that also exist as programs: `echo`, `printf`, `test` and `[`. Only kubelab has `not-simulated`.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText, isDiskFull } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import type { Builtin, Shell } from '../shell.ts';
import { echo, plainEcho } from './echo.ts';
import { type BashTimes, printf } from './printf.ts';
import { test } from './test.ts';
import { recordLimit } from '../../unsimulated.ts';
import { ShellError } from '../errors.ts';

export const printBuiltins: Readonly<Record<string, Builtin>> = {
  echo: { run: (shell, argv) => print(shell, shell.isDash ? plainEcho(argv) : echo(argv)) },
  'not-simulated': { run: reportLimit },
  printf: { run: runPrintf },
  test: { run: runTest },
  '[': { run: runTest },
  // In bash, `[[` is a part of the grammar.
  '[[': { run: runTest },
};

/** These programs print the name of the shell's own program in their errors, also in scripts. */
export function programName(process: Process): Bytes {
  return (process.argv[0] ?? 'sh').replace(/^.*\//, '').replace(/^-/, '');
}

function* print(shell: Shell, text: Bytes, name = 'echo'): Task<number> {
  const { process } = shell;
  if (!process.descriptors.has(1)) {
    yield* process.complain(`${programName(process)}: write error: Bad file descriptor\n`);
    return 1;
  }
  const error = yield* process.print(text);
  if (!isDiskFull(error)) return 0;
  process.lostOutput = undefined;
  if (shell.isDash) yield* complain(shell, `${name}: I/O error`);
  else yield* complain(shell, `${shell.dialect === 'bash' ? `${name}: ` : ''}write error: ${errorText(error)}`);
  return 1;
}

/** For the scripts of image files. It takes as long as `echo`, which they used when earlier sessions were saved. */
function reportLimit(shell: Shell, argv: readonly Bytes[]): Task<number> {
  const text = echo(argv);
  shell.process.record({ type: 'feature', text });
  return print(shell, text);
}

function* runTest(shell: Shell, argv: readonly Bytes[]): Task<number> {
  // Simplified: an unknown image has both shells. Its real `sh` may be BusyBox's, so it accepts `==`.
  const mayBeAsh = argv.includes('==') && shell.process.files.facts('/bin/ash').ok;
  const { status, error, failedPath } = test(shell.process, argv, shell.isDash && !mayBeAsh);
  if (failedPath !== undefined) yield* shell.process.noteIfUnknown(failedPath);
  if (error !== undefined) yield* complain(shell, error);
  return status;
}

function* complain(shell: Shell, error: Bytes): Task<void> {
  if (shell.dialect === 'bash' || shell.isDash) yield* shell.complain(error);
  else yield* shell.process.complain(`${programName(shell.process)}: ${error}\n`);
}

function bashTimes({ process, startedAtUs }: Shell): BashTimes {
  const { calendar, nowUs } = process.system.clock;
  const secondsAt = (us: number): number => Math.floor(calendar.dateUs(us) / 1_000_000);
  return { now: secondsAt(nowUs), startedAt: secondsAt(startedAtUs) };
}

function* runPrintf(shell: Shell, argv: readonly Bytes[]): Task<number> {
  const hasVariable = argv[1] === '-v' && shell.dialect === 'bash';
  const words = argv.slice(hasVariable ? 3 : 1);
  if (words[0] === '--') words.shift();
  const [format, ...args] = words;
  if (format === undefined) {
    yield* complain(shell, 'usage: printf FORMAT [ARGUMENT...]');
    return 2;
  }
  const { output, errors, status, limit } = printf(
    format,
    args,
    shell.dialect === 'bash' ? bashTimes(shell) : undefined,
  );
  if (limit !== undefined) throw new ShellError(recordLimit(shell.process, limit), 1);
  for (const error of errors) yield* complain(shell, error);
  if (hasVariable) shell.variables.set(argv[2] ?? '', output);
  else if (output !== '') return (yield* print(shell, output, 'printf')) || status;
  return status;
}
