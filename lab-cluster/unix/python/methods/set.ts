// The methods of set and frozenset.
import type { Task } from '../../../base/sim/sim.ts';
import { raise } from '../errors.ts';
import { itemsOf } from '../iteration.ts';
import { ofSets } from '../operators.ts';
import { keyOf, PySet, type Value } from '../values.ts';
import type { Call, Methods } from './methods.ts';

function set(self: Value): PySet {
  return self instanceof PySet ? self : raise('TypeError', 'descriptor requires a set');
}

function* combine({ run, given }: Call, self: Value, operator: string): Task<PySet> {
  let made = set(self);
  for (const other of given) made = ofSets(operator, made, new PySet(yield* itemsOf(run, other))) ?? made;
  return made;
}

export const setMethods: Methods = {
  add({ run, given: [item = null] }, self) {
    set(self).items.set(keyOf(item), item);
    run.hold(60);
    return null;
  },
  clear(_, self) {
    set(self).items.clear();
    return null;
  },
  copy: (_, self) => new PySet(set(self).items.values()),
  difference: (call, self) => combine(call, self, '-'),
  discard({ given: [item = null] }, self) {
    set(self).items.delete(keyOf(item));
    return null;
  },
  intersection: (call, self) => combine(call, self, '&'),
  *issubset(call, self) {
    return (yield* combine(call, self, '-')).items.size === 0;
  },
  *issuperset(call, self) {
    const other = new PySet(yield* itemsOf(call.run, call.given[0] ?? null));
    return ofSets('-', other, set(self))?.items.size === 0;
  },
  pop(_, self) {
    const [first] = set(self).items;
    if (first === undefined) return raise('KeyError', 'pop from an empty set');
    set(self).items.delete(first[0]);
    return first[1];
  },
  remove({ given: [item = null] }, self) {
    return set(self).items.delete(keyOf(item)) ? null : raise('KeyError', item);
  },
  symmetric_difference: (call, self) => combine(call, self, '^'),
  union: (call, self) => combine(call, self, '|'),
  *update({ run, given }, self) {
    for (const other of given) for (const item of yield* itemsOf(run, other)) set(self).items.set(keyOf(item), item);
    return null;
  },
};
