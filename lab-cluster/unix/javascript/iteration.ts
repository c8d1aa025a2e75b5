// The items of JavaScript values, for spreads and `for … of`. Simplified: objects with their own iterators are not
// supported.
import type { Task } from '../../base/sim/sim.ts';
import type { Realm } from './realm.ts';
import { JsArray, JsBuffer, JsCollection, type Value } from './values.ts';

export function* itemsOf(realm: Realm, value: Value): Task<Value[]> {
  if (value instanceof JsArray) return [...value.items];
  if (typeof value === 'string') realm.checkItems(value.length);
  if (value instanceof JsBuffer) realm.checkItems(value.bytes.length);
  if (typeof value === 'string') return Array.from(value);
  if (value instanceof JsBuffer) return Array.from(value.bytes, (byte) => byte.charCodeAt(0));
  if (value instanceof JsCollection) {
    return value.kind === 'Set'
      ? [...value.entries.keys()]
      : [...value.entries].map(([key, item]) => realm.array([key, item]));
  }
  throw realm.error('TypeError', `${value === undefined || value === null ? String(value) : 'object'} is not iterable`);
}
