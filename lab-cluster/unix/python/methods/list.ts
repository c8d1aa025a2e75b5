// The methods of list and tuple.
import type { Task } from '../../../base/sim/sim.ts';
import { raise, typeName } from '../errors.ts';
import { sortItems } from '../items.ts';
import { itemsOf } from '../iteration.ts';
import { isEqual, truthOf } from '../operators.ts';
import { Tuple, type Value } from '../values.ts';
import { argument, type Call, type Methods, numberArgument } from './methods.ts';

function items(self: Value): Value[] {
  return Array.isArray(self) ? self : raise('AttributeError', `'${typeName(self)}' object has no such attribute`);
}

function positionOf({ run, given }: Call, self: Value, what: string): number {
  const all = self instanceof Tuple ? self.items : items(self);
  const at = all.findIndex((item) => isEqual(run, item, given[0] ?? null));
  return at < 0 ? raise('ValueError', what) : at;
}

export const listMethods: Methods = {
  append({ run, given }, self) {
    run.checkItems(items(self).push(given[0] ?? null));
    run.hold(8);
    return null;
  },
  clear(_, self) {
    items(self).length = 0;
    return null;
  },
  copy: (_, self) => [...items(self)],
  count: ({ run, given }, self) =>
    BigInt(
      (self instanceof Tuple ? self.items : items(self)).filter((item) => isEqual(run, item, given[0] ?? null)).length,
    ),
  *extend({ run, given }, self) {
    const added = yield* itemsOf(run, given[0] ?? null);
    run.hold(added.length * 8);
    run.checkItems(items(self).length + added.length);
    for (const item of added) items(self).push(item);
    return null;
  },
  index: (call, self) => BigInt(positionOf(call, self, 'list.index(x): x not in list')),
  insert(call, self) {
    items(self).splice(numberArgument(call, 0, 'index'), 0, call.given[1] ?? null);
    return null;
  },
  pop(call, self) {
    const list = items(self);
    if (list.length === 0) raise('IndexError', 'pop from empty list');
    const at = numberArgument(call, 0, 'index', -1);
    if (at >= list.length || at < -list.length) raise('IndexError', 'pop index out of range');
    return list.splice(at, 1)[0] ?? null;
  },
  remove(call, self) {
    items(self).splice(positionOf(call, self, 'list.remove(x): x not in list'), 1);
    return null;
  },
  reverse(_, self) {
    items(self).reverse();
    return null;
  },
  *sort(call, self) {
    const list = items(self);
    const sorted = yield* sortBy(call, list);
    replaceItems(list, sorted);
    return null;
  },
};

/** A spread would overflow the stack for a long list. */
export function replaceItems(list: Value[], values: readonly Value[]): void {
  list.length = 0;
  for (const value of values) list.push(value);
}

/** Sorts as the arguments `key` and `reverse` say. */
export function* sortBy(call: Call, values: readonly Value[]): Task<Value[]> {
  const { run } = call;
  const key = argument(call, 9, 'key') ?? null;
  const keys: Value[] = [];
  for (const value of values) keys.push(key === null ? value : yield* run.call(key, [value]));
  yield* run.work(1 + (values.length >> 4));
  return sortItems(run, values, keys, truthOf(run, argument(call, 9, 'reverse') ?? false));
}
