// Compares a value with the type that the schema expects, and converts it if the author's meaning is clear.
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { fieldAt, formAt, type Typed } from '../../../api/field-lookup.ts';
import { spellQuantity } from '../../../api/shared/quantities/quantity.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Site } from './mistake-types.ts';

export function isWrongType({ reason, message }: ManifestProblem): boolean {
  if (reason === 'TypeMismatch' || reason === 'Malformed') return true;
  return reason === 'FieldValueTypeInvalid' && /: "(?:string|integer|number|boolean|object|array|null)"$/.test(message);
}

/** Such an error keeps the API server from applying its other rules. */
export function isAboutShape(finding: ManifestProblem): boolean {
  return finding.severity === 'error' && (finding.reason === 'UnknownField' || isWrongType(finding));
}

/** The type of the single values at or below `path`, such as `integer` or `quantity`. */
export function scalarTypeAt(kind: Typed, path: FieldPath): string {
  return fieldAt(kind, path)?.type.replace(/^(?:\[\]|map\[string\])+/, '') ?? '';
}

export function hasField(kind: Typed, path: FieldPath, name: string): boolean {
  return formAt(kind, path) === 'struct' && formAt(kind, [...path, name]) !== undefined;
}

/** The beginning of `path` that has a value in the object. */
export function presentPart(object: unknown, path: FieldPath): FieldPath {
  const absent = path.findIndex((_, at) => (valueAt(object, path.slice(0, at + 1)) ?? null) === null);
  return absent < 0 ? path : path.slice(0, absent);
}

/** Whether the value could be meant for this position. It may have mistakes of its own. */
export function couldBeAt(kind: Typed, path: FieldPath, value: unknown): boolean {
  const form = formAt(kind, path);
  if (form === undefined || value === null || value === undefined) return form !== undefined;
  if (form === 'list') return couldBeAt(kind, [...path, 0], Array.isArray(value) ? value[0] : value);
  if (form === 'map') return isMap(value);
  if (form === 'struct') {
    // A `spec` says nothing by its name alone.
    const isKnown = (key: string): boolean =>
      key === 'spec' ? couldBeAt(kind, [...path, key], valueAt(value, [key])) : hasField(kind, path, key);
    const keys = isMap(value) ? Object.keys(value) : undefined;
    return (
      keys !== undefined &&
      keys.filter(isKnown).length * 2 >= keys.length &&
      (!keys.includes('spec') || isKnown('spec'))
    );
  }
  const [type, allowed = []] = [scalarTypeAt(kind, path), fieldAt(kind, path)?.values];
  if (typeof value === 'object') return type === 'any';
  const text = typeof value === 'string' ? value.toLowerCase() : JSON.stringify(value);
  if (allowed.length > 0) return allowed.some((each) => each.toLowerCase() === text);
  if (type === 'boolean') return text === 'true' || text === 'false';
  return type === 'integer' ? /^-?\d+$/.test(text) : type !== 'string' || typeof value === 'string';
}

/** The value of the right type that the author meant, if that is clear. */
export function converted({ kind, object, path }: Site): unknown {
  const [value, form] = [valueAt(object, path), formAt(kind, path)];
  if (form === 'list' && isMap(value) && Object.keys(value).length === 0) return [];
  if (form === 'list')
    return couldBeAt(kind, [...path, 0], typeof value === 'number' ? String(value) : value) ? [value] : undefined;
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    if (form === 'scalar') return items.length === 1 && typeof items[0] !== 'object' ? items[0] : undefined;
    const entries = items.flatMap((item) => (isMap(item) ? Object.entries(item) : []));
    return items.every(isMap) && new Map(entries).size === entries.length ? Object.fromEntries(entries) : undefined;
  }
  if (form !== 'scalar' || typeof value === 'object' || value === undefined) return undefined;
  return convertedScalar(
    scalarTypeAt(kind, path),
    typeof value === 'string' ? value : JSON.stringify(value),
    String(path.at(-1)),
  );
}

function convertedScalar(type: string, text: string, name: string): unknown {
  if (type === 'string') return text;
  if (type === 'quantity') return meantQuantity(text, name);
  if (type === 'boolean')
    return /^(?:true|yes|on|1)$/i.test(text) ? true : /^(?:false|no|off|0)$/i.test(text) ? false : undefined;
  if (type === 'number') return /^-?\d{1,9}(?:\.\d+)?$/.test(text) ? Number(text) : undefined;
  if (type !== 'integer') return undefined;
  if (/^0[0-7]{3}$/.test(text)) return Number.parseInt(text, 8);
  const [, digits] = /^(-?\d{1,9}) ?[%,;]?$/.exec(text) ?? [];
  if (digits !== undefined) return Number(digits);
  const ms = name.endsWith('Seconds') ? parseDurationMs(text.replace(' ', '')) : undefined;
  return typeof ms === 'number' && ms % 1000 === 0 ? ms / 1000 : undefined;
}

function meantQuantity(text: string, name: string): string | undefined {
  const [, number, unit = ''] =
    /^["'\u201c\u2018]?(\d+(?:\.\d+|,\d\d?)?) *([a-z]*)["'\u201d\u2019]?[,;]?$/i.exec(text.trim()) ?? [];
  if (number === undefined) return undefined;
  const count = number.replace(',', '.');
  if (name.endsWith('cpu'))
    return /^m/i.test(unit) ? `${count}m` : /^(?:v?cpus?|cores?|)$/i.test(unit) ? count : undefined;
  const meant = /^[kmgt]/i.test(unit) ? `${count}${unit.charAt(0).toUpperCase()}i` : count + unit;
  return spellQuantity(meant) === undefined ? undefined : meant;
}
