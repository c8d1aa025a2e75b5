// Job control: commands that a user types have a process group of their own, so that Ctrl-C and Ctrl-Z reach only that.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Child } from '../../program.ts';
import { codeOfSignal } from '../../system/signals.ts';
import type { Job, Shell } from '../shell.ts';
import { addJob, describeJob } from './jobs.ts';

/** Options that start a command, or with `leader` a further part of its pipeline. */
export function groupOptions(shell: Shell, leader?: Child): { readonly newGroup?: boolean; readonly group?: number } {
  if (shell.terminal === undefined) return {};
  return leader === undefined ? { newGroup: true } : { group: leader.pid };
}

/** Waits until the processes of a command end, or Ctrl-Z stops them. Returns their exit codes. */
export function* waitFor(
  shell: Shell,
  children: readonly Child[],
  source: Bytes,
  number?: number,
): Task<readonly number[]> {
  const { terminal, process } = shell;
  const statuses: number[] = [];
  const [leader] = children;
  if (terminal === undefined || leader === undefined) {
    for (const child of children) statuses.push(yield* child.wait());
    return statuses;
  }
  terminal.foreground = leader.pid;
  for (const child of children) {
    while (child.isRunning && !child.isStopped) yield* process.pause();
    if (child.isRunning) {
      terminal.foreground = process.group;
      const job = addJob(shell, { children, source, ...(number === undefined ? {} : { number }) });
      yield* process.complain(`\n${describeJob(shell, job, undefined)}`);
      return [codeOfSignal('TSTP')];
    }
    statuses.push(yield* child.wait());
  }
  terminal.foreground = process.group;
  // The user wants to leave the whole line, for example a loop.
  if (children.some(({ signal }) => signal === 'INT')) shell.arrived.push('INT');
  return statuses;
}

/** `fg` and `bg`: lets a stopped job continue. */
export function* continueJob(
  shell: Shell,
  { children, source, number }: Job,
  place: 'foreground' | 'background',
): Task<number> {
  const { process } = shell;
  process.system.kill(-(children[0]?.pid ?? 0), 'CONT', process);
  if (place === 'background') return 0;
  return (yield* waitFor(shell, children, source, number)).at(-1) ?? 0;
}
