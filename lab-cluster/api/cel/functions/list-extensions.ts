// Functions that cut, flatten and sort lists. Models cel-go's ext/lists.go.
import { LIST_COST, PER_CALL_LIMIT } from '../cost.ts';
import { overload, type Overload } from '../overload.ts';
import { OVER_LIMIT } from '../program.ts';
import { CelError, compareValues, isEqual, isList, typeNameOf, type Value } from '../values.ts';
import { ORDERED } from './lists.ts';

type List = readonly Value[];

export const LIST_EXTENSIONS: readonly Overload[] = [
  costly('(list<T>).slice(int, int): list<T>', slice, (list, start, end) => Math.min(list.length, Number(end - start))),
  costly(
    '(list<list<T>>).flatten(): list<T>',
    (list: List) => flatten(list, 1n),
    (list) => list.length,
  ),
  costly(
    '(list<dyn>).flatten(int): list<dyn>',
    (list: List, depth: bigint) => (depth < 0n ? new CelError('level must be non-negative') : flatten(list, depth)),
    (list, depth) => list.length * Number(depth),
  ),
  costly(
    'lists.range(int): list<int>',
    (count: bigint) => Array.from({ length: Number(count) }, (_, index) => BigInt(index)),
    Number,
  ),
  costly(
    '(list<T>).reverse(): list<T>',
    (list: List) => list.toReversed(),
    (list) => list.length,
  ),
  costly('(list<T>).distinct(): list<T>', distinct, comparisons),
  ...ORDERED.flatMap((type) => [
    costly(`(list<${type}>).sort(): list<${type}>`, (list: List) => sortedBy(list, list), comparisons),
    costly(`(list<T>).@sortByAssociatedKeys(list<${type}>): list<T>`, sortedBy, (_, keys) => comparisons(keys)),
  ]),
];

/** Checks the cost before the call, because a short expression can ask for billions of steps. */
function costly<Args extends List>(
  signature: string,
  run: (...args: Args) => Value,
  steps: (...args: NoInfer<Args>) => number,
): Overload {
  const cost = (args: List): number => Math.floor(Math.max(steps(...(args as Args)), 0)) + 1 + LIST_COST;
  return overload(signature, (...args: Args) => (cost(args) > PER_CALL_LIMIT ? OVER_LIMIT : run(...args)), cost);
}

function comparisons(list: List): number {
  return list.length ** 2 * (typeof list[0] === 'string' || list[0] instanceof Uint8Array ? 2.1 : 2);
}

function slice(list: List, start: bigint, end: bigint): Value {
  const failed = (why: string): Value => new CelError(`cannot slice(${start}, ${end}), ${why}`);
  if (start < 0n || end < 0n) return failed('negative indexes not supported');
  if (start > end) return failed('start index must be less than or equal to end index');
  return end > list.length ? failed(`list is length ${list.length}`) : list.slice(Number(start), Number(end));
}

/** Simplified: cel-go has no bound here. The cost counts only the outer list, whose items can all be one long list. */
function flatten(list: List, depth: bigint): Value {
  const flat: Value[] = [];
  let steps = 0;
  const add = (item: Value, levels: number): boolean => {
    if (++steps > PER_CALL_LIMIT) return false;
    if (levels >= 0 && isList(item)) return item.every((inner) => add(inner, levels - 1));
    flat.push(item);
    return true;
  };
  return add(list, Number(depth)) ? flat : OVER_LIMIT;
}

function distinct(list: List): List {
  return list.filter((item, index) => !list.slice(0, index).some((earlier) => isEqual(item, earlier)));
}

function sortedBy(list: List, keys: List): Value {
  if (new Set(keys.map(typeNameOf)).size > 1) return new CelError('list elements must have the same type');
  const pairs = list.map((item, index) => ({ item, key: keys[index] ?? null }));
  return pairs.sort((left, right) => compareValues(left.key, right.key) ?? 0).map(({ item }) => item);
}
