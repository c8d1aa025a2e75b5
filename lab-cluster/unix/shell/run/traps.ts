// Runs the commands that `trap` has set, and ends shells.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Signal } from '../../program.ts';
import { ShellError, ShellExit } from '../errors.ts';
import { parse } from '../parse/parse.ts';
import type { Shell } from '../shell.ts';
import { runLines } from './script.ts';

export type TrapName = Signal | 'EXIT' | 'ERR';

/** `undefined`: the signal has its usual effect again. */
export function setTrap(shell: Shell, name: TrapName, text: Bytes | undefined): void {
  if (text === undefined) shell.traps.delete(name);
  else shell.traps.set(name, text);
  if (name !== 'EXIT' && name !== 'ERR') restoreSignal(shell, name);
}

/** Lets the process react to a signal as the traps say. */
export function restoreSignal(shell: Shell, name: Signal): void {
  const text = shell.traps.get(name);
  if (text === undefined && !(shell.isInteractive && !shell.isSubshell && INTERACTIVE.includes(name)))
    shell.process.onSignal(name, 'default');
  else shell.process.onSignal(name, text === '' ? 'ignore' : () => void shell.arrived.push(name));
}

/** An interactive shell does not end with these. Its children get them as usual. */
export const INTERACTIVE: readonly Signal[] = ['INT', 'QUIT', 'TERM'];

/** Runs the traps of the signals that have arrived. `$?` stays as it was. */
export function* runTraps(shell: Shell): Task<void> {
  for (;;) {
    const signal = shell.arrived.shift();
    if (signal === undefined) return;
    // Ctrl+C takes the user back to the prompt.
    if (signal === 'INT' && !shell.traps.has('INT')) throw new ShellError('', 130);
    yield* runTrap(shell, signal);
  }
}

export function* runTrap(shell: Shell, name: TrapName): Task<void> {
  const text = shell.traps.get(name);
  if (text === undefined || text === '') return;
  const { status } = shell;
  yield* runLines(shell, parse(text, shell.dialect), 'tested');
  shell.status = status;
}

/** Runs what a shell process has to do, then its EXIT trap, and returns its exit code. */
export function* runToEnd(shell: Shell, task: Task<number>): Task<number> {
  shell.status = yield* settle(shell, task);
  if (shell.traps.has('EXIT')) {
    const text = shell.traps.get('EXIT') ?? '';
    shell.traps.delete('EXIT');
    shell.skip = undefined;
    shell.depth = 0;
    const { status } = shell;
    const after = yield* settle(shell, runExitTrap(shell, text, status));
    return after;
  }
  return shell.status;
}

function* runExitTrap(shell: Shell, text: Bytes, status: number): Task<number> {
  yield* runLines(shell, parse(text, shell.dialect), 'tested');
  return status;
}

function* settle(shell: Shell, task: Task<number>): Task<number> {
  try {
    return yield* task;
  } catch (error) {
    if (error instanceof ShellExit) return error.status;
    if (!(error instanceof ShellError)) throw error;
    if (error.message !== '') yield* shell.complain(error.message);
    return shell.statusOf(error);
  }
}
