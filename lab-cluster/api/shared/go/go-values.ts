// Prints JSON values as Go's `fmt` and `encoding/json` print maps and slices.
import { goQuote } from '../errors/field-errors.ts';
import { isPlainObject } from '../object/plain-object.ts';

/** `%v`: `map[app:web]`, `[a b]`. */
export function plainText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(plainText).join(' ')}]`;
  if (isPlainObject(value))
    return `map[${sortedEntries(value)
      .map(([key, part]) => `${key}:${plainText(part)}`)
      .join(' ')}]`;
  if (typeof value === 'number') return numberText(value);
  return typeof value === 'string' ? value : (JSON.stringify(value ?? undefined) ?? '<nil>');
}

/** Whole numbers are integers. Go prints others with an exponent if they are very small or very large. */
export function numberText(value: number): string {
  const isPlain = Number.isInteger(value) ? Math.abs(value) < 2 ** 63 : Math.abs(value) >= 1e-4;
  return isPlain ? String(value) : value.toExponential().replace(/e([-+])(\d)$/, 'e$10$2');
}

/** `%#v`. */
export function syntaxText(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(syntaxText).join(', ')}}`;
  if (isPlainObject(value))
    return `map[string]interface {}{${sortedEntries(value)
      .map(([key, part]) => `${goQuote(key)}:${syntaxText(part)}`)
      .join(', ')}}`;
  if (value === null) return 'interface {}(nil)';
  return typeof value === 'string' ? goQuote(value) : plainText(value);
}

/** `%T`. */
export function typeName(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isPlainObject(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'string' ? 'string' : '<nil>';
}

/** JSON with sorted keys. With an indent of 0 it is one line. */
export function jsonText(value: unknown, indent = 4): string {
  return escapedForHtml(jsonLines(value, ' '.repeat(indent), indent === 0 ? '' : '\n'));
}

/** Indented JSON with the keys in their given order, as Go writes a struct. */
export function structJsonText(value: unknown, indent = 4): string {
  return escapedForHtml(JSON.stringify(value, undefined, indent));
}

/** Go's encoder escapes these characters. */
export function escapedForHtml(json: string): string {
  return json.replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export function sortedEntries<T>(map: Readonly<Record<string, T>> | undefined): readonly (readonly [string, T])[] {
  return Object.entries(map ?? {})
    .filter(([, part]) => part !== undefined)
    .sort(([left], [right]) => (left < right ? -1 : 1));
}

/** Does not use JSON.stringify for maps, because JavaScript puts numeric keys first. */
function jsonLines(value: unknown, step: string, margin: string): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const inner = margin + step;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((item) => jsonLines(item, step, inner))
    : sortedEntries(value as Readonly<Record<string, unknown>>).map(
        ([key, part]) => `${JSON.stringify(key)}:${step === '' ? '' : ' '}${jsonLines(part, step, inner)}`,
      );
  return parts.length === 0 ? `${open}${close}` : `${open}${inner}${parts.join(`,${inner}`)}${margin}${close}`;
}

/** The text between the quotes of a Go literal, with its escapes resolved. Undefined if one is invalid. */
export function unescaped(inside: string): string | undefined {
  const simple: Readonly<Record<string, string>> = {
    a: '\x07',
    b: '\b',
    f: '\f',
    n: '\n',
    r: '\r',
    t: '\t',
    v: '\v',
    '\\': '\\',
    '"': '"',
    "'": "'",
  };
  let isValid = true;
  const text = inside.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|[0-7]{3}|.)/gs, (_, code: string) => {
    if (code.length > 1)
      return String.fromCharCode(/^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16));
    isValid &&= simple[code] !== undefined;
    return simple[code] ?? '';
  });
  return isValid ? text : undefined;
}
