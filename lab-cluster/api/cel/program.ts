// Compiles a checked expression to a function that evaluates it and counts the cost. Models cel-go's interpreter.
import type { Checked } from './checker.ts';
import { LIST_COST, MAP_COST, STRUCT_COST } from './cost.ts';
import { elementAt, isKey, isPresent, optionalElement, roundsOf } from './elements.ts';
import { noSuchOperator } from './functions/operators.ts';
import { ACCUMULATOR } from './macros.ts';
import { accepts, type Overload } from './overload.ts';
import { goRegex } from '../../base/text/user-pattern.ts';
import {
  type Call,
  type Expr,
  type Fold,
  type ListLiteral,
  type MapEntry,
  partsOf,
  type Select,
  type StructLiteral,
} from './syntax.ts';
import { STRING, TYPE_NAMES } from './types.ts';
import {
  CelError,
  CelOptional,
  CelStruct,
  CelTypeValue,
  KeyedMap,
  keyName,
  NONE,
  typeNameOf,
  type Value,
} from './values.ts';

/** One evaluation: its variables, and the cost so far. */
interface Run {
  readonly variables: (name: string) => Value | undefined;
  readonly locals: (readonly [string, Value])[];
  readonly limit: number;
  cost: number;
}

type Step = (run: Run) => Value;

export interface Outcome {
  readonly value: Value;
  readonly cost: number;
}

export type Program = (variables: (name: string) => Value | undefined, limit: number) => Outcome;

export const OVER_LIMIT = new CelError('operation cancelled: actual cost limit exceeded', true);
/** With a constant argument, these functions are evaluated at compile time and cost nothing. */
const CONVERSIONS = new Set(['bool', 'bytes', 'double', 'duration', 'int', 'string', 'timestamp', 'uint']);
const NO_OVERLOAD = new CelError('no such overload');

const PATTERN_FUNCTIONS = new Set(['matches', 'find', 'findAll']);

/**
 * `problem` is the first error of a constant part, such as `int('x')`. The program also returns it when it reaches that
 * part.
 */
export function programOf(
  expr: Expr,
  checked: Checked,
): { readonly program: Program; readonly problem: string | undefined } {
  const compiler = new Compiler(checked);
  const step = compiler.compile(expr);
  const program: Program = (variables, limit) => {
    const run: Run = { variables, locals: [], limit, cost: 0 };
    const value = step(run);
    return { value: run.cost > limit ? OVER_LIMIT : value, cost: run.cost };
  };
  return { program, problem: compiler.problem };
}

function charge(run: Run, cost: number): CelError | undefined {
  run.cost += cost;
  return run.cost > run.limit ? OVER_LIMIT : undefined;
}

class Compiler {
  problem: string | undefined;
  readonly #checked: Checked;

  constructor(checked: Checked) {
    this.#checked = checked;
  }

  compile(expr: Expr): Step {
    switch (expr.kind) {
      case 'literal': {
        const { value } = expr;
        return () => value;
      }
      case 'ident':
        return named(expr.name);
      case 'select':
        return this.#select(expr);
      case 'call':
        return this.#call(expr);
      case 'list':
        return this.#list(expr);
      case 'map':
        return this.#entries(expr.entries, isConstant(expr) ? 0 : MAP_COST, () => new KeyedMap());
      case 'struct':
        return this.#struct(expr);
      case 'fold':
        return expr.accumulator === ACCUMULATOR ? this.#fold(expr) : this.#bind(expr);
    }
  }

  #select(expr: Select): Step {
    const full = this.#checked.fullNames.get(expr);
    if (full !== undefined) return named(full);
    const { field, mode } = expr;
    // A selection from an expression that is not a chain of names starts a new chain, which costs 1.
    const extra = isChain(expr.operand) ? 0 : 1;
    const operand = this.compile(expr.operand);
    return (run) => {
      const value = operand(run);
      if (value instanceof CelError) return value;
      if (mode === 'test') return charge(run, extra) ?? isPresent(value, field);
      const element =
        mode === 'optional' || value instanceof CelOptional ? optionalElement(value, field) : elementAt(value, field);
      return charge(run, element === NONE ? extra : extra + 1) ?? element;
    };
  }

  #call(expr: Call): Step {
    const { name, args } = expr;
    switch (name) {
      case '_&&_':
        return this.#logical(args, false);
      case '_||_':
        return this.#logical(args, true);
      case '_?_:_':
        return this.#conditional(args);
      case '@not_strictly_false':
        return this.#notFalse(args[0] as Expr);
      case '_[_]':
      case '_[?_]':
        return this.#index(expr);
      case '_+_':
        return this.#append(expr) ?? this.#function(expr);
      case 'or':
      case 'orValue':
        return this.#alternative(expr);
      case '@in':
        return this.#membership(expr) ?? this.#function(expr);
      default:
        return this.#function(expr);
    }
  }

  #function(expr: Call): Step {
    const isNamespaced = this.#checked.fullNames.has(expr);
    const overloads = this.#checked.calls.get(expr) ?? [];
    const inputs = expr.target === undefined || isNamespaced ? expr.args : [expr.target, ...expr.args];
    const steps = inputs.map((arg) => this.compile(arg));
    const name = this.#checked.fullNames.get(expr) ?? expr.name;
    const [only] = overloads;
    const [constant, pattern] = inputs;
    if (only !== undefined && CONVERSIONS.has(name) && constant?.kind === 'literal') {
      const converted = only.run(constant.value);
      if (converted instanceof CelError) this.problem ??= converted.message;
      return () => converted;
    }
    if (PATTERN_FUNCTIONS.has(name) && pattern?.kind === 'literal' && typeof pattern.value === 'string') {
      const regex = goRegex(pattern.value);
      if (typeof regex === 'string') this.problem ??= regex;
    }
    return (run) => {
      const values: Value[] = [];
      for (const step of steps) {
        const value = step(run);
        if (value instanceof CelError) return value;
        values.push(value);
      }
      // Even a typed argument can be null, if its schema is nullable.
      const overload = overloads.find(({ args }) => args.every((type, index) => accepts(type, values[index] ?? null)));
      if (overload === undefined) return this.#noOverload(name, overloads, values);
      const result = overload.run(...values);
      const overLimit = charge(run, overload.cost?.(values, result) ?? 1);
      return overLimit ?? result;
    };
  }

  /** Operators return their own error, because it is more specific. */
  #noOverload(name: string, overloads: readonly Overload[], values: readonly Value[]): Value {
    const isOperator = /^[_!@-]/.test(name);
    // `flatten` also takes a list whose first item is not a list.
    if (isOperator || (name === 'flatten' && values.length === 1 && Array.isArray(values[0])))
      return overloads[0]?.run(...values) ?? noSuchOperator(name);
    // The standard library has one implementation for all overloads of these functions.
    if (name === 'size') return noSuchOperator(name);
    if (['matches', 'contains', 'startsWith', 'endsWith'].includes(name)) return NO_OVERLOAD;
    return new CelError(`no such overload: ${name}(${values.map(typeNameOf).join(', ')})`);
  }

  #logical(args: readonly Expr[], decisive: boolean): Step {
    const [left, right] = args.map((arg) => this.compile(arg)) as [Step, Step];
    return (run) => {
      const first = left(run);
      if (first === decisive) return decisive;
      if (first instanceof CelError && first.isFatal) return first;
      const second = right(run);
      if (second === decisive) return decisive;
      if (second instanceof CelError && second.isFatal) return second;
      if (first instanceof CelError) return first;
      if (second instanceof CelError) return second;
      return typeof first === 'boolean' && typeof second === 'boolean' ? !decisive : NO_OVERLOAD;
    };
  }

  /** Evaluates the argument only if the optional value is empty. */
  #alternative({ name, target, args }: Call): Step {
    const [first, second] = [this.compile(target as Expr), this.compile(args[0] as Expr)];
    return (run) => {
      const value = first(run);
      if (!(value instanceof CelOptional)) return value;
      if (value.value === undefined) return second(run);
      return name === 'or' ? value : value.value;
    };
  }

  #conditional(args: readonly Expr[]): Step {
    const [condition, yes, no] = args.map((arg) => this.compile(arg)) as [Step, Step, Step];
    // If a branch is a chain of names, its first name costs nothing.
    const [yesDiscount, noDiscount] = [args[1], args[2]].map((arg) => (arg !== undefined && isChain(arg) ? 1 : 0));
    return (run) => {
      const chosen = condition(run);
      if (chosen instanceof CelError) return chosen;
      if (typeof chosen !== 'boolean') return NO_OVERLOAD;
      run.cost -= (chosen ? yesDiscount : noDiscount) ?? 0;
      return chosen ? yes(run) : no(run);
    };
  }

  #notFalse(arg: Expr): Step {
    const step = this.compile(arg);
    return (run) => {
      const value = step(run);
      return charge(run, 1) ?? (value instanceof CelError && value.isFatal ? value : value !== false);
    };
  }

  #index({ name, args }: Call): Step {
    const [operand, index] = args as [Expr, Expr];
    const [container, key] = [this.compile(operand), this.compile(index)];
    const extra = isChain(operand) ? 0 : 1;
    // If the index is a name, its cost covers the access.
    const paid = isChain(index) ? extra : extra + 1;
    const isOptional = name === '_[?_]';
    return (run) => {
      const value = container(run);
      if (value instanceof CelError) return value;
      const at = key(run);
      if (at instanceof CelError) return at;
      const element = isOptional || value instanceof CelOptional ? optionalElement(value, at) : elementAt(value, at);
      return charge(run, element === NONE ? paid - 1 : paid) ?? element;
    };
  }

  /** A loop appends to the list that it builds. No other code uses this list, so it is changed in place. */
  #append({ args }: Call): Step | undefined {
    const [list, addition] = args;
    if (list?.kind !== 'ident' || list.name !== ACCUMULATOR || addition?.kind !== 'list') return undefined;
    const [carried, added] = [this.compile(list), this.#items(addition)];
    return (run) => {
      const target = carried(run);
      if (target instanceof CelError) return target;
      const fresh = added(run);
      if (fresh instanceof CelError) return fresh;
      (target as Value[]).push(...(fresh as readonly Value[]));
      return charge(run, LIST_COST + 1) ?? target;
    };
  }

  /** Upstream converts a list of constants to a set at compile time. So searching it costs nothing. */
  #membership(expr: Call): Step | undefined {
    const [value, list] = expr.args;
    if (list?.kind !== 'list' || value === undefined || list.items.length === 0) return undefined;
    if (!list.items.every((item) => item.value.kind === 'literal' && !item.isOptional)) return undefined;
    const inner = this.#function(expr);
    return (run) => {
      const result = inner(run);
      run.cost -= list.items.length;
      return result;
    };
  }

  #items({ items }: ListLiteral): Step {
    const steps = items.map(({ value, isOptional }) => ({ step: this.compile(value), isOptional }));
    return (run) => {
      const values: Value[] = [];
      for (const { step, isOptional } of steps) {
        const value = step(run);
        if (value instanceof CelError) return value;
        if (!isOptional) values.push(value);
        else if (!(value instanceof CelOptional))
          return new CelError(`cannot initialize optional list element from non-optional value ${keyName(value)}`);
        else if (value.value !== undefined) values.push(value.value);
      }
      return values;
    };
  }

  #list(expr: ListLiteral): Step {
    const items = this.#items(expr);
    if (isConstant(expr)) return items;
    return (run) => {
      const list = items(run);
      return list instanceof CelError ? list : (charge(run, LIST_COST) ?? list);
    };
  }

  #struct({ name, fields }: StructLiteral): Step {
    const entries = fields.map(
      (field): MapEntry => ({ ...field, key: { kind: 'literal', value: field.name, type: STRING, at: field.at } }),
    );
    return this.#entries(entries, STRUCT_COST, () => new CelStruct(name.replace(/^\./, '')));
  }

  #entries(entries: readonly MapEntry[], cost: number, create: () => KeyedMap): Step {
    const steps = entries.map(({ key, value, isOptional }) => ({
      key: this.compile(key),
      value: this.compile(value),
      isOptional,
    }));
    return (run) => {
      const map = create();
      for (const { key, value, isOptional } of steps) {
        const name = key(run);
        if (name instanceof CelError) return name;
        let content = value(run);
        if (content instanceof CelError) return content;
        if (isOptional) {
          if (!(content instanceof CelOptional))
            return new CelError(
              `cannot initialize optional entry '${keyName(name)}' from non-optional value ${keyName(content)}`,
            );
          if (content.value === undefined) continue;
          content = content.value;
        }
        if (!isKey(name)) return new CelError(`unsupported key type: ${typeNameOf(name)}`);
        map.set(name, content);
      }
      return charge(run, cost) ?? map;
    };
  }

  #fold(expr: Fold): Step {
    const [range, start, condition, step, result] = [
      expr.range,
      expr.start,
      expr.condition,
      expr.step,
      expr.result,
    ].map((part) => this.compile(part)) as [Step, Step, Step, Step, Step];
    const { variables, accumulator } = expr;
    return (run) => {
      const elements = range(run);
      if (elements instanceof CelError) return elements;
      const rounds = roundsOf(elements, variables.length === 2);
      if (rounds === undefined) return new CelError(`got '${goTypeName(elements)}', expected iterable type`);
      let carried = start(run);
      const depth = run.locals.length;
      for (const round of rounds) {
        run.locals.length = depth;
        run.locals.push([accumulator, carried]);
        for (const [index, name] of variables.entries()) run.locals.push([name, round[index] ?? null]);
        const goesOn = condition(run);
        if (goesOn === false) break;
        if (goesOn instanceof CelError && goesOn.isFatal) carried = goesOn;
        else carried = step(run);
        if (carried instanceof CelError && carried.isFatal) break;
      }
      run.locals.length = depth;
      run.locals.push([accumulator, carried]);
      const value = carried instanceof CelError ? carried : result(run);
      run.locals.length = depth;
      return value;
    };
  }

  /** Evaluates an expression with a value bound to a name. */
  #bind(expr: Fold): Step {
    const [start, result] = [this.compile(expr.start), this.compile(expr.result)];
    const { accumulator } = expr;
    return (run) => {
      const bound = start(run);
      if (bound instanceof CelError) return bound;
      run.locals.push([accumulator, bound]);
      const value = result(run);
      run.locals.pop();
      return value;
    };
  }
}

function goTypeName(value: Value): string {
  const name = typeNameOf(value).replace(/^.*\.|_type$/, '');
  return `types.${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}

function named(name: string): Step {
  const plain = name.replace(/^\./, '');
  const isGlobal = plain !== name;
  const type = Object.hasOwn(TYPE_NAMES, plain) ? new CelTypeValue(plain) : undefined;
  return (run) => {
    const overLimit = charge(run, type === undefined ? 1 : 0);
    if (overLimit !== undefined) return overLimit;
    if (!isGlobal) {
      for (let index = run.locals.length - 1; index >= 0; index--) {
        const local = run.locals[index];
        if (local?.[0] === name) return local[1];
      }
    }
    const value = run.variables(plain);
    const found = value === undefined ? type : value;
    return found === undefined ? new CelError(`no such attribute(s): ${plain}`) : found;
  };
}

/** Upstream builds such lists and maps at compile time, so they cost nothing. */
function isConstant(expr: Expr): boolean {
  return expr.kind === 'literal' || ((expr.kind === 'list' || expr.kind === 'map') && partsOf(expr).every(isConstant));
}

/** True for names, and for selections and index operations that start with a name. */
function isChain(expr: Expr): boolean {
  if (expr.kind === 'ident') return true;
  if (expr.kind === 'select') return expr.mode !== 'test' && isChain(expr.operand);
  return expr.kind === 'call' && (expr.name === '_[_]' || expr.name === '_[?_]') && isChain(expr.args[0] as Expr);
}
