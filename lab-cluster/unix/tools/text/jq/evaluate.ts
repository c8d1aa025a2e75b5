// Evaluates jq filters. A filter is a generator: each value that it yields goes on to the next filter.
import { calculate } from './arithmetic.ts';
import { builtins } from './builtins.ts';
import type { Environment } from './environment.ts';
import { formatValue } from './formats.ts';
import type { Item, Items } from './items.ts';
import { compareJson, isArray, isObject, isTruthy, JqError, type Json, typeOf } from './json.ts';
import { deletePaths, getKey, getPath, updatePath } from './paths.ts';
import type { Assignment, Filter, Operator, Pattern } from './syntax.ts';

/** `break $name`: ends the `label` of this environment. */
class Break extends Error {
  readonly label: object;

  constructor(label: object) {
    super('break');
    this.label = label;
  }
}

export function* evaluate(filter: Filter, input: Item, env: Environment): Items {
  env.budget.use();
  switch (filter.kind) {
    case 'identity':
      yield input;
      return;
    case 'literal':
      yield { value: filter.value };
      return;
    case 'variable':
      yield { value: env.variable(filter.name) };
      return;
    case 'format':
      yield { value: formatValue(filter.name, input.value) };
      return;
    case 'recurse':
      yield* descend(input, env);
      return;
    case 'index':
      for (const { value: key } of evaluate(filter.index, plain(input), env)) {
        for (const of of evaluate(filter.of, input, env)) yield step(of, key);
      }
      return;
    case 'iterate':
      for (const of of evaluate(filter.of, input, env)) yield* children(of);
      return;
    case 'negate':
      for (const { value } of evaluate(filter.of, input, env)) {
        if (typeof value !== 'number') throw new JqError(`${typeOf(value)} cannot be negated`);
        yield { value: -value };
      }
      return;
    case 'binary':
      yield* evaluateBinary(filter, input, env);
      return;
    case 'if':
      for (const { value } of evaluate(filter.test, plain(input), env))
        yield* evaluate(isTruthy(value) ? filter.yes : filter.no, input, env);
      return;
    case 'call':
      yield* call(filter, input, env);
      return;
    case 'define':
      yield* evaluate(filter.body, input, env.withFunction(filter.definition));
      return;
    case 'bind':
      for (const { value } of evaluate(filter.source, plain(input), env)) {
        for (const inner of bindPattern(filter.pattern, value, env)) yield* evaluate(filter.body, input, inner);
      }
      return;
    default:
      yield* evaluateSpecial(filter, input, env);
  }
}

type Special = Extract<
  Filter,
  { kind: 'slice' | 'array' | 'object' | 'text' | 'try' | 'reduce' | 'foreach' | 'label' | 'break' }
>;

function* evaluateSpecial(filter: Special, input: Item, env: Environment): Items {
  switch (filter.kind) {
    case 'slice':
      for (const { value: end } of optional(filter.to, input, env)) {
        for (const { value: start } of optional(filter.from, input, env)) {
          for (const of of evaluate(filter.of, input, env))
            yield step(
              of,
              new Map([
                ['start', start],
                ['end', end],
              ]),
            );
        }
      }
      return;
    case 'array':
      yield { value: filter.items === undefined ? [] : collect(filter.items, input, env) };
      return;
    case 'object':
      for (const entries of eachObject(filter.entries, input, env)) yield { value: new Map(entries) };
      return;
    case 'text':
      for (const value of eachText(filter.parts, filter.format, input, env)) yield { value };
      return;
    case 'try':
      yield* evaluateTry(filter, input, env);
      return;
    case 'reduce':
    case 'foreach':
      yield* fold(filter, input, env);
      return;
    case 'label': {
      const inner = env.withLabel(filter.name);
      try {
        yield* evaluate(filter.body, input, inner);
      } catch (error) {
        if (!(error instanceof Break) || error.label !== inner) throw error;
      }
      return;
    }
    case 'break':
      throw new Break(env.label(filter.name));
  }
}

/** All values of a filter. */
function collect(filter: Filter, input: Item, env: Environment): readonly Json[] {
  const values: Json[] = [];
  for (const { value } of evaluate(filter, plain(input), env)) values.push(value);
  return values;
}

/** The paths of everything that a filter finds in a value. */
function* pathsOf(filter: Filter, value: Json, env: Environment): Generator<readonly Json[], void> {
  for (const found of evaluate(filter, { value, path: [] }, env)) {
    if (found.path === undefined)
      throw new JqError(`Invalid path expression with result ${formatValue('json', found.value)}`);
    yield found.path;
  }
}

function plain({ value, path }: Item): Item {
  return path === undefined ? { value } : { value, path: undefined };
}

function step({ value, path }: Item, key: Json): Item {
  return { value: getKey(value, key), path: path === undefined ? undefined : [...path, key] };
}

function* children(of: Item): Items {
  const { value, path } = of;
  if (!isArray(value) && !isObject(value))
    throw new JqError(
      `Cannot iterate over ${typeOf(value)}${value === null ? '' : ` (${formatValue('json', value)})`}`,
    );
  for (const [key, inner] of value.entries())
    yield { value: inner, path: path === undefined ? undefined : [...path, key] };
}

function* descend(item: Item, env: Environment): Items {
  env.budget.use();
  yield item;
  if (isArray(item.value) || isObject(item.value)) for (const child of children(item)) yield* descend(child, env);
}

function* optional(filter: Filter | undefined, input: Item, env: Environment): Items {
  if (filter === undefined) yield { value: null };
  else yield* evaluate(filter, plain(input), env);
}

function* evaluateBinary(
  { operator, left, right }: Extract<Filter, { kind: 'binary' }>,
  input: Item,
  env: Environment,
): Items {
  switch (operator) {
    case '|':
      for (const item of evaluate(left, input, env)) yield* evaluate(right, item, env);
      return;
    case ',':
      yield* evaluate(left, input, env);
      yield* evaluate(right, input, env);
      return;
    case '//':
      yield* alternative(left, right, input, env);
      return;
    case 'and':
    case 'or':
      for (const { value } of evaluate(left, plain(input), env)) {
        if (isTruthy(value) === (operator === 'or')) yield { value: operator === 'or' };
        else for (const { value: other } of evaluate(right, plain(input), env)) yield { value: isTruthy(other) };
      }
      return;
    default:
      if (isAssignment(operator)) {
        yield* assign(operator, { left, right }, input.value, env);
        return;
      }
      for (const { value: b } of evaluate(right, plain(input), env)) {
        for (const { value: a } of evaluate(left, plain(input), env))
          yield { value: isComparison(operator) ? holds(operator, compareJson(a, b)) : calculate(operator, a, b) };
      }
  }
}

function isAssignment(operator: Operator): operator is Assignment {
  return /^(?:=|\|=|\+=|-=|\*=|\/=|%=|\/\/=)$/.test(operator);
}

function isComparison(operator: Exclude<Operator, Assignment>): operator is '==' | '!=' | '<' | '<=' | '>' | '>=' {
  return /^[=!<>]/.test(operator);
}

function holds(operator: '==' | '!=' | '<' | '<=' | '>' | '>=', order: number): boolean {
  if (operator === '==') return order === 0;
  if (operator === '!=') return order !== 0;
  if (operator.endsWith('=') && order === 0) return true;
  return operator.startsWith('<') ? order < 0 : order > 0;
}

/** The values on the left that are neither null nor false, or else those on the right. */
function* alternative(left: Filter, right: Filter, input: Item, env: Environment): Items {
  let hasValue = false;
  try {
    for (const item of evaluate(left, input, env)) {
      if (!isTruthy(item.value)) continue;
      hasValue = true;
      yield item;
    }
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
  }
  if (!hasValue) yield* evaluate(right, input, env);
}

function* assign(
  operator: Assignment,
  { left, right }: { readonly left: Filter; readonly right: Filter },
  value: Json,
  env: Environment,
): Items {
  if (operator === '|=') {
    let changed = value;
    const deleted: (readonly Json[])[] = [];
    for (const path of pathsOf(left, value, env)) {
      const [first] = evaluate(right, { value: getPath(changed, path) }, env);
      if (first === undefined) deleted.push(path);
      else changed = updatePath(changed, path, () => first.value);
    }
    yield { value: deletePaths(changed, deleted) };
    return;
  }
  for (const { value: operand } of evaluate(right, { value }, env)) {
    let changed = value;
    for (const path of pathsOf(left, value, env)) {
      changed = updatePath(changed, path, (before) => {
        if (operator === '=') return operand;
        if (operator === '//=') return isTruthy(before) ? before : operand;
        const arithmetic =
          operator === '+=' ? '+' : operator === '-=' ? '-' : operator === '*=' ? '*' : operator === '/=' ? '/' : '%';
        return calculate(arithmetic, before, operand);
      });
    }
    yield { value: changed };
  }
}

function* evaluateTry({ body, handler }: Extract<Filter, { kind: 'try' }>, input: Item, env: Environment): Items {
  try {
    yield* evaluate(body, input, env);
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    if (handler !== undefined) yield* evaluate(handler, { value: error.value }, env);
  }
}

function* fold(filter: Extract<Filter, { kind: 'reduce' | 'foreach' }>, input: Item, env: Environment): Items {
  for (const start of evaluate(filter.start, input, env)) {
    let state: Item | undefined = start;
    for (const { value } of evaluate(filter.source, plain(input), env)) {
      for (const inner of bindPattern(filter.pattern, value, env)) {
        const before: Item = state ?? { value: null };
        if (filter.kind === 'reduce') state = undefined;
        for (const next of evaluate(filter.update, before, inner)) {
          state = next;
          if (filter.kind === 'foreach') yield* evaluate(filter.extract, next, inner);
        }
      }
    }
    if (filter.kind === 'reduce') yield state ?? { value: null };
  }
}

function* bindPattern(pattern: Pattern, value: Json, env: Environment): Generator<Environment, void> {
  if (pattern.kind === 'variable') {
    yield env.withVariable(pattern.name, value);
    return;
  }
  if (pattern.kind === 'array') {
    if (value !== null && !isArray(value)) throw new JqError(`Cannot index ${typeOf(value)} with number`);
    let inner: readonly Environment[] = [env];
    for (const [index, item] of pattern.items.entries())
      inner = inner.flatMap((one) => [...bindPattern(item, value?.[index] ?? null, one)]);
    yield* inner;
    return;
  }
  let inner: readonly Environment[] = [env];
  for (const { key, variable, value: part } of pattern.entries) {
    inner = inner.flatMap((one) =>
      [...evaluate(key, { value }, one)].flatMap(({ value: name }) => {
        const found = getKey(value, name);
        const bound = variable === undefined ? one : one.withVariable(variable, found);
        return part === undefined ? [bound] : [...bindPattern(part, found, bound)];
      }),
    );
  }
  yield* inner;
}

type Entry = readonly [string, Json];

function* eachObject(
  entries: Extract<Filter, { kind: 'object' }>['entries'],
  input: Item,
  env: Environment,
): Generator<readonly Entry[], void> {
  const [first, ...rest] = entries;
  if (first === undefined) {
    yield [];
    return;
  }
  for (const { value: key } of evaluate(first.key, plain(input), env)) {
    if (typeof key !== 'string') throw new JqError(`Object keys must be strings`);
    for (const { value } of evaluate(first.value, plain(input), env)) {
      for (const others of eachObject(rest, input, env)) yield [[key, value], ...others];
    }
  }
}

function* eachText(
  parts: readonly (string | Filter)[],
  format: string,
  input: Item,
  env: Environment,
): Generator<string, void> {
  const [first, ...rest] = parts;
  if (first === undefined) yield '';
  else if (typeof first === 'string') for (const end of eachText(rest, format, input, env)) yield first + end;
  else {
    for (const end of eachText(rest, format, input, env)) {
      for (const { value } of evaluate(first, plain(input), env)) yield formatValue(format, value) + end;
    }
  }
}

function* call({ name, values }: Extract<Filter, { kind: 'call' }>, input: Item, env: Environment): Items {
  const found = env.function(name, values.length);
  if (found?.kind === 'filter') {
    yield* evaluate(found.filter, input, found.env);
    return;
  }
  if (found !== undefined) {
    env.budget.enter();
    yield* withParameters(found.definition.parameters, values, { input, env, inner: found.env }, (inner) =>
      evaluate(found.definition.body, input, inner),
    );
    env.budget.leave();
    return;
  }
  const builtin = builtins.get(`${name}/${values.length}`);
  if (builtin === undefined) throw env.undefinedFunction(name, values.length);
  yield* builtin({
    input,
    values,
    env,
    evaluate: (filter, item) => evaluate(filter, item, env),
    pathsOf: (filter, value) => pathsOf(filter, value, env),
  });
}

interface CallSite {
  readonly input: Item;
  readonly env: Environment;
  /** The environment of the function. */
  readonly inner: Environment;
}

/** Runs the body once for each combination of values for the parameters with `$`. */
function* withParameters(
  names: readonly string[],
  values: readonly Filter[],
  site: CallSite,
  run: (inner: Environment) => Items,
): Items {
  const [name, ...others] = names;
  const [filter, ...rest] = values;
  if (name === undefined || filter === undefined) {
    yield* run(site.inner);
    return;
  }
  if (!name.startsWith('$')) {
    yield* withParameters(others, rest, { ...site, inner: site.inner.withFilter(name, filter, site.env) }, run);
    return;
  }
  for (const { value } of evaluate(filter, plain(site.input), site.env)) {
    const inner = site.inner
      .withVariable(name.slice(1), value)
      .withFilter(name.slice(1), { kind: 'literal', value }, site.env);
    yield* withParameters(others, rest, { ...site, inner }, run);
  }
}
