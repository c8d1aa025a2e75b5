// Writes the values of templates as JSON, character for character like Go's encoding/json.
import { escapedForHtml } from '../../../api/shared/go/go-values.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { textOf } from '../../go-template/format.ts';
import { checkTextLength } from '../../go-template/limits.ts';
import { CallError } from '../../go-template/template-function.ts';
import { GoObject, type GoValue, Int64, isList, isMap, isNil, sortedKeys, typeOf } from '../../go-template/values.ts';

/** A value that Go's encoders refuse. The functions without `must` hide this error. */
export class UnsupportedValue extends CallError {}

export interface JsonOptions {
  readonly indent?: string;
  /** By default `<`, `>` and `&` are escaped. */
  readonly html?: 'raw';
}

/** What an encoder sees of a value. A struct has its fields in their order. */
export type Encodable = null | boolean | string | number | bigint | readonly GoValue[] | ReadonlyMap<string, GoValue>;

const MAX_DEPTH = 1000;
const structs = new WeakSet<object>();

export function jsonOf(value: GoValue, { indent = '', html }: JsonOptions = {}): string {
  const text = written(value, indent, indent === '' ? '' : '\n', 0);
  return html === 'raw' ? text.replace(/[\u2028\u2029]/g, escapedForHtml) : escapedForHtml(text);
}

/** Throws an `UnsupportedValue` for a map that contains itself. */
export function encodable(value: GoValue, depth: number): Encodable {
  if (typeof value !== 'object' || value === null) return value;
  if (depth > MAX_DEPTH)
    throw new UnsupportedValue(`json: unsupported value: encountered a cycle via ${typeOf(value)}`);
  if (isMap(value) || isList(value)) return isNil(value) ? null : value;
  if (value instanceof Int64) return value.value;
  if (!(value instanceof GoObject)) return base64Of(value);
  const { json, underlying, fields = new Map<string, GoValue>() } = value.parts;
  const inner = json === undefined ? (underlying ?? (fields as Map<string, GoValue>)) : json();
  if (isMap(inner) && underlying === undefined) structs.add(inner);
  return encodable(inner, depth);
}

export function jsonNumber(value: number): string {
  if (!Number.isFinite(value)) throw new UnsupportedValue(`json: unsupported value: ${textOf(value)}`);
  return Object.is(value, -0) ? '-0' : String(value);
}

function written(given: GoValue, step: string, margin: string, depth: number): string {
  const value = encodable(given, depth);
  if (typeof value === 'string') return jsonString(value);
  if (typeof value === 'number') return jsonNumber(value);
  if (typeof value !== 'object' || value === null) return String(value);
  const inner = margin + step;
  let text = '';
  const add = (head: string, part: GoValue): void => {
    text += `${text === '' ? '' : ','}${inner}${head}${written(part, step, inner, depth + 1)}`;
    checkTextLength(text.length);
  };
  if ('size' in value)
    for (const key of structs.has(value) ? value.keys() : sortedKeys(value))
      add(`${jsonString(key)}:${step && ' '}`, value.get(key) ?? null);
  else for (const item of value) add('', item);
  const body = text === '' ? '' : text + margin;
  return 'size' in value ? `{${body}}` : `[${body}]`;
}

/** A byte that is no valid UTF-8 becomes the replacement character. */
function jsonString(text: string): string {
  const json = JSON.stringify(text);
  return json.includes('\\ud')
    ? json.replace(/\\\\|\\ud[c-f]../g, (part) => (part === '\\\\' ? part : '\\ufffd'))
    : json;
}
