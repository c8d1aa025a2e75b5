// Runs a simple command: expands it, connects its files, and finds the function, builtin or program of its name.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Errno } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { isUnknownToDash } from '../dash-messages.ts';
import { RedirectError, ShellError, ShellExit } from '../errors.ts';
import { findProgram } from '../builtins/describe.ts';
import { expandFields, expandText } from '../expand/expand.ts';
import { parse } from '../parse/parse.ts';
import type { Alias, Builtin, Place, Shell, ShellFunction } from '../shell.ts';
import type { ArrayAssignment, Assignment, SimpleCommand, Word } from '../syntax.ts';
import { assign } from './assign.ts';
import { groupOptions, waitFor } from './foreground.ts';
import { reportSignal, seeEndedJobs } from './jobs.ts';
import { finishSubstitutions, fork } from './processes.ts';
import { keepRedirects, redirect } from './redirect.ts';
import { runLines } from './script.ts';
import { trace } from './trace.ts';
import { noteOptionsOfBuiltin } from '../../tools/gaps/unread-options.ts';

type Target =
  | { readonly kind: 'function'; readonly found: ShellFunction }
  | { readonly kind: 'builtin'; readonly found: Builtin }
  | { readonly kind: 'program' };

export function* runSimpleCommand(shell: Shell, command: SimpleCommand, place: Place): Task<number> {
  yield* shell.process.work(1);
  shell.line = command.line;
  const aliased = shell.aliases.size > 0 ? expandAlias(shell, command) : undefined;
  if (aliased !== undefined) return yield* runAlias(shell, aliased, place);
  shell.substituted = 0;
  const temporary = shell.temporary.length;
  const { words, assignments, redirects } = command;
  const argv = yield* expandArguments(shell, words);
  if (argv.length === 0) return yield* assignOnly(shell, command);
  const target = findTarget(shell, argv[0] ?? '', false);
  const isSpecial = target.kind === 'builtin' && target.found.isSpecial === true;
  let restore: (() => void) | undefined;
  try {
    if (redirects.length > 0) restore = yield* redirect(shell, redirects);
  } catch (error) {
    if (!(error instanceof RedirectError) || (isSpecial && shell.dialect === 'sh' && !shell.isInteractive)) throw error;
    yield* shell.complain(error.message);
    return shell.statusOf(error);
  }
  const isTemporary = assignments.length > 0 && !(isSpecial && shell.dialect === 'sh');
  if (isTemporary) shell.variables.enterFunction();
  try {
    for (const assignment of assignments) yield* assignBefore(shell, assignment, isTemporary);
    if (shell.has('xtrace')) yield* trace(shell, assignments, argv);
    return yield* runTarget(shell, target, argv, place);
  } finally {
    if (isTemporary) shell.variables.leaveFunction();
    if (argv[0] === 'exec' && argv.length === 1) keepRedirects(shell);
    else restore?.();
    if (shell.temporary.length > temporary) yield* finishSubstitutions(shell, temporary);
  }
}

/** Arrays among the arguments are assigned by the builtin that receives them, because it first sets the attributes. */
function* expandArguments(shell: Shell, words: SimpleCommand['words']): Task<Bytes[]> {
  const arrays = words.filter((word): word is ArrayAssignment => word.kind === 'array-assignment');
  if (arrays.length === 0) return yield* expandFields(shell, words as readonly Word[]);
  const argv: Bytes[] = [];
  for (const word of words) {
    if (word.kind === 'word') argv.push(...(yield* expandFields(shell, [word])));
    else argv.push(word.name);
  }
  shell.arrayArguments = new Map(arrays.map((array) => [array.name, array]));
  return argv;
}

/**
 * Without a name, assignments change the shell's own variables. The status is that of the last command substitution.
 */
function* assignOnly(shell: Shell, { assignments, redirects }: SimpleCommand): Task<number> {
  if (redirects.length > 0) {
    try {
      (yield* redirect(shell, redirects))();
    } catch (error) {
      if (!(error instanceof RedirectError)) throw error;
      yield* shell.complain(error.message);
      return shell.statusOf(error);
    }
  }
  for (const assignment of assignments) yield* assign(shell, assignment);
  if (shell.has('xtrace') && assignments.length > 0) yield* trace(shell, assignments, []);
  return shell.substituted;
}

function* assignBefore(shell: Shell, assignment: Assignment | ArrayAssignment, isTemporary: boolean): Task<void> {
  const { name } = assignment;
  if (isTemporary && assignment.kind === 'assignment' && !assignment.isAppending) {
    // The value may use the variable that it hides.
    const value = yield* expandText(shell, assignment.value);
    shell.variables.makeLocal(name);
    shell.variables.set(name, value);
  } else yield* assign(shell, assignment);
  if (isTemporary) shell.variables.change(name, { isExported: true });
}

export function findTarget(shell: Shell, name: Bytes, onlyCommands: boolean): Target {
  const builtin = shell.interpreter.builtins.get(name);
  const isKnown =
    builtin !== undefined &&
    (builtin.isBash !== true || shell.dialect === 'bash') &&
    !(shell.isDash && isUnknownToDash(name));
  const found = onlyCommands || (isKnown && builtin.isSpecial === true) ? undefined : shell.functions.get(name);
  if (found !== undefined) return { kind: 'function', found };
  return isKnown ? { kind: 'builtin', found: builtin } : { kind: 'program' };
}

export function runTarget(shell: Shell, target: Target, argv: readonly Bytes[], place: Place): Task<number> {
  if (target.kind === 'function') return callFunction(shell, target.found, argv, place);
  if (target.kind === 'builtin') return runBuiltin(shell, target.found, argv, place);
  return runProgram(shell, argv, place);
}

function* callFunction(
  shell: Shell,
  { body, readAt, firstLine, source }: ShellFunction,
  argv: readonly Bytes[],
  place: Place,
): Task<number> {
  const { arguments: outer, functionNames, sources, loopDepth, linesRead, firstLine: outerFirst, line } = shell;
  shell.arguments = argv.slice(1);
  shell.functionNames = [...functionNames, argv[0] ?? ''];
  shell.sources = [source, ...sources];
  // In ash, `break` in a function leaves the loop that calls it.
  if (shell.dialect === 'bash') shell.loopDepth = 0;
  shell.linesRead = readAt;
  shell.firstLine = firstLine;
  shell.variables.enterFunction();
  try {
    const status = yield* shell.interpreter.run(shell, body, place === 'tested' ? 'tested' : 'plain');
    if (shell.skip?.kind === 'return') shell.skip = undefined;
    return status;
  } finally {
    shell.variables.leaveFunction();
    Object.assign(shell, {
      arguments: outer,
      functionNames,
      sources,
      loopDepth,
      linesRead,
      firstLine: outerFirst,
      line,
    });
  }
}

function* runBuiltin(shell: Shell, builtin: Builtin, argv: readonly Bytes[], place: Place): Task<number> {
  const { commandName, depth } = shell;
  shell.commandName = argv[0];
  // What `eval` and `.` run uses more of the stack than other commands in commands.
  shell.depth += 2;
  try {
    if (argv[1]?.startsWith('-') === true) yield* noteOptionsOfBuiltin(shell.process, argv);
    return yield* builtin.run(shell, argv, place);
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    if (error.message !== '') yield* shell.complain(error.message);
    if (builtin.isSpecial !== true || shell.dialect === 'bash') return shell.statusOf(error);
    if (shell.isInteractive) throw new ShellError('', error.status);
    throw new ShellExit(error.status);
  } finally {
    shell.commandName = commandName;
    shell.depth = depth;
  }
}

function* runProgram(shell: Shell, argv: readonly Bytes[], place: Place): Task<number> {
  const environment = shell.variables.environment();
  const canReplace = place === 'last' && shell.traps.size === 0 && shell.temporary.length === 0;
  if (!canReplace && [...shell.traps.values()].includes('')) return yield* runWithIgnoredSignals(shell, argv);
  if (canReplace) {
    keepRedirects(shell);
    const error = yield* shell.process.exec(argv, environment);
    if (error === 'ENOEXEC') yield* shell.process.exec(scriptArguments(shell, argv), environment);
    return yield* complainOfProgram(shell, argv[0] ?? '', error);
  }
  // Programs do not inherit what redirections keep for the shell.
  const descriptors = new Map([...shell.savedDescriptors].map((saved) => [saved, undefined]));
  const options = { environment, descriptors, folder: shell.process.folder, ...groupOptions(shell) };
  let child = shell.process.start(argv, options);
  if (!child.ok && child.error === 'ENOEXEC') child = shell.process.start(scriptArguments(shell, argv), options);
  if (!child.ok) return yield* complainOfProgram(shell, argv[0] ?? '', child.error);
  const [status = 0] = yield* waitFor(shell, [child.value], argv.join(' '));
  seeEndedJobs(shell);
  yield* reportSignal(shell, child.value);
  return status;
}

/** Only a process that forks passes on which signals it ignores. */
function* runWithIgnoredSignals(shell: Shell, argv: readonly Bytes[]): Task<number> {
  const child = fork(shell, (copy) => {
    copy.traps.clear();
    return runProgram(copy, argv, 'last');
  });
  return yield* child.wait();
}

/** A text file without `#!` is a script for the shell. */
function scriptArguments(shell: Shell, [name = '', ...rest]: readonly Bytes[]): readonly Bytes[] {
  return ['/bin/sh', findProgram(shell, name) ?? name, ...rest];
}

function* complainOfProgram(shell: Shell, name: Bytes, error: Errno): Task<number> {
  const isAbsent = error === 'ENOENT' || error === 'ENOTDIR';
  if (name === '' && shell.dialect === 'sh') {
    yield* shell.complain(': Permission denied');
    return 127;
  }
  const absent =
    shell.dialect === 'sh' ? 'not found' : name.includes('/') ? 'No such file or directory' : 'command not found';
  yield* shell.complain(`${name}: ${isAbsent ? absent : errorText(error)}`);
  return isAbsent ? 127 : 126;
}

interface ExpandedAlias {
  readonly text: Bytes;
  readonly names: readonly Bytes[];
}

/** The source of the command with its alias replaced. */
function expandAlias(shell: Shell, { alias }: SimpleCommand): ExpandedAlias | undefined {
  if (alias === undefined) return undefined;
  // An alias counts in the lines that are read after it, and not in its own text.
  const found = findAlias(shell, alias.name);
  if (found === undefined || shell.aliasesInUse.includes(alias.name)) return undefined;
  let { after } = alias;
  const next = found.text.endsWith(' ') ? /^\s*([^\s;&|<>()'"\\$]+)/.exec(after) : null;
  const nextAlias = next === null ? undefined : findAlias(shell, next[1] ?? '');
  if (next !== null && nextAlias !== undefined) after = ` ${nextAlias.text}${after.slice(next[0].length)}`;
  return { text: `${alias.before}${found.text}${after}`, names: [...shell.aliasesInUse, alias.name] };
}

function findAlias(shell: Shell, name: Bytes): Alias | undefined {
  let found = shell.aliases.get(name);
  while (found !== undefined && found.madeAt >= shell.linesRead) found = found.before;
  return found;
}

function* runAlias(shell: Shell, { text, names }: ExpandedAlias, place: Place): Task<number> {
  const { aliasesInUse, linesRead } = shell;
  shell.aliasesInUse = names;
  try {
    return yield* runLines(shell, parse(text, shell.dialect), place);
  } finally {
    shell.aliasesInUse = aliasesInUse;
    shell.linesRead = linesRead;
  }
}
