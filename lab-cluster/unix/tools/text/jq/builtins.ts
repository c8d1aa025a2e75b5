// The functions that jq brings with it, by name and number of arguments.
import { dateFunctions } from './dates.ts';
import type { Environment } from './environment.ts';
import type { Builtin, BuiltinCall, Item, Items } from './items.ts';
import { isArray, isObject, isTruthy, JqError, type Json, typeOf } from './json.ts';
import { deletePaths, getPath, updatePath } from './paths.ts';
import { regexFunctions } from './regex-functions.ts';
import type { Filter } from './syntax.ts';
import { valueFunctions } from './value-functions.ts';

const nothing: Filter = { kind: 'identity' };

function argument({ values }: BuiltinCall, index: number): Filter {
  return values[index] ?? nothing;
}

/** The values of an argument for the input. */
function* results(call: BuiltinCall, index: number): Generator<Json, void> {
  for (const { value } of call.evaluate(argument(call, index), { value: call.input.value })) yield value;
}

function keyed(call: BuiltinCall): { readonly value: Json; readonly key: Json }[] {
  const { value } = call.input;
  if (!isArray(value)) throw new JqError(`Cannot iterate over ${typeOf(value)}`);
  return value.map((item) => ({
    value: item,
    key: [...call.evaluate(argument(call, 0), { value: item })].map((result) => result.value),
  }));
}

/** Functions whose arguments are filters, or whose results have paths. */
const filterFunctions: Readonly<Record<string, Builtin>> = {
  *'empty/0'() {},
  *'error/0'({ input }) {
    throw new JqError(input.value);
  },
  *'error/1'(call) {
    for (const value of results(call, 0)) throw new JqError(value);
  },
  *'not/0'({ input }) {
    yield { value: !isTruthy(input.value) };
  },
  *'select/1'(call) {
    for (const value of results(call, 0)) if (isTruthy(value)) yield call.input;
  },
  *'map/1'(call) {
    const values: Json[] = [];
    for (const item of members(call.input.value))
      for (const { value } of call.evaluate(argument(call, 0), { value: item })) values.push(value);
    yield { value: values };
  },
  *'map_values/1'(call) {
    const { value } = call.input;
    const first = (item: Json): Item | undefined => [...call.evaluate(argument(call, 0), { value: item })][0];
    if (isObject(value)) yield { value: new Map([...value].flatMap(([key, item]) => pairs(key, first(item)))) };
    else yield { value: members(value).flatMap((item) => first(item)?.value ?? []) };
  },
  *'path/1'(call) {
    for (const path of call.pathsOf(argument(call, 0), call.input.value)) yield { value: path };
  },
  *'paths/0'(call) {
    for (const path of call.pathsOf({ kind: 'recurse' }, call.input.value)) if (path.length > 0) yield { value: path };
  },
  *'paths/1'(call) {
    for (const path of call.pathsOf({ kind: 'recurse' }, call.input.value)) {
      if (path.length === 0) continue;
      for (const { value } of call.evaluate(argument(call, 0), { value: getPath(call.input.value, path) }))
        if (isTruthy(value)) yield { value: path };
    }
  },
  *'leaf_paths/0'(call) {
    for (const path of call.pathsOf({ kind: 'recurse' }, call.input.value)) {
      const value = getPath(call.input.value, path);
      if (!isArray(value) && !isObject(value)) yield { value: path };
    }
  },
  *'getpath/1'(call) {
    const { input } = call;
    for (const path of results(call, 0)) {
      if (!isArray(path)) throw new JqError('Path must be specified as an array');
      yield {
        value: getPath(input.value, path),
        path: input.path === undefined ? undefined : [...input.path, ...path],
      };
    }
  },
  *'setpath/2'(call) {
    for (const path of results(call, 0)) {
      for (const value of results(call, 1)) yield { value: updatePath(call.input.value, pathIn(path), () => value) };
    }
  },
  *'delpaths/1'(call) {
    for (const paths of results(call, 0)) yield { value: deletePaths(call.input.value, members(paths).map(pathIn)) };
  },
  *'del/1'(call) {
    yield { value: deletePaths(call.input.value, [...call.pathsOf(argument(call, 0), call.input.value)]) };
  },
  *'to_entries/0'({ input }) {
    yield {
      value: entriesOf(input.value).map(
        ([key, value]) =>
          new Map<string, Json>([
            ['key', key],
            ['value', value],
          ]),
      ),
    };
  },
  *'from_entries/0'({ input }) {
    yield { value: fromEntries(input.value) };
  },
  *'with_entries/1'(call) {
    const changed: Json[] = [];
    for (const [key, value] of entriesOf(call.input.value)) {
      for (const item of call.evaluate(argument(call, 0), {
        value: new Map<string, Json>([
          ['key', key],
          ['value', value],
        ]),
      }))
        changed.push(item.value);
    }
    yield { value: fromEntries(changed) };
  },
  *'recurse/0'(call) {
    yield* call.evaluate({ kind: 'recurse' }, call.input);
  },
  *'recurse/1'(call) {
    yield* recurse(call, call.input, undefined);
  },
  *'recurse/2'(call) {
    yield* recurse(call, call.input, argument(call, 1));
  },
  *'env/0'({ env }) {
    yield { value: env.variable('ENV') };
  },
  *'input/0'({ env }) {
    const value = env.world.input.take();
    if (value === undefined) throw new JqError('No more inputs');
    yield { value };
  },
  *'inputs/0'({ env }) {
    for (let value = env.world.input.take(); value !== undefined; value = env.world.input.take()) yield { value };
  },
  *'first/1'(call) {
    for (const item of call.evaluate(argument(call, 0), call.input)) {
      yield item;
      return;
    }
  },
  *'last/1'(call) {
    let last: Item | undefined;
    for (const item of call.evaluate(argument(call, 0), call.input)) last = item;
    if (last !== undefined) yield last;
  },
  *'limit/2'(call) {
    for (const count of results(call, 0)) {
      let left = typeof count === 'number' ? count : 0;
      if (left <= 0) continue;
      for (const item of call.evaluate(argument(call, 1), call.input)) {
        yield item;
        if (--left <= 0) break;
      }
    }
  },
  *'nth/2'(call) {
    for (const count of results(call, 0)) {
      let left = typeof count === 'number' ? count : 0;
      if (left < 0) throw new JqError('Out of bounds negative array index');
      for (const item of call.evaluate(argument(call, 1), call.input)) {
        if (left-- > 0) continue;
        yield item;
        break;
      }
    }
  },
  *'until/2'(call) {
    for (let item = call.input; ;) {
      const [stop] = call.evaluate(argument(call, 0), item);
      if (stop === undefined || isTruthy(stop.value)) {
        yield item;
        return;
      }
      const [next] = call.evaluate(argument(call, 1), item);
      if (next === undefined) return;
      item = next;
    }
  },
  *'while/2'(call) {
    for (let item: Item | undefined = call.input; item !== undefined; [item] = call.evaluate(argument(call, 1), item)) {
      const [goesOn] = call.evaluate(argument(call, 0), item);
      if (goesOn === undefined || !isTruthy(goesOn.value)) return;
      yield item;
    }
  },
  *'repeat/1'(call) {
    for (let item: Item | undefined = call.input; item !== undefined; [item] = call.evaluate(argument(call, 0), item))
      yield item;
  },
  *'range/1'(call) {
    for (const to of results(call, 0)) yield* range(0, to, 1, call.env);
  },
  *'range/2'(call) {
    for (const from of results(call, 0)) for (const to of results(call, 1)) yield* range(from, to, 1, call.env);
  },
  *'range/3'(call) {
    for (const from of results(call, 0))
      for (const to of results(call, 1)) for (const by of results(call, 2)) yield* range(from, to, by, call.env);
  },
  *'isempty/1'(call) {
    yield { value: call.evaluate(argument(call, 0), call.input).next().done === true };
  },
  *'any/1'(call) {
    yield {
      value: members(call.input.value).some((item) =>
        [...call.evaluate(argument(call, 0), { value: item })].some(({ value }) => isTruthy(value)),
      ),
    };
  },
  *'all/1'(call) {
    yield {
      value: members(call.input.value).every((item) =>
        [...call.evaluate(argument(call, 0), { value: item })].every(({ value }) => isTruthy(value)),
      ),
    };
  },
  *'any/2'(call) {
    yield { value: someResult(call, true) };
  },
  *'all/2'(call) {
    yield { value: !someResult(call, false) };
  },
  *'add/1'(call) {
    yield { value: valueFunctions['add']?.([[...results(call, 0)]]) ?? null };
  },
  *'walk/1'(call) {
    const walk = function* inside(value: Json): Items {
      const first = (item: Json): Json => [...inside(item)][0]?.value ?? null;
      const changed = isArray(value)
        ? value.map(first)
        : isObject(value)
          ? new Map([...value].map(([key, item]) => [key, first(item)]))
          : value;
      yield* call.evaluate(argument(call, 0), { value: changed });
    };
    yield* walk(call.input.value);
  },
  *'halt_error/0'({ input }) {
    throw new JqError(input.value);
  },
};

/** `strings`, `arrays` and so on let only values of some types through. */
const selections: Readonly<Record<string, readonly string[]>> = {
  arrays: ['array'],
  booleans: ['boolean'],
  iterables: ['array', 'object'],
  nulls: ['null'],
  numbers: ['number'],
  objects: ['object'],
  scalars: ['null', 'boolean', 'number', 'string'],
  strings: ['string'],
  values: ['boolean', 'number', 'string', 'array', 'object'],
};
for (const [name, types] of Object.entries(selections)) {
  Object.assign(filterFunctions, {
    *[`${name}/0`]({ input }: BuiltinCall): Items {
      if (types.includes(typeOf(input.value))) yield input;
    },
  });
}

/** Functions of the sorted keys that a filter gives for each item. */
for (const name of ['sort_by', 'group_by', 'unique_by', 'min_by', 'max_by'] as const) {
  Object.assign(filterFunctions, {
    *[`${name}/1`](call: BuiltinCall): Items {
      yield { value: valueFunctions[name]?.([keyed(call).map(({ key, value }) => [key, value])]) ?? null };
    },
  });
}

/** Every combination of the arguments' values. The last argument changes slowest. */
function* combinations(call: BuiltinCall, count: number): Generator<readonly Json[], void> {
  if (count === 0) {
    yield [];
    return;
  }
  for (const last of results(call, count - 1))
    for (const others of combinations(call, count - 1)) yield [...others, last];
}

/** The first parameter of a value function is the input. */
function fromValueFunction(calculate: (values: readonly Json[]) => Json): Builtin {
  return function* run(call) {
    for (const values of combinations(call, call.values.length))
      yield { value: calculate([call.input.value, ...values]) };
  };
}

function fromTable(
  table: Readonly<Record<string, (values: readonly Json[]) => Json>>,
): readonly (readonly [string, Builtin])[] {
  return Object.entries(table).flatMap(([name, calculate]) => {
    const builtin = fromValueFunction(calculate);
    return name.includes('/')
      ? [[name, builtin] as const]
      : [[`${name}/0`, builtin] as const, [`${name}/1`, builtin] as const];
  });
}

const isByKey = (name: string): boolean => name.endsWith('_by/0') || name.endsWith('_by/1');

export const builtins: ReadonlyMap<string, Builtin> = new Map([
  ...fromTable(valueFunctions).filter(([name]) => !isByKey(name)),
  ...Object.entries(regexFunctions),
  ...Object.entries(dateFunctions),
  ...Object.entries(filterFunctions),
]);

function members(value: Json): readonly Json[] {
  if (isArray(value)) return value;
  if (isObject(value)) return [...value.values()];
  throw new JqError(`Cannot iterate over ${typeOf(value)}`);
}

function pairs(key: string, item: Item | undefined): readonly (readonly [string, Json])[] {
  return item === undefined ? [] : [[key, item.value]];
}

function pathIn(path: Json): readonly Json[] {
  if (!isArray(path)) throw new JqError('Path must be specified as an array');
  return path;
}

function entriesOf(value: Json): readonly (readonly [string, Json])[] {
  if (!isObject(value)) throw new JqError(`${typeOf(value)} has no keys`);
  return [...value];
}

function fromEntries(value: Json): Json {
  const object = new Map<string, Json>();
  for (const entry of members(value)) {
    if (!isObject(entry)) throw new JqError(`Cannot index ${typeOf(entry)} with "key"`);
    const key =
      entry.get('key') ?? entry.get('k') ?? entry.get('name') ?? entry.get('Name') ?? entry.get('Key') ?? null;
    if (isArray(key) || isObject(key)) throw new JqError(`Cannot use ${typeOf(key)} as object key`);
    object.set(`${key}`, entry.get('value') ?? entry.get('v') ?? entry.get('Value') ?? null);
  }
  return object;
}

function* recurse(call: BuiltinCall, item: Item, condition: Filter | undefined): Items {
  if (condition !== undefined) {
    const [goesOn] = call.evaluate(condition, { value: item.value });
    if (goesOn === undefined || !isTruthy(goesOn.value)) return;
  }
  yield item;
  for (const next of call.evaluate(argument(call, 0), item)) yield* recurse(call, next, condition);
}

function* range(from: Json, to: Json, by: Json, env: Environment): Items {
  if (typeof from !== 'number' || typeof to !== 'number' || typeof by !== 'number')
    throw new JqError('Range bounds must be numeric');
  for (let value = from; by > 0 ? value < to : by < 0 && value > to; value += by) {
    env.budget.use();
    yield { value };
  }
}

function someResult(call: BuiltinCall, wanted: boolean): boolean {
  for (const item of call.evaluate(argument(call, 0), call.input)) {
    for (const { value } of call.evaluate(argument(call, 1), { value: item.value }))
      if (isTruthy(value) === wanted) return true;
  }
  return false;
}
