// JSON.parse and JSON.stringify.
import { getProperty, keysOf } from '../properties.ts';
import type { Realm } from '../realm.ts';
import { JsArray, JsBuffer, JsDate, JsFunction, JsObject, type Value } from '../values.ts';

function fromJson(realm: Realm, value: unknown): Value {
  if (Array.isArray(value)) return realm.array(value.map((item) => fromJson(realm, item)));
  if (typeof value !== 'object' || value === null) return value as Value;
  return realm.object(Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fromJson(realm, item)])));
}

export function parseJson(realm: Realm, text: string): Value {
  try {
    return fromJson(realm, JSON.parse(text));
  } catch (error) {
    // Simplified: newer engines add the line and the column. A history must not depend on the engine that runs it.
    const message =
      error instanceof Error ? error.message.replace(/ \(line \d+ column \d+\)$/, '') : 'Unexpected end of JSON input';
    throw realm.error('SyntaxError', message);
  }
}

/** A value of the lab's own JavaScript, for its JSON.stringify. Undefined: the value is left out. */
function toPlain(realm: Realm, value: Value, replacer: Value, around: readonly JsObject[]): unknown {
  if (!(value instanceof JsObject)) {
    if (typeof value === 'bigint') throw realm.error('TypeError', 'Do not know how to serialize a BigInt');
    return value;
  }
  if (value instanceof JsFunction) return undefined;
  if (value instanceof JsDate) return new Date(value.ms).toISOString();
  if (value instanceof JsBuffer) return { type: 'Buffer', data: Array.from(value.bytes, (byte) => byte.charCodeAt(0)) };
  if (around.includes(value)) throw realm.error('TypeError', 'Converting circular structure to JSON');
  const own = getProperty(realm, value, 'toJSON');
  if (own instanceof JsFunction) return toPlain(realm, realm.callNow(own, value, []), replacer, [...around, value]);
  const inside = [...around, value];
  const change = (key: string, item: Value): Value =>
    replacer instanceof JsFunction ? realm.callNow(replacer, value, [key, item]) : item;
  if (value instanceof JsArray)
    return value.items.map((item, index) => toPlain(realm, change(String(index), item), replacer, inside) ?? null);
  const wanted = replacer instanceof JsArray ? replacer.items.map(String) : undefined;
  const keys = keysOf(realm, value).filter((key) => wanted?.includes(key) !== false);
  // The order of a Map's entries stays, unlike that of an object with whole numbers as keys.
  return new Map(
    keys.map((key) => [key, toPlain(realm, change(key, getProperty(realm, value, key)), replacer, inside)]),
  );
}

function write(value: unknown, indent: string, line: string): string | undefined {
  const inner = line + indent;
  const block = (parts: readonly string[], open: string, close: string): string => {
    if (parts.length === 0) return open + close;
    return indent === ''
      ? open + parts.join(',') + close
      : `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${line}${close}`;
  };
  if (Array.isArray(value))
    return block(
      value.map((item) => write(item, indent, inner) ?? 'null'),
      '[',
      ']',
    );
  if (!(value instanceof Map)) return JSON.stringify(value);
  const pairs = [...value].flatMap(([key, item]) => {
    const text = write(item, indent, inner);
    return text === undefined ? [] : [`${JSON.stringify(key)}:${indent === '' ? '' : ' '}${text}`];
  });
  return block(pairs, '{', '}');
}

export function stringify(realm: Realm, value: Value, replacer: Value, indent: Value): Value {
  const by = typeof indent === 'number' ? ' '.repeat(Math.min(10, indent)) : typeof indent === 'string' ? indent : '';
  const text = write(toPlain(realm, value, replacer, []), by, '');
  realm.hold(text?.length ?? 0);
  return text;
}
