// Builtins for processes: `wait`, `jobs`, `kill`, `fg`, `bg`.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Signal } from '../../program.ts';
import { signalNumbers } from '../../system/signals.ts';
import { ShellError } from '../errors.ts';
import { continueJob } from '../run/foreground.ts';
import { describeJob, forget, reportSignal, seeEndedJobs } from '../run/jobs.ts';
import type { Builtin, Job, Shell } from '../shell.ts';
import { parseCount } from './numbers.ts';
import { programName } from './print.ts';

export const jobBuiltins: Readonly<Record<string, Builtin>> = {
  wait: { run: runWait },
  jobs: {
    *run(shell, [, option]) {
      const ended: Job[] = [];
      for (const job of shell.jobs) {
        const status = job.child.isRunning ? undefined : yield* job.child.wait();
        yield* shell.process.print(option === '-p' ? `${job.child.pid}\n` : describeJob(shell, job, status));
        if (status !== undefined) ended.push(job);
      }
      for (const job of ended) forget(shell, job);
      return 0;
    },
  },
  kill: { run: runKill },
  fg: {
    *run(shell, [, name]) {
      const job = findJob(shell, name ?? '%%');
      if (!shell.isInteractive)
        throw new ShellError(`job ${shell.dialect === 'sh' ? '(null) ' : ''}not created under job control`);
      yield* shell.process.print(`${job.source}\n`);
      if (shell.terminal === undefined) return yield* waitForJob(shell, job);
      forget(shell, job);
      return yield* continueJob(shell, job, 'foreground');
    },
  },
  bg: {
    *run(shell, [, name]) {
      const job = findJob(shell, name ?? '%%');
      if (!shell.isInteractive)
        throw new ShellError(`job ${shell.dialect === 'sh' ? '(null) ' : ''}not created under job control`);
      yield* shell.process.print(`[${job.number}] ${job.source}${shell.dialect === 'bash' ? ' &' : ''}\n`);
      return yield* continueJob(shell, job, 'background');
    },
  },
  disown: {
    isBash: true,
    *run(shell, [, name]) {
      forget(shell, findJob(shell, name ?? '%%'));
      return 0;
    },
  },
};

function findJob(shell: Shell, name: Bytes): Job {
  const { jobs } = shell;
  const text = name.replace(/^%/, '');
  const found =
    text === '' || text === '%' || text === '+'
      ? jobs.at(-1)
      : text === '-'
        ? jobs.at(-2)
        : jobs.find((job) => String(job.number) === text || job.source.startsWith(text));
  if (found === undefined) throw new ShellError(name === '%%' ? 'No current job' : `${name}: no such job`);
  return found;
}

/** Waits for children. A signal with a trap ends the wait, with 128 and the signal's number. */
function* runWait(shell: Shell, [, ...names]: readonly Bytes[]): Task<number> {
  if (names[0] === '-n') return yield* waitForAny(shell);
  if (names.length === 0) {
    for (const job of shell.jobs) {
      while (job.child.isRunning && shell.arrived.length === 0) yield* shell.process.pause();
      if (shell.arrived[0] !== undefined) return 128 + signalNumbers[shell.arrived[0]];
      shell.endedJobs.set(job.child.pid, yield* job.child.wait());
    }
    seeEndedJobs(shell);
    return 0;
  }
  let status = 0;
  for (const name of names) {
    const job = name.startsWith('%')
      ? findJob(shell, name)
      : shell.jobs.find(({ child }) => child.pid === parseCount(name));
    const known = job === undefined ? shell.endedJobs.get(Number(name)) : undefined;
    status = job === undefined ? (known ?? 127) : yield* waitForJob(shell, job);
  }
  return status;
}

function* waitForJob(shell: Shell, job: Job): Task<number> {
  while (job.child.isRunning && shell.arrived.length === 0) yield* shell.process.pause();
  if (job.child.isRunning && shell.arrived[0] !== undefined) return 128 + signalNumbers[shell.arrived[0]];
  const status = yield* job.child.wait();
  if (!job.isSeen) yield* reportSignal(shell, job.child);
  seeEndedJobs(shell);
  forget(shell, job);
  shell.endedJobs.set(job.child.pid, status);
  return status;
}

function* waitForAny(shell: Shell): Task<number> {
  if (shell.jobs.length === 0) return 127;
  for (;;) {
    const ended = shell.jobs.find(({ child }) => !child.isRunning);
    if (ended !== undefined) return yield* waitForJob(shell, ended);
    if (shell.arrived[0] !== undefined) return 128 + signalNumbers[shell.arrived[0]];
    yield* shell.process.pause();
  }
}

const ALL_SIGNALS =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH POLL PWR SYS'.split(
    ' ',
  );

function* runKill(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const name = programName(shell.process);
  if (words[0] === '-l') return yield* listSignals(shell, words.slice(1));
  let signal: Signal = 'TERM';
  const given =
    words[0] === '-s'
      ? words.splice(0, 2)[1]
      : /^-(?!-$)./.test(words[0] ?? '') && words.length > 1
        ? words.shift()?.slice(1)
        : undefined;
  if (given !== undefined) {
    const found = signalNamed(given);
    if (found === undefined && given !== '0') return yield* fail(shell, `${name}: bad signal name '${given}'`);
    if (found === undefined) return yield* checkProcesses(shell, words, name);
    signal = found;
  }
  if (words[0] === '--') words.shift();
  if (words.length === 0) return yield* fail(shell, `${name}: you need to specify whom to kill`);
  let status = 0;
  for (const word of words) {
    const pid = word.startsWith('%') ? targetOf(shell, findJob(shell, word)) : Number(word);
    if (!/^(%.*|-?\d+)$/.test(word)) return yield* fail(shell, `${name}: invalid number '${word}'`);
    const sent = shell.process.system.kill(pid, signal, shell.process);
    if (sent.ok) continue;
    yield* fail(shell, `${name}: can't kill pid ${word}: ${errorText(sent.error)}`);
    status = 1;
  }
  return status;
}

/** With job control, a signal for a job reaches all its processes. */
function targetOf({ terminal }: Shell, { child, children }: Job): number {
  return terminal === undefined ? child.pid : -(children[0]?.pid ?? child.pid);
}

/** `kill -0`: only checks that the processes exist. */
function* checkProcesses(shell: Shell, words: readonly Bytes[], name: Bytes): Task<number> {
  const { processes } = shell.process.system;
  const missing = words.find((word) => !processes.some(({ pid }) => String(pid) === word));
  return missing === undefined ? 0 : yield* fail(shell, `${name}: can't kill pid ${missing}: No such process`);
}

function* fail(shell: Shell, text: Bytes): Task<number> {
  if (!shell.isDash) {
    yield* shell.process.complain(`${text}\n`);
    return 1;
  }
  const message = text.slice(text.indexOf(': ') + 2);
  // dash adds an empty line.
  yield* shell.complain(
    message.startsWith("can't kill")
      ? `${message}\n`
      : message.startsWith('invalid number')
        ? message.replace(/^invalid number '(.*)'$/, 'Illegal number: $1')
        : message,
  );
  return message.startsWith("can't kill") ? 1 : 2;
}

function signalNamed(text: Bytes): Signal | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  return (Object.keys(signalNumbers) as Signal[]).find(
    (signal) => signal === name || String(signalNumbers[signal]) === text,
  );
}

function* listSignals(shell: Shell, words: readonly Bytes[]): Task<number> {
  if (words.length === 0) {
    yield* shell.process.print(
      ALL_SIGNALS.map((name, index) => `${String(index + 1).padStart(2)}) ${name}\n`).join(''),
    );
    return 0;
  }
  for (const word of words) {
    const number = /^\d+$/.test(word)
      ? ALL_SIGNALS[(Number(word) & 127) - 1]
      : ALL_SIGNALS.indexOf(word.toUpperCase().replace(/^SIG/, '')) + 1;
    yield* shell.process.print(`${number ?? word}\n`);
  }
  return 0;
}
