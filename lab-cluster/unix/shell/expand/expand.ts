// Expands words: `~`, parameters, commands and arithmetic, then fields and file names.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';
import type { Word, WordPart } from '../syntax.ts';
import { calculate, type Variables } from './arithmetic.ts';
import { expandParameter, unsetError, type WordExpander } from './parameter.ts';
import { findPaths } from './paths.ts';
import { quotePattern } from './pattern.ts';
import { type Field, FieldsResult, PatternResult, type Result, TextResult } from './results.ts';
import { recordLimit } from '../../unsimulated.ts';
import { MAX_WORDS } from '../parse/brace-expansion.ts';
import { ShellError } from '../errors.ts';

const DEFAULT_IFS = ' \t\n';

/** The arguments that words stand for. */
export function* expandFields(shell: Shell, words: readonly Word[]): Task<Bytes[]> {
  const texts: Bytes[] = [];
  for (const word of words) {
    if (word.hasTooManyWords === true)
      throw new ShellError(recordLimit(shell.process, `a brace expansion of more than ${MAX_WORDS} words`), 1);
    if (word.literal !== undefined) texts.push(word.literal);
    else if (word.isAssignment) texts.push(yield* expandText(shell, word));
    else {
      const result = new FieldsResult(shell.variables.get('IFS') ?? DEFAULT_IFS);
      yield* expandParts(shell, word.parts, result, false);
      for (const field of result.end()) addPaths(shell, field, texts);
    }
  }
  return texts;
}

function addPaths(shell: Shell, { text, pattern }: Field, texts: Bytes[]): void {
  const found =
    pattern === undefined || shell.has('noglob') ? [] : findPaths(shell.process, pattern, pathOptions(shell));
  if (found.length > 0) texts.push(...found);
  else if (pattern === undefined || !shell.bashOptions.has('nullglob')) texts.push(text);
}

function pathOptions(shell: Shell): Parameters<typeof findPaths>[2] {
  return { hasGroups: shell.bashOptions.has('extglob'), withHidden: shell.bashOptions.has('dotglob') };
}

/** A word that stays one text, as in assignments and redirections. */
export function* expandText(shell: Shell, word: Word): Task<Bytes> {
  if (word.literal !== undefined) return word.literal;
  const result = new TextResult(elementSeparator(shell));
  yield* expandParts(shell, word.parts, result, false);
  return result.text;
}

/** A word that is used as a pattern. Quoted characters have a backslash in front. */
export function* expandPattern(shell: Shell, word: Word, quote = quotePattern): Task<Bytes> {
  const result = new PatternResult(elementSeparator(shell), quote);
  yield* expandParts(shell, word.parts, result, false);
  return result.text;
}

export function* expandArithmetic(shell: Shell, expression: Word): Task<bigint> {
  return calculate(yield* expandText(shell, expression), arithmeticVariables(shell));
}

export function arithmeticVariables(shell: Shell): Variables {
  const { variables } = shell;
  const indexOf = (name: Bytes, index: Bytes): Bytes => {
    const value = variables.find(name)?.value;
    return typeof value === 'object' && value.isAssociative
      ? index
      : calculate(index, arithmeticVariables(shell)).toString();
  };
  return {
    get: (name, index) => {
      const value = index === undefined ? variables.get(name) : variables.getElement(name, indexOf(name, index));
      // For ash, an unset variable is 0 here.
      if (value === undefined && shell.has('nounset') && shell.dialect === 'bash') throw unsetError(name);
      return value ?? '';
    },
    set: (name, index, value) => {
      if (index === undefined) variables.set(name, value);
      else variables.setElement(name, indexOf(name, index), value);
    },
  };
}

const expander: WordExpander = { expandParts, expandText, expandPattern, expandArithmetic };

/** `isValue`: the parts are the word of `${x:-word}`. If that is not quoted, its text is split like a value. */
function* expandParts(shell: Shell, parts: readonly WordPart[], result: Result, isValue: boolean): Task<void> {
  for (const part of parts) {
    if (part.kind === 'text') {
      if (part.isQuoted) result.quoted(part.text);
      else if (isValue) result.expanded(part.text);
      else result.plain(part.text);
    } else if (part.kind === 'parameter') {
      yield* expandParameter(shell, part, result, expander);
    } else if (part.kind === 'home') {
      result.quoted(findHome(shell, part.user));
    } else if (part.kind === 'process') {
      result.quoted(yield* shell.interpreter.substituteFile(shell, part.direction, part.script));
    } else {
      const text =
        part.kind === 'command'
          ? yield* shell.interpreter.substitute(shell, part.script)
          : (yield* expandArithmetic(shell, part.expression)).toString();
      if (part.isQuoted) result.quoted(text);
      else result.expanded(text);
    }
  }
}

/** What stands between the elements of `$@` where a word stays one text. */
function elementSeparator(shell: Shell): Bytes {
  return shell.dialect === 'bash' ? ' ' : (shell.variables.get('IFS') ?? DEFAULT_IFS).slice(0, 1);
}

function findHome(shell: Shell, user: Bytes): Bytes {
  if (user === '') return shell.variables.get('HOME') ?? '~';
  if (shell.dialect === 'bash' && (user === '+' || user === '-'))
    return shell.variables.get(user === '+' ? 'PWD' : 'OLDPWD') ?? `~${user}`;
  const users = shell.process.files.readFile('/etc/passwd');
  const entry = users.ok ? users.value.split('\n').find((line) => line.startsWith(`${user}:`)) : undefined;
  return entry?.split(':')[5] ?? `~${user}`;
}
