// Runs commands of every kind.
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { RedirectError, ShellError, ShellExit } from '../errors.ts';
import { expandArithmetic, expandFields, expandPattern, expandText } from '../expand/expand.ts';
import { compilePattern, matches } from '../expand/pattern.ts';
import type { Place, Shell } from '../shell.ts';
import type { AndOr, ArithmeticFor, Case, Command, For, List, Word } from '../syntax.ts';
import { finishSubstitutions, runInBackground, runPipeline, runSubshell } from './processes.ts';
import { redirect } from './redirect.ts';
import { runSelect } from './select.ts';
import { runSimpleCommand } from './simple-command.ts';
import { evaluateTest } from './test-command.ts';
import { runTimed } from './time.ts';
import { runTrap, runTraps } from './traps.ts';

/** After these, `set -e` ends the shell if they fail. Other commands contain them. */
const CHECKED: ReadonlySet<Command['kind']> = new Set(['simple', 'subshell', 'pipeline', 'test', 'arithmetic']);

/**
 * Simplified: commands in commands, functions included, can be much deeper in a real shell. Here each level uses
 * JavaScript's stack.
 */
const MAX_DEPTH = 600;

export function* run(shell: Shell, given: Command, place: Place): Task<number> {
  let command = given;
  while (command.kind === 'list' && command.commands.length === 1) command = command.commands[0] ?? command;
  if (shell.depth >= MAX_DEPTH) throw new ShellError(`too many nested commands (${MAX_DEPTH})`);
  shell.depth++;
  const status = yield* start(shell, command, place);
  shell.depth--;
  shell.status = status;
  if (shell.arrived.length > 0) yield* runTraps(shell);
  if (status !== 0 && place !== 'tested' && CHECKED.has(command.kind)) {
    if (shell.traps.has('ERR')) yield* runTrap(shell, 'ERR');
    if (shell.has('errexit')) throw new ShellExit(status);
  }
  return status;
}

/** Not a generator itself, because each one costs time and stack. */
function start(shell: Shell, command: Command, place: Place): Task<number> {
  switch (command.kind) {
    case 'simple':
      return runSimpleCommand(shell, command, place);
    case 'list':
      return runList(shell, command, place);
    case 'and-or':
      return runAndOr(shell, command, place);
    case 'not':
      return runNegated(shell, command.command);
    case 'time':
      return runTimed(shell, run(shell, command.command, place === 'last' ? 'plain' : place));
    case 'pipeline':
      return runPipeline(shell, command, place);
    case 'background':
      return runInBackground(shell, command);
    case 'subshell':
      return runSubshell(shell, command.body, place);
    case 'redirected':
      return runRedirected(shell, command, place);
    case 'if':
      return runIf(shell, command, place);
    case 'while':
      return runWhile(shell, command, place);
    case 'for':
      return runFor(shell, command, place);
    case 'arithmetic-for':
      return runArithmeticFor(shell, command, place);
    case 'case':
      return runCase(shell, command, place);
    case 'function':
      shell.functions.set(command.name, {
        body: command.body,
        readAt: shell.linesRead,
        firstLine: shell.firstLine,
        source: shell.sources[0] ?? 'main',
      });
      return finished(0);
    case 'arithmetic':
      return runArithmetic(shell, command);
    case 'test':
      return runTest(shell, command);
  }
}

function* runNegated(shell: Shell, command: Command): Task<number> {
  return (yield* run(shell, command, 'tested')) === 0 ? 1 : 0;
}

function* runIf(shell: Shell, { test, body, otherwise }: Extract<Command, { kind: 'if' }>, place: Place): Task<number> {
  const isTrue = (yield* run(shell, test, 'tested')) === 0;
  if (shell.skip !== undefined) return shell.status;
  const branch = isTrue ? body : otherwise;
  return branch === undefined ? 0 : yield* run(shell, branch, place);
}

function* runArithmetic(shell: Shell, { expression, line }: Extract<Command, { kind: 'arithmetic' }>): Task<number> {
  shell.line = line;
  return (yield* expandArithmetic(shell, expression)) === 0n ? 1 : 0;
}

function* runTest(shell: Shell, { test, line }: Extract<Command, { kind: 'test' }>): Task<number> {
  shell.line = line;
  return (yield* evaluateTest(shell, test)) ? 0 : 1;
}

function* runList(shell: Shell, { commands }: List, place: Place): Task<number> {
  let status = 0;
  for (const [index, command] of commands.entries()) {
    status = yield* run(shell, command, place === 'last' && index < commands.length - 1 ? 'plain' : place);
    if (shell.skip !== undefined) break;
  }
  return status;
}

function* runAndOr(shell: Shell, { first, rest }: AndOr, place: Place): Task<number> {
  let status = yield* run(shell, first, 'tested');
  for (const [index, { operator, command }] of rest.entries()) {
    if (shell.skip !== undefined) break;
    if ((status === 0) !== (operator === '&&')) continue;
    status = yield* run(shell, command, index < rest.length - 1 ? 'tested' : place);
  }
  return status;
}

function* runRedirected(
  shell: Shell,
  { command, redirects }: Extract<Command, { kind: 'redirected' }>,
  place: Place,
): Task<number> {
  const temporary = shell.temporary.length;
  let restore: () => void;
  try {
    restore = yield* redirect(shell, redirects);
  } catch (error) {
    if (!(error instanceof RedirectError)) throw error;
    yield* shell.complain(error.message);
    // ash redirects in the process of the subshell, which the error ends.
    return command.kind === 'subshell' && shell.dialect === 'sh' ? 2 : shell.statusOf(error);
  }
  try {
    return yield* run(shell, command, place === 'last' ? 'plain' : place);
  } finally {
    restore();
    if (shell.temporary.length > temporary) yield* finishSubstitutions(shell, temporary);
  }
}

/** Whether a loop ends after its body has run. Uses up a `break` or `continue` that is meant for it. */
function isLoopOver(shell: Shell): boolean {
  const { skip } = shell;
  if (skip === undefined) return false;
  if (skip.kind === 'return') return true;
  if (--skip.levels > 0) return true;
  shell.skip = undefined;
  return skip.kind === 'break';
}

function* runWhile(
  shell: Shell,
  { isUntil, test, body }: Extract<Command, { kind: 'while' }>,
  place: Place,
): Task<number> {
  const inner = place === 'last' ? 'plain' : place;
  let status = 0;
  shell.loopDepth++;
  for (;;) {
    yield* shell.process.work(1);
    const isTrue = (yield* run(shell, test, 'tested')) === 0;
    if (shell.skip !== undefined) {
      if (isLoopOver(shell)) break;
      continue;
    }
    if (isTrue === isUntil) break;
    status = yield* run(shell, body, inner);
    if (isLoopOver(shell)) break;
  }
  shell.loopDepth--;
  return status;
}

function* runFor(shell: Shell, command: For, place: Place): Task<number> {
  const { name, words, body } = command;
  const values = words === undefined ? shell.arguments : yield* expandFields(shell, words);
  const inner = place === 'last' ? 'plain' : place;
  let status = 0;
  shell.loopDepth++;
  if (command.isSelect) status = yield* runSelect(shell, values, name, () => run(shell, body, inner), isLoopOver);
  else {
    for (const value of values) {
      yield* shell.process.work(1);
      shell.variables.set(name, value);
      status = yield* run(shell, body, inner);
      if (isLoopOver(shell)) break;
    }
  }
  shell.loopDepth--;
  return status;
}

function* runArithmeticFor(shell: Shell, { start, test, step, body }: ArithmeticFor, place: Place): Task<number> {
  const calculate = function* (expression: Word | undefined): Task<bigint> {
    return expression === undefined ? 1n : yield* expandArithmetic(shell, expression);
  };
  let status = 0;
  yield* calculate(start);
  shell.loopDepth++;
  while ((yield* calculate(test)) !== 0n) {
    yield* shell.process.work(1);
    status = yield* run(shell, body, place === 'last' ? 'plain' : place);
    if (isLoopOver(shell)) break;
    yield* calculate(step);
  }
  shell.loopDepth--;
  return status;
}

function* runCase(shell: Shell, { word, items }: Case, place: Place): Task<number> {
  const text = yield* expandText(shell, word);
  let status = 0;
  let isFound = false;
  for (const { patterns, body, end } of items) {
    for (const pattern of isFound ? [] : patterns) {
      isFound = matches(compilePattern(yield* expandPattern(shell, pattern), shell.bashOptions.has('extglob')), text);
      if (isFound) break;
    }
    if (!isFound) continue;
    if (body.commands.length > 0)
      status = yield* run(shell, body, end === ';;' ? place : place === 'last' ? 'plain' : place);
    if (end === ';;' || shell.skip !== undefined) break;
    if (end === ';;&') isFound = false;
  }
  return status;
}
