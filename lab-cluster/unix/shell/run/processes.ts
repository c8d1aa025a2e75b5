// Runs commands in processes of their own: subshells, pipelines, background jobs and substitutions.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Child, OpenFile, StartOptions } from '../../program.ts';
import { readAll } from '../../read-all.ts';
import { ShellError } from '../errors.ts';
import { expandText } from '../expand/expand.ts';
import { type Place, Shell } from '../shell.ts';
import type { Background, Command, Pipeline, Script } from '../syntax.ts';
import { runLines } from './script.ts';
import { groupOptions, waitFor } from './foreground.ts';
import { addJob, forgetSeenJobs, reportSignal } from './jobs.ts';
import { restoreSignal, runToEnd } from './traps.ts';
import { withoutTrailing } from '../../text/without-trailing.ts';

/** Runs `act` in a copy of this shell. Simplified: bash would try again for 15 seconds before it gives up. */
export function fork(shell: Shell, act: (copy: Shell) => Task<number>, options?: StartOptions): Child {
  // Copied now, because the new process may start after this shell has changed.
  const copy = new Shell(shell.process, shell.dialect, shell.interpreter, shell);
  const child = shell.process.fork((process) => {
    copy.process = process;
    return runToEnd(copy, act(copy));
  }, options);
  if (child.pid >= 0) return child;
  const reason = errorText('EAGAIN');
  throw shell.dialect === 'bash' ? new ShellError(`fork: ${reason}`, 254) : new ShellError(`can't fork: ${reason}`);
}

export function* runSubshell(shell: Shell, body: Command, place: Place): Task<number> {
  const child = fork(
    shell,
    (copy) => copy.interpreter.run(copy, body, place === 'tested' ? 'tested' : 'last'),
    groupOptions(shell),
  );
  const [status = 0] = yield* waitFor(shell, [child], typedLine(shell));
  yield* reportSignal(shell, child);
  return status;
}

export function* runPipeline(shell: Shell, { commands, withErrors }: Pipeline, place: Place): Task<number> {
  const children: Child[] = [];
  let input: OpenFile | undefined;
  for (const [index, command] of commands.entries()) {
    const descriptors = new Map<number, OpenFile | undefined>();
    if (input !== undefined) descriptors.set(0, input);
    const pipe = index < commands.length - 1 ? shell.process.system.createPipe() : undefined;
    if (pipe !== undefined) descriptors.set(1, pipe.writer);
    if (pipe !== undefined && withErrors[index] === true) descriptors.set(2, pipe.writer);
    const inner: Place = place === 'tested' ? 'tested' : 'last';
    const options = { descriptors, ...groupOptions(shell, children[0]) };
    children.push(fork(shell, (copy) => copy.interpreter.run(copy, command, inner), options));
    input = pipe?.reader;
  }
  const statuses = yield* waitFor(shell, children, typedLine(shell));
  shell.pipeStatus = statuses;
  const last = statuses.at(-1) ?? 0;
  return shell.has('pipefail') && last === 0 ? (statuses.findLast((status) => status !== 0) ?? 0) : last;
}

/** Simplified: `jobs` shows the whole line of a stopped pipeline or subshell. */
function typedLine({ history }: Shell): Bytes {
  return history.at(-1) ?? '';
}

export function* runInBackground(shell: Shell, { command, source }: Background): Task<number> {
  // A background job reads nothing. Without job control, it must ignore Ctrl-C. Simplified: with it, Linux stops a job
  // that reads.
  const nothing = shell.process.files.open('/dev/null', { read: true });
  const descriptors = new Map(nothing.ok ? [[0, nothing.value] as const] : []);
  const ignored = shell.terminal === undefined ? (['INT', 'QUIT'] as const) : [];
  for (const signal of ignored) shell.process.onSignal(signal, 'ignore');
  let child: Child;
  try {
    child = fork(shell, (copy) => copy.interpreter.run(copy, command, 'last'), { descriptors, ...groupOptions(shell) });
  } finally {
    for (const signal of ignored) restoreSignal(shell, signal);
  }
  forgetSeenJobs(shell);
  const { number } = addJob(shell, { children: [child], source });
  shell.lastBackground = child.pid;
  if (shell.isInteractive) yield* shell.process.complain(shell.dialect === 'bash' ? `[${number}] ${child.pid}\n` : '');
  return 0;
}

export function* substitute(shell: Shell, script: Script): Task<Bytes> {
  if (shell.dialect === 'bash') {
    const content = yield* readNamedFile(shell, script);
    if (content !== undefined) return withoutTrailing(content, '\n');
  }
  const { reader, writer } = shell.process.system.createPipe();
  const act = (copy: Shell): Task<number> => {
    copy.options.delete('errexit');
    return runSubstituted(copy, script);
  };
  const child = fork(shell, act, { descriptors: new Map([[1, writer]]) });
  const output = yield* readAll(shell.process, reader);
  shell.substituted = yield* child.wait();
  return withoutTrailing(output.replaceAll('\0', ''), '\n');
}

/**
 * In `k logs $(k get …)`, the second `k` is no part of the alias, so it is replaced too. An alias that substitutes
 * itself is not.
 */
function runSubstituted(copy: Shell, script: Script): Task<number> {
  copy.aliasesInUse = copy.aliasesInUse.filter((name) => /[(`]/.test(copy.aliases.get(name)?.text ?? ''));
  return runLines(copy, script, 'last');
}

/** `$(<file)` of bash. */
function* readNamedFile(shell: Shell, script: Script): Task<Bytes | undefined> {
  const only =
    script.lines.length === 1 && script.lines[0]?.body.commands.length === 1
      ? script.lines[0].body.commands[0]
      : undefined;
  if (only?.kind !== 'simple' || only.words.length > 0 || only.assignments.length > 0 || only.redirects.length !== 1)
    return undefined;
  const [redirect] = only.redirects;
  if (redirect?.kind !== 'file' || redirect.operator !== '<') return undefined;
  const path = yield* expandText(shell, redirect.target);
  const content = shell.process.files.readFile(path);
  shell.substituted = content.ok ? 0 : 1;
  if (content.ok) return content.value;
  yield* shell.complain(`${path}: ${errorText(content.error)}`);
  return '';
}

/**
 * Simplified: `<(…)` runs the commands to their end and names a temporary file with their output, where a real shell
 * names a pipe. The commands of `>(…)` run when the shell ends its current command.
 */
export function* substituteFile(shell: Shell, direction: '<' | '>', script: Script): Task<Bytes> {
  const { process } = shell;
  const path = `/tmp/sh-np.${process.pid}.${shell.temporary.length}`;
  const created = process.files.open(path, { read: true, write: true, create: true, truncate: true, mode: 0o600 });
  if (!created.ok) throw new ShellError(`cannot create ${path}`, 1);
  if (direction === '<') {
    yield* fork(shell, (copy) => runSubstituted(copy, script), { descriptors: new Map([[1, created.value]]) }).wait();
  }
  shell.temporary.push({ path, reader: direction === '>' ? script : undefined });
  return path;
}

/** Runs the readers of `>(…)`, and removes the temporary files, from an index on. */
export function* finishSubstitutions(shell: Shell, first: number): Task<void> {
  for (const { path, reader } of shell.temporary.splice(first)) {
    const input = reader === undefined ? undefined : shell.process.files.open(path, { read: true });
    if (reader !== undefined && input?.ok === true) {
      yield* fork(shell, (copy) => runLines(copy, reader, 'last'), { descriptors: new Map([[0, input.value]]) }).wait();
    }
    shell.process.files.remove(path);
  }
}
