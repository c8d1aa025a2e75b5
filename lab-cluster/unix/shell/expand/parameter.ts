// Expands a parameter: a variable, `$1`, `$@`, `$?`, an array, and the operations in `${…}`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import { OPTION_LETTERS, type OptionName, type Shell } from '../shell.ts';
import type { Parameter, ParameterOperation, Word, WordPart } from '../syntax.ts';
import { lowerCase, upperCase } from '../variables.ts';
import { quote, removeEnd, removeStart, replace } from './edit.ts';
import { compilePattern, matches } from './pattern.ts';
import type { Result } from './results.ts';

/** The functions that expand the words inside of a parameter. Words and parameters contain each other. */
export interface WordExpander {
  expandParts(shell: Shell, parts: readonly WordPart[], result: Result, isValue: boolean): Task<void>;
  expandText(shell: Shell, word: Word): Task<Bytes>;
  expandPattern(shell: Shell, word: Word): Task<Bytes>;
  expandArithmetic(shell: Shell, expression: Word): Task<bigint>;
}

/** One value, or the elements of `$@`, `$*` and arrays. */
interface Value {
  /** Undefined: the parameter is not set. */
  readonly elements: readonly Bytes[] | undefined;
  /** `one`: not a list. `joined`: `"$*"` is one field. */
  readonly shape: 'one' | 'separate' | 'joined';
}

/** In the order in which ash prints them. */
const ASH_LETTERS = 'EubaCvxcsnmiIfe'.split('');

type DefaultOperation = Extract<ParameterOperation, { kind: 'default' }>;

export function* expandParameter(shell: Shell, given: Parameter, result: Result, words: WordExpander): Task<void> {
  const parameter =
    given.isIndirect && given.operation?.kind !== 'names' ? yield* resolveIndirect(shell, given, words) : given;
  const { operation } = parameter;
  const value = yield* readValue(shell, parameter, words);
  if (operation?.kind === 'default') {
    yield* expandDefault(shell, parameter, operation, value, result, words);
    return;
  }
  if (value.elements === undefined && shell.has('nounset') && value.shape === 'one')
    throw unsetError(nameOf(parameter));
  emit(shell, yield* applyOperation(shell, operation, value, words), parameter.isQuoted, result);
}

/** For `set -u`. */
export function unsetError(name: Bytes): ShellError {
  return new ShellError(`${name}: parameter not set`);
}

function nameOf({ name, index }: Parameter): Bytes {
  return index === undefined || typeof index === 'string' ? name : `${name}[${index.literal ?? ''}]`;
}

function* readValue(shell: Shell, { name, index, operation }: Parameter, words: WordExpander): Task<Value> {
  const { variables } = shell;
  if (operation?.kind === 'names') {
    const names = variables.list().flatMap(([other]) => (other.startsWith(name) ? [other] : []));
    return { elements: names, shape: 'separate' };
  }
  if (operation?.kind === 'indices')
    return { elements: variables.entries(name).map(([key]) => key), shape: 'separate' };
  if (name === '@' || name === '*') {
    const withName = operation?.kind === 'slice' && (yield* words.expandArithmetic(shell, operation.offset)) === 0n;
    return {
      elements: withName ? [shell.name, ...shell.arguments] : shell.arguments,
      shape: name === '@' ? 'separate' : 'joined',
    };
  }
  if (index === '@' || index === '*') {
    return { elements: readElements(shell, name), shape: index === '@' ? 'separate' : 'joined' };
  }
  const found = index === undefined ? readSingle(shell, name) : yield* readIndexed(shell, name, index, words);
  return { elements: found === undefined ? undefined : [found], shape: 'one' };
}

function readElements(shell: Shell, name: Bytes): readonly Bytes[] {
  if (name === 'PIPESTATUS') return shell.pipeStatus.map(String);
  if (name === 'BASH_SOURCE' && shell.dialect === 'bash') return shell.sources;
  if (name === 'FUNCNAME') return shell.functionNames.toReversed();
  return shell.variables.entries(name).map(([, element]) => element);
}

function* readIndexed(shell: Shell, name: Bytes, index: Word, words: WordExpander): Task<Bytes | undefined> {
  const value = shell.variables.find(name)?.value;
  if (typeof value === 'object' && value.isAssociative)
    return value.elements.get(yield* words.expandText(shell, index));
  const number = Number(yield* words.expandArithmetic(shell, index));
  if (name === 'PIPESTATUS' || name === 'FUNCNAME' || name === 'BASH_SOURCE' || number < 0)
    return readElements(shell, name).at(number);
  return shell.variables.getElement(name, String(number));
}

function readSingle(shell: Shell, name: Bytes): Bytes | undefined {
  if (/^\d+$/.test(name)) return name === '0' ? shell.name : shell.arguments[Number(name) - 1];
  switch (name) {
    case '#':
      return String(shell.arguments.length);
    case '?':
      return String(shell.status);
    case '$':
      return String(shell.mainPid);
    case '!':
      return shell.lastBackground === undefined ? undefined : String(shell.lastBackground);
    case '-':
      return optionLetters(shell);
    case 'BASH_SOURCE':
      return readElements(shell, name)[0];
    default:
      return shell.variables.get(name);
  }
}

function optionLetters(shell: Shell): Bytes {
  const names = Object.keys(OPTION_LETTERS) as OptionName[];
  const letters = names.map((name) => (shell.has(name) ? OPTION_LETTERS[name] : '')).join('');
  if (shell.dialect === 'bash') return `${letters}hB${shell.startLetters}`;
  return ASH_LETTERS.filter((letter) => letters.includes(letter) || shell.startLetters.includes(letter)).join('');
}

/** `${!name}`: the parameter that the value of `name` names. */
function* resolveIndirect(shell: Shell, parameter: Parameter, words: WordExpander): Task<Parameter> {
  const { elements } = yield* readValue(shell, { ...parameter, operation: undefined }, words);
  const [, name = '', index] = /^([^[]*)(?:\[(.*)\])?$/.exec(elements?.[0] ?? '') ?? [];
  if (name === '') throw new ShellError(`${parameter.name}: invalid indirect expansion`, 1);
  const part: WordPart = { kind: 'text', text: index ?? '', isQuoted: true };
  const word: Word = { kind: 'word', parts: [part], literal: index, isAssignment: false };
  return {
    ...parameter,
    name,
    isIndirect: false,
    index: index === '@' || index === '*' ? index : index === undefined ? undefined : word,
  };
}

function* expandDefault(
  shell: Shell,
  parameter: Parameter,
  { operator, alsoIfEmpty, word }: DefaultOperation,
  value: Value,
  result: Result,
  words: WordExpander,
): Task<void> {
  const { elements, shape } = value;
  const isEmpty = elements === undefined || elements.join('') === '';
  // For ash, `$@` is always set.
  const isList = shape !== 'one' && shell.dialect === 'bash';
  const isSet = elements !== undefined && !(isList && elements.length === 0) && !(alsoIfEmpty && isEmpty);
  // In quotes there is always a field, even if nothing is in it.
  if (parameter.isQuoted && shape === 'one') result.quoted('');
  if (isSet !== (operator === '+')) {
    if (operator !== '+') emit(shell, value, parameter.isQuoted, result);
    return;
  }
  if (operator === '-' || operator === '+') {
    if (parameter.isQuoted) result.quoted('');
    yield* words.expandParts(shell, word.parts, result, true);
    return;
  }
  const text = yield* words.expandText(shell, word);
  if (operator === '?') {
    const message = word.parts.length > 0 ? text : `parameter not set${alsoIfEmpty ? ' or null' : ''}`;
    throw new ShellError(`${parameter.name}: ${message}`, shell.dialect === 'bash' && !shell.isSubshell ? 127 : 2);
  }
  if (!/^[A-Za-z_]\w*$/.test(parameter.name)) throw new ShellError(`${parameter.name}: bad variable name`);
  if (parameter.index === undefined || typeof parameter.index === 'string') shell.variables.set(parameter.name, text);
  else shell.variables.setElement(parameter.name, yield* words.expandText(shell, parameter.index), text);
  emit(shell, { elements: [text], shape: 'one' }, parameter.isQuoted, result);
}

function emit(shell: Shell, { elements = [], shape }: Value, isQuoted: boolean, result: Result): void {
  if (shape === 'joined' && isQuoted) {
    result.quoted(elements.join((shell.variables.get('IFS') ?? ' ').slice(0, 1)));
    return;
  }
  if (shape === 'one' && elements.length === 0 && isQuoted) result.quoted('');
  for (const [index, element] of elements.entries()) {
    if (index > 0) result.nextElement(isQuoted);
    if (isQuoted) result.quoted(element);
    else result.expanded(element);
  }
}

function* applyOperation(
  shell: Shell,
  operation: Exclude<ParameterOperation, DefaultOperation> | undefined,
  value: Value,
  words: WordExpander,
): Task<Value> {
  if (operation === undefined || operation.kind === 'names' || operation.kind === 'indices') return value;
  if (shell.isDash && operation.kind !== 'length' && operation.kind !== 'remove')
    throw new ShellError('syntax error: bad substitution');
  // For ash, the positional parameters are one text here.
  const isText = shell.dialect === 'sh' && value.shape !== 'one';
  const { elements = [], shape } = isText
    ? ({ elements: [value.elements?.join(' ') ?? ''], shape: 'one' } as const)
    : value;
  if (operation.kind === 'length') {
    return { elements: [String(shape === 'one' ? (elements[0] ?? '').length : elements.length)], shape: 'one' };
  }
  if (operation.kind === 'slice')
    return { elements: yield* slice(shell, operation, { elements, shape }, words), shape };
  const change = yield* readChange(shell, operation, words);
  return { elements: elements.map(change), shape };
}

function* slice(
  shell: Shell,
  { offset, length }: Extract<ParameterOperation, { kind: 'slice' }>,
  { elements = [], shape }: Value,
  words: WordExpander,
): Task<readonly Bytes[]> {
  const from = Number(yield* words.expandArithmetic(shell, offset));
  const count = length === undefined ? undefined : Number(yield* words.expandArithmetic(shell, length));
  const sliced = <Sliceable extends Bytes | readonly Bytes[]>(whole: Sliceable, shift: number): Sliceable => {
    const start = from < 0 ? whole.length + from : from - shift;
    if (start < 0 || start > whole.length) return whole.slice(0, 0) as Sliceable;
    const end = count === undefined ? whole.length : count < 0 ? whole.length + count : start + count;
    return whole.slice(start, Math.max(start, end)) as Sliceable;
  };
  if (shape === 'one') return elements.map((element) => sliced(element, 0));
  // The first positional parameter has the number 1. With offset 0, `$0` is in front.
  const isPositional = elements === shell.arguments;
  return sliced(elements, isPositional && from > 0 ? 1 : 0);
}

/** What an operation does to each element. */
function* readChange(
  shell: Shell,
  operation: Extract<ParameterOperation, { kind: 'remove' | 'replace' | 'case' | 'transform' }>,
  words: WordExpander,
): Task<(text: Bytes) => Bytes> {
  const hasGroups = shell.bashOptions.has('extglob');
  switch (operation.kind) {
    case 'remove': {
      const pattern = compilePattern(yield* words.expandPattern(shell, operation.pattern), hasGroups);
      const remove = operation.from === 'start' ? removeStart : removeEnd;
      return (text) => remove(text, pattern, operation.isLongest);
    }
    case 'replace': {
      const pattern = compilePattern(yield* words.expandPattern(shell, operation.pattern), hasGroups);
      const replacement = yield* words.expandText(shell, operation.replacement);
      return (text) => replace(text, pattern, replacement, operation.where);
    }
    case 'case': {
      const pattern = compilePattern(
        operation.pattern === undefined ? '?' : yield* words.expandPattern(shell, operation.pattern),
      );
      const convert = operation.isUpper ? upperCase : lowerCase;
      const changed = (character: string): string => (matches(pattern, character) ? convert(character) : character);
      return (text) => (operation.isAll ? text.replace(/[^]/g, changed) : text.replace(/^[^]/, changed));
    }
    case 'transform':
      return transformations[operation.operator] ?? ((text) => text);
  }
}

const transformations: Readonly<Record<string, (text: Bytes) => Bytes>> = {
  Q: (text) => quote(text, 'bash'),
  U: upperCase,
  L: lowerCase,
  u: (text) => upperCase(text.slice(0, 1)) + text.slice(1),
};
