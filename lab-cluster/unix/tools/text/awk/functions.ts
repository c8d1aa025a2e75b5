// The functions that awk brings with it.
import type { Bytes } from '../../../program.ts';
import { formatValues } from '../../../text/format.ts';
import type { Regex } from '../../../text/regex/regex.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { formatTime } from '../../shared/time-text.ts';
import { AwkArray } from './awk-array.ts';
import { type Code, lift, lift2, liftAll, runCode } from './code.ts';
import { splitFields } from './patterns.ts';
import { arrayOf, type Runtime, valueOf } from './runtime.ts';
import { replaceMatches } from './replace.ts';
import { compilePlace, compileRegexOperand, findCell, type Scope } from './scope.ts';
import type { Expression, LValue } from './syntax.ts';
import { inputValue, NumericText, toNumber, unset, type Value } from './value.ts';
import { MAX_LINES, refuseSize } from '../../../size-limits.ts';

type Call = Extract<Expression, { kind: 'builtin' }>;

/** Functions that only calculate with the values of their arguments. */
const simple: Readonly<Record<string, (values: readonly Value[], runtime: Runtime) => Value>> = {
  and: ([a, b]) => integer(a) & integer(b),
  atan2: ([a, b]) => Math.atan2(number(a), number(b)),
  // Simplified: real numbers have 64 bits here, not 32.
  compl: ([a]) => Number(BigInt.asUintN(64, ~BigInt(Math.trunc(number(a))))),
  cos: ([a]) => Math.cos(number(a)),
  exp: ([a]) => Math.exp(number(a)),
  index: ([text, part], runtime) => {
    const wanted = runtime.text(part ?? '');
    return wanted === '' ? 0 : runtime.text(text ?? '').indexOf(wanted) + 1;
  },
  int: ([a]) => Math.trunc(number(a)) + 0,
  log: ([a]) => Math.log(number(a)),
  lshift: ([a, b]) => number(a) * 2 ** number(b),
  mktime: ([date], runtime) => {
    const parts =
      runtime
        .text(date ?? '')
        .match(/-?\d+/g)
        ?.map(Number) ?? [];
    const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = parts;
    return parts.length < 6 ? -1 : Date.UTC(year, month - 1, day, hour, minute, second) / 1000;
  },
  or: ([a, b]) => (integer(a) | integer(b)) >>> 0,
  rand: (_, runtime) => runtime.random.unit(),
  rshift: ([a, b]) => Math.trunc(number(a) / 2 ** number(b)),
  sin: ([a]) => Math.sin(number(a)),
  sprintf: ([format, ...values], runtime) => formatAwk(format ?? '', values, runtime),
  sqrt: ([a]) => Math.sqrt(number(a)),
  strftime: ([format, seconds], runtime) => {
    return formatTime(
      format === undefined ? '%a %b %e %H:%M:%S %Z %Y' : runtime.text(format),
      seconds === undefined ? now(runtime) : number(seconds),
    );
  },
  substr: ([text, from, length], runtime) => {
    const start = Math.max(0, Math.trunc(number(from)) - 1);
    const end = length === undefined ? Infinity : start + Math.trunc(number(length));
    return end <= start ? '' : runtime.text(text ?? '').slice(start, end);
  },
  systime: (_, runtime) => now(runtime),
  tolower: ([text], runtime) => runtime.text(text ?? '').replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  toupper: ([text], runtime) => runtime.text(text ?? '').replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  xor: ([a, b]) => (integer(a) ^ integer(b)) >>> 0,
};

export function compileBuiltin({ name, values }: Call, scope: Scope): Code<Value> {
  const { runtime } = scope;
  const calculate = Object.hasOwn(simple, name) ? simple[name] : undefined;
  if (calculate !== undefined) {
    return liftAll(
      values.map((value) => scope.compile(value, scope)),
      (results) => calculate(results, runtime),
    );
  }
  const [first = { kind: 'field', index: { kind: 'number', value: 0 } }, second, third] = values;
  switch (name) {
    case 'length':
      return compileLength(first, scope);
    case 'srand':
      return compileSeed(values[0], scope);
    case 'match':
      return lift2(scope.compile(first, scope), pattern(second, scope), (text, regex) =>
        matchText(runtime, runtime.text(text), regex),
      );
    case 'split':
      return compileSplit(values, scope);
    case 'sub':
    case 'gsub':
      return compileSubstitution(pattern(first, scope), second, third, { scope, isGlobal: name === 'gsub' });
    case 'gensub':
      return compileGensub(values, scope);
    default:
      return compileWaiting(name, values, scope);
  }
}

/** The functions that deal with other processes and files. */
function compileWaiting(name: Bytes, values: readonly Expression[], scope: Scope): Code<Value> {
  const { runtime } = scope;
  const argument = values[0] === undefined ? undefined : scope.compile(values[0], scope);
  return {
    *wait() {
      const text = argument === undefined ? '' : runtime.text(yield* runCode(argument));
      if (name === 'system') return yield* runtime.streams.run(text);
      if (name === 'close') return yield* runtime.streams.close(text);
      yield* runtime.streams.flush();
      return 0;
    },
  };
}

export function formatAwk(format: Value, values: readonly Value[], runtime: Runtime): Bytes {
  return formatValues(
    runtime.text(format),
    values.map((value) => ({
      text: runtime.text(value),
      number: toNumber(value),
      isNumber: typeof value === 'number' || value instanceof NumericText,
    })),
  );
}

function pattern(expression: Expression | undefined, scope: Scope): Code<Regex> {
  if (expression === undefined) throw new ToolFailure('cmd. line:1: Too few arguments');
  return compileRegexOperand(expression, scope);
}

function compileLength(argument: Expression, scope: Scope): Code<Value> {
  const { runtime } = scope;
  if (argument.kind !== 'variable') return lift(scope.compile(argument, scope), (value) => runtime.text(value).length);
  const find = findCell(argument.name, scope);
  return {
    now() {
      const cell = find();
      return cell.value instanceof AwkArray ? cell.value.size : runtime.text(cell.value).length;
    },
  };
}

/** Returns the seed that was used before. Without an argument, the time is the next one. */
function compileSeed(argument: Expression | undefined, scope: Scope): Code<Value> {
  const { runtime } = scope;
  const value: Code<Value> = argument === undefined ? { now: () => now(runtime) } : scope.compile(argument, scope);
  return lift(value, (seed) => runtime.random.seed(Math.trunc(toNumber(seed)) | 0));
}

function matchText(runtime: Runtime, text: Bytes, regex: Regex): number {
  const found = regex.find(text);
  const start = found === undefined ? 0 : found.start + 1;
  runtime.global('RSTART').value = start;
  runtime.global('RLENGTH').value = found === undefined ? -1 : found.end - found.start;
  return start;
}

function compileSplit([text, target, separator]: readonly Expression[], scope: Scope): Code<Value> {
  if (text === undefined || target?.kind !== 'variable') throw new ToolFailure('cmd. line:1: Too few arguments');
  const { runtime } = scope;
  const find = findCell(target.name, scope);
  const fieldSeparator = runtime.global('FS');
  const splitter: Code<Bytes | Regex> =
    separator === undefined
      ? { now: () => runtime.text(valueOf(fieldSeparator)) }
      : separator.kind === 'regex'
        ? compileRegexOperand(separator, scope)
        : lift(scope.compile(separator, scope), (value) => runtime.text(value));
  return lift2(scope.compile(text, scope), splitter, (value, by) => {
    const array = arrayOf(find());
    const parts = splitFields(runtime.text(value), by, MAX_LINES + 1);
    if (parts.length > MAX_LINES) refuseSize('a split into more than 2 million parts');
    array.clear();
    for (const [index, part] of parts.entries()) array.set(`${index + 1}`, inputValue(part));
    return parts.length;
  });
}

interface SubstitutionOptions {
  readonly scope: Scope;
  readonly isGlobal: boolean;
}

function compileSubstitution(
  regexCode: Code<Regex>,
  replacement: Expression | undefined,
  target: Expression | undefined,
  { scope, isGlobal }: SubstitutionOptions,
): Code<Value> {
  if (replacement === undefined) throw new ToolFailure('cmd. line:1: Too few arguments');
  const { runtime } = scope;
  const record: LValue = { kind: 'field', index: { kind: 'number', value: 0 } };
  const changed =
    target === undefined || !['variable', 'element', 'field'].includes(target.kind) ? record : (target as LValue);
  const values = lift2(regexCode, scope.compile(replacement, scope), (regex, text) => ({
    regex,
    text: runtime.text(text),
  }));
  return lift2(values, compilePlace(changed, scope), ({ regex, text }, place) => {
    const { result, count } = replaceMatches(runtime.text(place.get()), regex, {
      replacement: text,
      which: isGlobal ? 'all' : 1,
      usesGroups: false,
    });
    if (count > 0) place.set(result);
    return count;
  });
}

function compileGensub([regex, replacement, how, target]: readonly Expression[], scope: Scope): Code<Value> {
  if (replacement === undefined || how === undefined) throw new ToolFailure('cmd. line:1: Too few arguments');
  const { runtime } = scope;
  const texts = [replacement, how, target ?? ({ kind: 'field', index: { kind: 'number', value: 0 } } as const)];
  const values = liftAll(
    texts.map((text) => scope.compile(text, scope)),
    (results) => results.map((value) => runtime.text(value)),
  );
  return lift2(pattern(regex, scope), values, (found, [to = '', which = '', text = '']) => {
    const options = {
      replacement: to,
      which: /^[gG]/.test(which) ? 'all' : Math.max(1, toNumber(which)),
      usesGroups: true,
    } as const;
    return replaceMatches(text, found, options).result;
  });
}

function number(value: Value | undefined): number {
  return toNumber(value ?? unset);
}

function integer(value: Value | undefined): number {
  return Math.trunc(number(value)) | 0;
}

function now(runtime: Runtime): number {
  const { clock } = runtime.io.process.system;
  return Math.floor(clock.calendar.dateUs(clock.nowUs) / 1_000_000);
}
