// What compiled code shares: the runtime, the parameters of its function, and the places that expressions name.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import type { Regex } from '../../../text/regex/regex.ts';
import { type Code, lift, liftAll } from './code.ts';
import { awkRegex } from './patterns.ts';
import { arrayOf, type Cell, type Runtime, valueOf } from './runtime.ts';
import type { Expression, LValue } from './syntax.ts';
import { isTrue, toNumber, unset, type Value } from './value.ts';

/** What the expression needs from the code around it. */
export interface Scope {
  readonly runtime: Runtime;
  readonly parameters: readonly Bytes[];
  /** Compiles a part of an expression: compileExpression. */
  compile(expression: Expression, scope: Scope): Code<Value>;
  call(name: Bytes, parameters: readonly Cell[]): Task<Value>;
}

/** How to read and write the place that an lvalue names. `locate` evaluates its index once. */
export interface Place {
  get(): Value;
  set(value: Value): void;
}

export function compileTest(expression: Expression, scope: Scope): Code<boolean> {
  return lift(scope.compile(expression, scope), isTrue);
}

/** A regular expression, or a text that is one. */
export function compileRegexOperand(expression: Expression, scope: Scope): Code<Regex> {
  if (expression.kind !== 'regex')
    return lift(scope.compile(expression, scope), (value) => awkRegex(scope.runtime.text(value)));
  const regex = awkRegex(expression.pattern);
  return { now: () => regex };
}

/** The key of an array element. Several values are joined with SUBSEP. */
export function compileKey(index: readonly Expression[], scope: Scope): Code<Bytes> {
  const { runtime } = scope;
  const separator = runtime.global('SUBSEP');
  const parts = index.map((item) => scope.compile(item, scope));
  return liftAll(parts, (values) =>
    values.length === 1
      ? runtime.text(values[0] ?? '')
      : values.map((value) => runtime.text(value)).join(runtime.text(valueOf(separator))),
  );
}

export function findCell(name: Bytes, { runtime, parameters }: Scope): () => Cell {
  const index = parameters.indexOf(name);
  const global = runtime.global(name);
  return index === -1 ? () => global : () => runtime.frame[index] ?? global;
}

export function compilePlace(target: LValue, scope: Scope): Code<Place> {
  const { runtime } = scope;
  if (target.kind === 'variable') {
    const find = findCell(target.name, scope);
    return {
      now() {
        const cell = find();
        return { get: () => valueOf(cell), set: (value) => void (cell.value = value) };
      },
    };
  }
  if (target.kind === 'field') {
    return lift(scope.compile(target.index, scope), (value) => {
      const index = Math.trunc(toNumber(value));
      return { get: () => runtime.record.get(index), set: (next) => runtime.record.set(index, next) };
    });
  }
  const find = findCell(target.array, scope);
  return lift(compileKey(target.index, scope), (key) => {
    const array = arrayOf(find());
    return {
      get() {
        const value = array.get(key);
        // Reading an element creates it.
        if (value === undefined) array.set(key, unset);
        return value ?? unset;
      },
      set: (value) => void array.set(key, value),
    };
  });
}
