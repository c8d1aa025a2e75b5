// The methods of dict.
import { raise } from '../errors.ts';
import { itemsOf } from '../iteration.ts';
import { Dict, Tuple, type Value } from '../values.ts';
import { type Methods, numberArgument } from './methods.ts';

function dict(self: Value): Dict {
  return self instanceof Dict ? self : raise('TypeError', 'descriptor requires a dict');
}

/** Simplified: keys, values and items are lists, which do not follow later changes. */
export const dictMethods: Methods = {
  clear(_, self) {
    dict(self).entries.clear();
    return null;
  },
  copy: (_, self) => new Dict([...dict(self).entries.values()].map(({ key, value }) => [key, value])),
  *fromkeys({ run, given }, self) {
    const keys = yield* itemsOf(run, self);
    return new Dict(keys.map((key) => [key, given[0] ?? null]));
  },
  get({ given: [key = null, standard = null] }, self) {
    const value = dict(self).get(key);
    return value === undefined ? standard : value;
  },
  items: (_, self) => [...dict(self).entries.values()].map(({ key, value }) => new Tuple([key, value])),
  keys: (_, self) => dict(self).keys,
  pop({ given: [key = null, standard] }, self) {
    const value = dict(self).get(key);
    if (value === undefined) return standard === undefined ? raise('KeyError', key) : standard;
    dict(self).delete(key);
    return value;
  },
  popitem(_, self) {
    const last = [...dict(self).entries.values()].at(-1);
    if (last === undefined) return raise('KeyError', 'popitem(): dictionary is empty');
    dict(self).delete(last.key);
    return new Tuple([last.key, last.value]);
  },
  setdefault({ run, given: [key = null, standard = null] }, self) {
    const value = dict(self).get(key);
    if (value !== undefined) return value;
    run.hold(100);
    dict(self).set(key, standard);
    return standard;
  },
  *update({ run, given: [other = null], named }, self) {
    const target = dict(self);
    if (other instanceof Dict) for (const { key, value } of other.entries.values()) target.set(key, value);
    else if (other !== null) {
      for (const pair of yield* itemsOf(run, other)) {
        const [key = null, value = null] = yield* itemsOf(run, pair);
        target.set(key, value);
      }
    }
    for (const [key, value] of named) target.set(key, value);
    run.hold(100);
    return null;
  },
  values: (_, self) => [...dict(self).entries.values()].map(({ value }) => value),
};

/** Those of dict, without the ones that a Counter has in another form. */
export const counterMethods: Methods = {
  ...Object.fromEntries(Object.entries(dictMethods).filter(([name]) => !['copy', 'fromkeys', 'update'].includes(name))),
  copy: (_, self) =>
    Object.assign(new Dict([...dict(self).entries.values()].map(({ key, value }) => [key, value])), {
      isCounter: true,
    }),
  most_common(call, self) {
    const count = Math.max(0, numberArgument(call, 0, 'n', Number.POSITIVE_INFINITY));
    return dict(self)
      .mostCommon.slice(0, count)
      .map(({ key, value }) => new Tuple([key, value]));
  },
};
