// The methods of bytes and bytearray. Most are those of a text.
import { NotSimulated, raise } from '../errors.ts';
import { checkEncoding } from '../missing-parts.ts';
import { decode } from '../text.ts';
import { isTask, PyBytes, type Value } from '../values.ts';
import { argument, type Methods } from './methods.ts';
import { textMethods } from './text.ts';

const SHARED = [
  'count',
  'endswith',
  'find',
  'lower',
  'lstrip',
  'replace',
  'rstrip',
  'split',
  'splitlines',
  'startswith',
  'strip',
  'upper',
];

function bytes(self: Value): PyBytes {
  return self instanceof PyBytes ? self : raise('TypeError', 'descriptor requires bytes');
}

function asText(value: Value): Value {
  return value instanceof PyBytes ? value.data : value;
}

function asBytes(value: Value): Value {
  if (typeof value === 'string') return new PyBytes(value);
  return Array.isArray(value) ? value.map(asBytes) : value;
}

export const bytesMethods: Methods = {
  decode(call, self) {
    checkEncoding(argument(call, 0, 'encoding'), bytes(self).data);
    return decode(bytes(self));
  },
  hex({ run }, self) {
    run.checkItems(bytes(self).data.length);
    return bytes(self).data.replace(/[^]/g, (character) => character.charCodeAt(0).toString(16).padStart(2, '0'));
  },
  extend({ run, given: [other = null] }, self) {
    run.hold(bytes(other).data.length);
    bytes(self).data += bytes(other).data;
    return null;
  },
  append({ given: [byte = null] }, self) {
    bytes(self).data += String.fromCharCode(Number(byte));
    return null;
  },
  ...Object.fromEntries(
    SHARED.map((name): [string, Methods[string]] => [
      name,
      (call, self) => {
        const made = textMethods[name]?.({ ...call, given: call.given.map(asText) }, bytes(self).data) ?? null;
        if (isTask(made)) throw new NotSimulated(`bytes.${name}`);
        return asBytes(made);
      },
    ]),
  ),
};
