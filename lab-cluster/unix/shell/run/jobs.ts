// What a shell knows of the background commands that it started.
import { invariant } from '../../../base/sim/invariant.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Child, Signal } from '../../program.ts';
import type { Job, Shell } from '../shell.ts';

const ENDINGS: Partial<Record<Signal, Bytes>> = {
  HUP: 'Hangup',
  QUIT: 'Quit',
  ABRT: 'Aborted',
  KILL: 'Killed',
  USR1: 'User defined signal 1',
  SEGV: 'Segmentation fault',
  USR2: 'User defined signal 2',
  ALRM: 'Alarm clock',
  TERM: 'Terminated',
};

/** How a process ended that a signal has ended. */
function describeEnding({ signal }: Child): Bytes | undefined {
  return signal === undefined ? undefined : ENDINGS[signal];
}

/** A new job gets the next number, a continued one keeps its own. */
export function addJob(
  shell: Shell,
  { children, source, number }: Pick<Job, 'children' | 'source'> & { readonly number?: number },
): Job {
  const child = children.at(-1);
  invariant(child !== undefined, () => 'a job without processes');
  const next = Math.max(0, ...shell.jobs.map((job) => job.number)) + 1;
  const job: Job = { number: number ?? next, source, children, child, isSeen: false };
  shell.jobs.push(job);
  return job;
}

export function describeJob(shell: Shell, job: Job, status: number | undefined): Bytes {
  const mark = job === shell.jobs.at(-1) ? '+' : job === shell.jobs.at(-2) ? '-' : ' ';
  const { isStopped } = job.child;
  const ended =
    status === undefined ? 'Running' : status === 0 ? 'Done' : (describeEnding(job.child) ?? `Done(${status})`);
  // Only an interactive ash knows the text of its jobs.
  const source = shell.dialect === 'bash' || shell.isInteractive ? job.source : '';
  const isBackground = status === undefined && !isStopped && shell.dialect === 'bash';
  return `[${job.number}]${mark}  ${(isStopped ? 'Stopped' : ended).padEnd(27)}${source}${isBackground ? ' &' : ''}\n`;
}

/** Says which signal ended the process that the shell has waited for. */
export function* reportSignal(shell: Shell, child: Child): Task<void> {
  const ending = describeEnding(child);
  if (ending !== undefined && shell.dialect === 'sh') yield* shell.process.complain(`${ending}\n`);
}

/** Whenever a shell waits for a process, it also sees which others have ended. */
export function seeEndedJobs(shell: Shell): void {
  for (const job of shell.jobs) if (!job.child.isRunning) job.isSeen = true;
}

export function forget(shell: Shell, job: Job): void {
  const index = shell.jobs.indexOf(job);
  if (index >= 0) shell.jobs.splice(index, 1);
}

/** A new job takes the place of those that have ended. Their exit codes remain for `wait`. */
export function forgetSeenJobs(shell: Shell): void {
  for (const job of [...shell.jobs]) if (job.isSeen) forget(shell, job);
}
