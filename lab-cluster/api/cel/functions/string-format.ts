// Formats texts with values, as in `'%s has %d'.format([…])`. Models cel-go's ext/formatting.go.
import { hexOf } from '../../../base/text/byte-text.ts';
import { goQuote } from '../../shared/errors/field-errors.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';
import type { CelIssue } from '../syntax.ts';
import type { CelType } from '../types.ts';
import {
  CelDuration,
  CelError,
  CelMap,
  CelTimestamp,
  CelTypeValue,
  CelUint,
  isList,
  typeNameOf,
  type Value,
} from '../values.ts';
import { doubleText } from './standard.ts';
import { durationText, timestampText } from './time.ts';

const DEFAULT_PRECISION = 6;
// The length of the output grows with the precision.
const MAX_PRECISION = 100;

type Printed = string | CelError;

interface Clause {
  readonly verb: string;
  readonly precision: number;
  readonly end: number;
}

const WHOLE = ['int', 'uint'];
const REAL = ['double', 'string'];
/** For each verb: the kinds of types that it takes, and the message for others. */
const VERBS: Readonly<Record<string, readonly [readonly string[], string]>> = {
  s: [
    [...WHOLE, ...REAL, 'bool', 'bytes', 'list', 'map', 'type', 'duration', 'timestamp', 'null'],
    'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  ],
  d: [WHOLE, 'decimal clause can only be used on integers'],
  f: [REAL, 'fixed-point clause can only be used on doubles'],
  e: [REAL, 'scientific clause can only be used on doubles'],
  b: [[...WHOLE, 'bool'], 'only integers and bools can be formatted as binary'],
  o: [WHOLE, 'octal clause can only be used on integers'],
  x: [[...WHOLE, 'string', 'bytes'], 'only integers, byte buffers, and strings can be formatted as hex'],
};

export function formatText(text: string, values: readonly Value[]): Value {
  return fill(text, values, printClause);
}

/** Checks a constant text against the types of its values. `at` is the place of the call. */
export function formatIssue(
  text: string,
  values: readonly { readonly at: number; readonly type: CelType }[],
  at: number,
): CelIssue | undefined {
  let place = at;
  let used = 0;
  const printed = fill(text, values, ({ verb }, value) => {
    used++;
    if (value.type.kind === 'dyn' || VERBS[verb.toLowerCase()]?.[0].includes(value.type.kind) === true) return '';
    place = value.at;
    return wrongType(verb, value.type.name);
  });
  if (printed instanceof CelError) return { at: place, message: printed.message };
  if (used === values.length) return undefined;
  return { at, message: `too many arguments supplied to string.format (expected ${used}, got ${values.length})` };
}

function fill<T>(text: string, values: readonly T[], print: (clause: Clause, value: T) => Printed): Printed {
  let printed = '';
  let next = 0;
  for (let at = 0; at < text.length; at++) {
    const sign = text[at] ?? '';
    if (sign !== '%') {
      printed += sign;
      continue;
    }
    if (at + 1 >= text.length) return new CelError('unexpected end of string');
    if (text[at + 1] === '%') {
      printed += '%';
      at++;
      continue;
    }
    const value = values[next];
    if (value === undefined) return new CelError(`index ${next} out of range`);
    next++;
    const clause = readClause(text, at + 1);
    if (clause instanceof CelError) return new CelError(`could not parse formatting clause: ${clause.message}`);
    const part = print(clause, value);
    if (part instanceof CelError) return new CelError(`error during formatting: ${part.message}`);
    printed += part;
    at = clause.end;
  }
  return printed;
}

function readClause(text: string, start: number): Clause | CelError {
  const [, , digits, verb] = /^(\.(\d*))?([\s\S])?/.exec(text.slice(start)) ?? [];
  if (verb === undefined)
    return new CelError('error while parsing precision: could not find end of precision specifier');
  if (digits === '') {
    return new CelError(
      'error while parsing precision: error while converting precision to integer: strconv.Atoi: parsing "": invalid syntax',
    );
  }
  const dotted = digits === undefined ? 0 : digits.length + 1;
  const precision = digits === undefined ? DEFAULT_PRECISION : Number(digits);
  if (precision > MAX_PRECISION) {
    return new CelError(
      `error while parsing precision: precision ${digits} exceeds maximum allowed precision ${MAX_PRECISION}`,
    );
  }
  if (!/^[sdfeboxX]$/.test(verb)) return new CelError(`unrecognized formatting clause "${verb}"`);
  return { verb, precision, end: start + dotted };
}

function printClause({ verb, precision }: Clause, value: Value): Printed {
  switch (verb) {
    case 's':
      return plainText(value);
    case 'd':
      return typeof value === 'bigint' || value instanceof CelUint ? wholeOf(value).toString() : wrong(verb, value);
    case 'f':
    case 'e':
      return realText(verb, precision, value);
    case 'b':
      if (typeof value === 'boolean') return value ? '1' : '0';
      return radixText(2, value) ?? wrong(verb, value);
    case 'o':
      return radixText(8, value) ?? wrong(verb, value);
    default:
      return hexText(verb, value);
  }
}

function wrong(verb: string, value: Value): CelError {
  return wrongType(verb, typeNameOf(value));
}

function wrongType(verb: string, typeName: string): CelError {
  return new CelError(`${VERBS[verb.toLowerCase()]?.[1]}, was given ${typeName}`);
}

function wholeOf(value: bigint | CelUint): bigint {
  return typeof value === 'bigint' ? value : value.value;
}

function radixText(radix: number, value: Value): string | undefined {
  return typeof value === 'bigint' || value instanceof CelUint ? wholeOf(value).toString(radix) : undefined;
}

function hexText(verb: string, value: Value): Printed {
  const bytes = typeof value === 'string' ? utf8Bytes(value) : value instanceof Uint8Array ? [...value] : undefined;
  const digits = bytes === undefined ? radixText(16, value) : hexOf(bytes);
  if (digits === undefined) return wrong(verb, value);
  return verb === 'X' ? digits.toUpperCase() : digits;
}

function realText(verb: 'f' | 'e', precision: number, value: Value): Printed {
  const named =
    value === 'NaN' ? Number.NaN : value === 'Infinity' ? Infinity : value === '-Infinity' ? -Infinity : value;
  if (typeof named !== 'number') return wrong(verb, value);
  if (!Number.isFinite(named)) return Number.isNaN(named) ? 'NaN' : named > 0 ? '∞' : '-∞';
  if (verb === 'f') return grouped(named.toFixed(precision));
  const [digits = '', exponent = '+0'] = named.toExponential(precision).split('e');
  // Upstream formats the number for the language English, which writes the exponent as ×10⁰³.
  return `${digits}×10${superscript(exponent)}`;
}

/** Separates thousands with commas, as in English. */
function grouped(digits: string): string {
  const [whole = '', fraction] = digits.split('.');
  const parted = whole.replace(/\B(?=(?:\d{3})+$)/g, ',');
  return fraction === undefined ? parted : `${parted}.${fraction}`;
}

function superscript(exponent: string): string {
  const signs = '⁰¹²³⁴⁵⁶⁷⁸⁹';
  const digits = exponent.slice(1).padStart(2, '0');
  return (
    (exponent.startsWith('-') ? '⁻' : '') +
    Array.from(digits)
      .map((digit) => signs[Number(digit)] ?? '')
      .join('')
  );
}

function plainText(value: Value): Printed {
  if (typeof value === 'string') return value;
  if (typeof value === 'bigint' || typeof value === 'boolean') return value.toString();
  if (typeof value === 'number') return doubleText(value);
  if (value === null) return 'null';
  if (isList(value)) return listText(value);
  if (value instanceof CelMap) return mapText(value);
  if (value instanceof CelUint) return value.value.toString();
  if (value instanceof CelTimestamp) return timestampText(value);
  if (value instanceof CelDuration) return durationText(value.nanos);
  if (value instanceof CelTypeValue) return value.name;
  if (value instanceof Uint8Array) return latinText(value);
  return wrong('s', value);
}

/** Inside lists and maps, texts are quoted, and times are marked to distinguish them from texts. */
function innerText(value: Value): Printed {
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number')
    return Number.isFinite(value) ? value.toFixed(DEFAULT_PRECISION) : goQuote(doubleText(value));
  if (value instanceof Uint8Array) return `b${goQuote(latinText(value))}`;
  if (value instanceof CelTimestamp) return `timestamp(${goQuote(timestampText(value))})`;
  if (value instanceof CelDuration) return `duration(${goQuote(durationText(value.nanos))})`;
  if (
    value !== null &&
    typeof value === 'object' &&
    !isList(value) &&
    !(value instanceof CelMap) &&
    !(value instanceof CelUint) &&
    !(value instanceof CelTypeValue)
  ) {
    return new CelError(`no formatting function for ${typeNameOf(value)}`);
  }
  return plainText(value);
}

function listText(list: readonly Value[]): Printed {
  const parts: string[] = [];
  for (const item of list) {
    const part = innerText(item);
    if (part instanceof CelError) return part;
    parts.push(part);
  }
  return `[${parts.join(', ')}]`;
}

function mapText(map: CelMap): Printed {
  const pairs: string[] = [];
  for (const key of map.keys()) {
    const [name, value] = [innerText(key), innerText(map.get(key) ?? null)];
    if (name instanceof CelError) return name;
    if (value instanceof CelError) return value;
    pairs.push(`${name}:${value}`);
  }
  return `{${pairs.sort().join(', ')}}`;
}

/** Converts each byte to one character. */
function latinText(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}
