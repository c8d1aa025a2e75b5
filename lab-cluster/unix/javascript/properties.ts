// Reads and changes the properties of JavaScript values.
import { missingProperty } from './missing-parts.ts';
import type { Realm } from './realm.ts';
import {
  JsArray,
  JsBuffer,
  JsCollection,
  JsFunction,
  JsObject,
  NotSimulated,
  type Value,
  type Variable,
} from './values.ts';

export function keyOf(value: Value): string {
  return value instanceof JsObject ? '[object Object]' : String(value);
}

export function getProperty(realm: Realm, object: Value, key: string): Value {
  if (object === undefined || object === null)
    throw realm.error('TypeError', `Cannot read properties of ${object} (reading '${key}')`);
  if (typeof object === 'string') {
    if (key === 'length') return object.length;
    if (/^\d+$/.test(key)) return object[Number(key)];
    return find(realm, realm.prototypes.String, key, object);
  }
  if (!(object instanceof JsObject)) return find(realm, prototypeOfSimple(realm, object), key, object);
  if (object instanceof JsArray) {
    if (key === 'length') return object.items.length;
    if (/^\d+$/.test(key)) return object.items[Number(key)];
  }
  if (object instanceof JsBuffer && key === 'length') return object.bytes.length;
  if (object instanceof JsCollection && key === 'size') return object.entries.size;
  if (object instanceof JsFunction && key === 'name' && !object.properties.has(key)) return object.name;
  return find(realm, object, key, object);
}

/** Reads a property that the program itself names, and ends the program if only the real Node has it. */
export function getNamedProperty(realm: Realm, object: Value, key: string): Value {
  const value = getProperty(realm, object, key);
  const part = value === undefined ? missingPartOf(realm, object, key) : undefined;
  if (part !== undefined) throw new NotSimulated(part);
  return value;
}

/** The constant of `const { key } = object` or of an import. Programs often import more than they use. */
export function constantFor(realm: Realm, object: Value, key: string): Variable {
  const value = getProperty(realm, object, key);
  const missingPart = value === undefined ? missingPartOf(realm, object, key) : undefined;
  return { value, isConstant: true, isReady: true, ...(missingPart !== undefined && { missingPart }) };
}

function missingPartOf(realm: Realm, object: Value, key: string): string | undefined {
  return missingProperty(object instanceof JsObject ? object : prototypeOfSimple(realm, object), key);
}

function prototypeOfSimple({ prototypes }: Realm, value: Value): JsObject {
  if (typeof value === 'string') return prototypes.String;
  if (typeof value === 'number') return prototypes.Number;
  return typeof value === 'bigint' ? prototypes.BigInt : prototypes.Boolean;
}

function find(realm: Realm, from: JsObject | undefined, key: string, self: Value): Value {
  for (let object = from; object !== undefined; object = object.prototype) {
    const value = object.properties.get(key);
    if (value !== undefined || object.properties.has(key)) return value;
    const accessor = object.accessors?.get(key);
    if (accessor !== undefined) return accessor.get === undefined ? undefined : realm.callNow(accessor.get, self, []);
  }
  return undefined;
}

export function setProperty(realm: Realm, object: Value, key: string, value: Value): void {
  if (object === undefined || object === null)
    throw realm.error('TypeError', `Cannot set properties of ${object} (setting '${key}')`);
  if (!(object instanceof JsObject) || object.isFrozen) return;
  for (let from: JsObject | undefined = object; from !== undefined; from = from.prototype) {
    const accessor = from.accessors?.get(key);
    if (accessor === undefined) continue;
    if (accessor.set !== undefined) realm.callNow(accessor.set, object, [value]);
    return;
  }
  if (object instanceof JsArray && /^\d+$/.test(key)) {
    realm.checkItems(Number(key));
    object.items[Number(key)] = value;
  } else if (object instanceof JsArray && key === 'length') {
    realm.checkItems(Number(value));
    object.items.length = Number(value);
  } else object.properties.set(key, value);
}

/** The names that `for … in` and `Object.keys` give. */
export function keysOf(realm: Realm, object: Value): string[] {
  if (typeof object === 'string') realm.checkItems(object.length);
  if (typeof object === 'string') return Array.from(object, (_, index) => String(index));
  if (!(object instanceof JsObject)) return [];
  const own = [...object.properties.keys(), ...(object.accessors?.keys() ?? [])].filter(
    (key) => !(object instanceof JsFunction && key === 'prototype'),
  );
  // Whole numbers come first, in their order.
  const numbers = own.filter((key) => /^(?:0|[1-9]\d*)$/.test(key)).sort((a, b) => Number(a) - Number(b));
  const sorted = numbers.length === 0 ? own : [...numbers, ...own.filter((key) => !numbers.includes(key))];
  return object instanceof JsArray ? [...object.items.keys()].map(String).concat(sorted) : sorted;
}
