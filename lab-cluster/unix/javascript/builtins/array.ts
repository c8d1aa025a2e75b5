// The methods of arrays.
import type { Task } from '../../../base/sim/sim.ts';
import { itemsOf } from '../iteration.ts';
import { isTrue, toNumber, toText } from '../operators.ts';
import type { Realm } from '../realm.ts';
import { type Call, JsArray, type Value } from '../values.ts';

type Round = (result: Value, item: Value, index: number) => 'stop' | void;

function listOf(realm: Realm, self: Value): Value[] {
  if (self instanceof JsArray) return self.items;
  throw realm.error('TypeError', 'this is not an array');
}

/** Calls the given function for each item, then `act` with its result. */
function* forEach(realm: Realm, self: Value, [callback]: readonly Value[], act: Round): Task<void> {
  for (const [index, item] of [...listOf(realm, self)].entries()) {
    const result = yield* realm.call(callback, undefined, [item, index, self]);
    if (act(result, item, index) === 'stop') return;
  }
}

/** A method that goes through the items until it has its answer. */
const search =
  (realm: Realm, otherwise: Value, decide: (isMatch: boolean, item: Value, index: number) => Value | undefined): Call =>
  (self, given) =>
    (function* (): Task<Value> {
      let answer = otherwise;
      yield* forEach(realm, self, given, (result, item, index) => {
        const decided = decide(isTrue(result), item, index);
        if (decided === undefined) return undefined;
        answer = decided;
        return 'stop';
      });
      return answer;
    })();

function flatten(realm: Realm, list: readonly Value[], maxDepth: number): Value[] {
  // One long array can be in the list many times.
  let visited = 0;
  const flat = (items: readonly Value[], depth: number): Value[] => {
    visited += items.length;
    realm.checkItems(visited);
    return items.flatMap((item) => (item instanceof JsArray && depth > 0 ? flat(item.items, depth - 1) : [item]));
  };
  return flat(list, maxDepth);
}

function joined(realm: Realm, values: readonly Value[]): Value[] {
  const lists = values.map((value) => (value instanceof JsArray ? value.items : [value]));
  realm.checkItems(lists.reduce((count, { length }) => count + length, 0));
  return lists.flat();
}

function* sort(realm: Realm, self: Value, [callback]: readonly Value[]): Task<Value> {
  const list = listOf(realm, self);
  const compare =
    callback === undefined
      ? (a: Value, b: Value) => (toText(realm, a) < toText(realm, b) ? -1 : toText(realm, a) > toText(realm, b) ? 1 : 0)
      : (a: Value, b: Value) => toNumber(realm, realm.callNow(callback, undefined, [a, b]));
  const sorted = [...list].sort(compare);
  list.splice(0, list.length, ...sorted);
  yield* realm.work();
  return self;
}

export function arrayMethods(realm: Realm): Readonly<Record<string, Call>> {
  return { ...callbackMethods(realm), ...plainMethods(realm) };
}

function plainMethods(realm: Realm): Readonly<Record<string, Call>> {
  const list = (self: Value): Value[] => listOf(realm, self);
  return {
    at: (self, [index]) => list(self).at(Number(index)),
    concat: (self, given) => realm.array([...list(self), ...joined(realm, given)]),
    entries: (self) => realm.array(list(self).map((item, index) => realm.array([index, item]))),
    fill(self, [value, from, to]) {
      list(self).fill(value, from === undefined ? 0 : Number(from), to === undefined ? undefined : Number(to));
      return self;
    },
    flat: (self, [depth]) => realm.array(flatten(realm, list(self), depth === undefined ? 1 : Number(depth))),
    includes: (self, [item]) => list(self).includes(item),
    indexOf: (self, [item]) => list(self).indexOf(item),
    join: (self, [by]) =>
      list(self)
        .map((item) => (item === undefined || item === null ? '' : toText(realm, item)))
        .join(by === undefined ? ',' : toText(realm, by)),
    keys: (self) => realm.array([...list(self).keys()]),
    lastIndexOf: (self, [item]) => list(self).lastIndexOf(item),
    pop: (self) => list(self).pop(),
    push: (self, given) => list(self).push(...given),
    reverse(self) {
      list(self).reverse();
      return self;
    },
    shift: (self) => list(self).shift(),
    slice: (self, [from, to]) =>
      realm.array(list(self).slice(from === undefined ? 0 : Number(from), to === undefined ? undefined : Number(to))),
    splice: (self, [from, count, ...added]) =>
      realm.array(list(self).splice(Number(from), count === undefined ? Infinity : Number(count), ...added)),
    unshift: (self, given) => list(self).unshift(...given),
    values: (self) => realm.array([...list(self)]),
  };
}

/** Those that call a function of the program. */
function callbackMethods(realm: Realm): Readonly<Record<string, Call>> {
  return {
    every: search(realm, true, (isMatch) => (isMatch ? undefined : false)),
    *filter(self, given) {
      const kept: Value[] = [];
      yield* forEach(realm, self, given, (result, item) => void (isTrue(result) && kept.push(item)));
      return realm.array(kept);
    },
    *find(self, given) {
      let answer: Value;
      yield* forEach(realm, self, given, (result, item) => {
        if (!isTrue(result)) return undefined;
        answer = item;
        return 'stop';
      });
      return answer;
    },
    findIndex: search(realm, -1, (isMatch, _, index) => (isMatch ? index : undefined)),
    *flatMap(self, given) {
      const made: Value[] = [];
      yield* forEach(realm, self, given, (result) =>
        realm.checkItems(made.push(...(result instanceof JsArray ? result.items : [result]))),
      );
      return realm.array(made);
    },
    *forEach(self, given) {
      yield* forEach(realm, self, given, () => undefined);
      return undefined;
    },
    *map(self, given) {
      const made: Value[] = [];
      yield* forEach(realm, self, given, (result) => void made.push(result));
      return realm.array(made);
    },
    *reduce(self, [callback, ...start]) {
      const items = [...listOf(realm, self)];
      if (items.length + start.length === 0)
        throw realm.error('TypeError', 'Reduce of empty array with no initial value');
      let value = start.length > 0 ? start[0] : items.shift();
      const offset = start.length > 0 ? 0 : 1;
      for (const [index, item] of items.entries())
        value = yield* realm.call(callback, undefined, [value, item, index + offset, self]);
      return value;
    },
    some: search(realm, false, (isMatch) => (isMatch ? true : undefined)),
    sort: (self, given) => sort(realm, self, given),
  };
}

export function* arrayFrom(realm: Realm, [source, callback]: readonly Value[]): Task<Value> {
  const length =
    source instanceof JsArray || typeof source !== 'object' || source === null
      ? undefined
      : source.properties.get('length');
  realm.checkItems(Number(length ?? 0));
  const items: Value[] =
    length === undefined ? yield* itemsOf(realm, source) : new Array(Math.min(1e7, Number(length))).fill(undefined);
  if (callback === undefined) return realm.array(items);
  const made: Value[] = [];
  for (const [index, item] of items.entries()) made.push(yield* realm.call(callback, undefined, [item, index]));
  return realm.array(made);
}
