// What the check of a JSON schema finds, and how Helm prints it. Models santhosh-tekuri/jsonschema 6.
import { jsonPointer } from '../../../../base/text/json-pointer.ts';
import { goFloat } from '../../../../api/shared/go/go-float.ts';
import { textOf } from '../../../go-template/format.ts';
import { quoted } from '../../../go-template/strings.ts';
import { type GoValue, integerOf, isList, isMap } from '../../../go-template/values.ts';
import type { ValuePath } from '../set-flags.ts';

export interface SchemaError {
  readonly path: ValuePath;
  /** The path in the message, if it differs. */
  readonly shownPath?: ValuePath;
  readonly message: string;
  readonly causes?: readonly SchemaError[];
  /** The keys below `path` that are wrong, if the message names some. */
  readonly keys?: readonly string[];
  /** A group of errors behind a `$ref` keeps its heading. */
  readonly isReferred?: boolean;
}

/** Makes the whole schema unusable. */
export class BrokenSchema extends Error {}

/** The name that Helm gives to the file. */
export const SCHEMA_URL = 'file:///values.schema.json';
export const GROUP = 'validation failed';
/** In the order of messages. */
export const JSON_TYPES = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

const RAISED = '⁰¹²³⁴⁵⁶⁷⁸⁹⁻';

export function errorLines(errors: readonly SchemaError[], margin = ''): string {
  return errors
    .map(
      ({ path, shownPath = path, message, causes = [] }) =>
        `${margin}- at ${singleQuoted(jsonPointer(shownPath))}: ${message}\n${errorLines(causes, `${margin}  `)}`,
    )
    .join('');
}

export function singleQuoted(text: string): string {
  return `'${quoted(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

export function shown(value: GoValue): string {
  return typeof value === 'string' ? singleQuoted(value) : typeof value === 'number' ? String(value) : textOf(value);
}

/** With commas between thousands, and from a million on with a power of ten. */
export function numberText(value: number): string {
  const [digits = '', exponent] = goFloat(value).split('e');
  if (exponent !== undefined)
    return `${digits}×10${exponent.replace('+', '').replace(/./g, (sign) => RAISED.charAt('0123456789-'.indexOf(sign)))}`;
  return digits.replace(/^-?\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','));
}

export function numberOf(value: GoValue | undefined): number | undefined {
  const integer = integerOf(value);
  return typeof value === 'number' ? value : integer === undefined ? undefined : Number(integer);
}

/** Never `integer`. */
export function jsonTypeOf(value: GoValue): string {
  if (value === null) return 'null';
  if (numberOf(value) !== undefined) return 'number';
  return isList(value) ? 'array' : isMap(value) ? 'object' : typeof value;
}

/** The same text for values that JSON takes for equal. */
export function identityOf(value: GoValue | undefined): string {
  if (isList(value)) return `[${value.map(identityOf).join()}]`;
  if (isMap(value))
    return `{${[...value]
      .map(([key, part]) => `${JSON.stringify(key)}:${identityOf(part)}`)
      .sort()
      .join()}}`;
  return JSON.stringify(numberOf(value) ?? value ?? null);
}
