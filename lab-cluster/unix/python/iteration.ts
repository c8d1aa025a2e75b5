// Goes through the items of Python values: lists, dicts, ranges, generators, objects with `__iter__`.
import type { Task } from '../../base/sim/sim.ts';
import { PyError, raise, typeName } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import { checkOperationIsUnreal } from './missing-parts.ts';
import {
  Dict,
  END,
  Instance,
  isTask,
  PyBytes,
  PyIterator,
  PySet,
  Range,
  type Step,
  Tuple,
  type Value,
} from './values.ts';

export function* advance(iterator: PyIterator, sent: Value = null): Task<Step> {
  const step = iterator.advance(sent);
  return isTask(step) ? yield* step : step;
}

/** The function `iter`. */
export function iterate(run: Interpreter, value: Value): PyIterator {
  if (value instanceof PyIterator) return value;
  if (Array.isArray(value))
    return overItems('list_iterator', (index) => (index < value.length ? (value[index] ?? null) : END));
  if (value instanceof Tuple) return over('tuple_iterator', value.items);
  if (typeof value === 'string') return over('str_ascii_iterator', value);
  if (value instanceof Dict) return overDict(value);
  if (value instanceof PySet) return over('set_iterator', [...value.items.values()]);
  if (value instanceof PyBytes)
    return overItems('bytes_iterator', (index) =>
      index < value.data.length ? BigInt(value.data.charCodeAt(index)) : END,
    );
  if (value instanceof Range) {
    const { start, step, length } = value;
    return overItems('range_iterator', (index) => (index < length ? start + BigInt(index) * step : END));
  }
  if (value instanceof Instance) return overObject(run, value);
  return raise('TypeError', `'${typeName(value)}' object is not iterable`);
}

export function over(type: string, values: Iterable<Value>): PyIterator {
  const items = values[Symbol.iterator]();
  return new PyIterator(type, () => {
    const step = items.next();
    return step.done === true ? END : step.value;
  });
}

function overItems(type: string, at: (index: number) => Step): PyIterator {
  let index = 0;
  return new PyIterator(type, () => at(index++));
}

function overDict(dict: Dict): PyIterator {
  const size = dict.entries.size;
  const keys = over('dict_keyiterator', dict.keys);
  return new PyIterator('dict_keyiterator', (sent) => {
    if (dict.entries.size !== size) raise('RuntimeError', 'dictionary changed size during iteration');
    return keys.advance(sent);
  });
}

function overObject(run: Interpreter, value: Instance): PyIterator {
  const start = value.type.find('__iter__');
  const next = value.type.find('__next__');
  if (next !== undefined) {
    return new PyIterator(value.type.name, function* () {
      try {
        return yield* run.call(next, [value]);
      } catch (error) {
        if (error instanceof PyError && error.value.type.name === 'StopIteration') return END;
        throw error;
      }
    });
  }
  if (start !== undefined) return iterate(run, run.callNow(start, [value]));
  checkOperationIsUnreal('iteration', value);
  return raise('TypeError', `'${typeName(value)}' object is not iterable`);
}

/** All items of a value. */
export function* itemsOf(run: Interpreter, value: Value): Task<Value[]> {
  if (Array.isArray(value)) return [...value];
  if (value instanceof Tuple) return [...value.items];
  if (value instanceof Range) run.checkItems(value.length);
  const iterator = iterate(run, value);
  const items: Value[] = [];
  for (;;) {
    const step = yield* advance(iterator);
    if (step === END) return items;
    run.checkItems(items.push(step));
    run.hold(32);
    if (items.length % 64 === 0) yield* run.work(8);
  }
}
