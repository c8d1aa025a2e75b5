// Finds and changes documents as MongoDB does it: filters, updates, order and projections.
import { perlPattern } from '../../../base/text/user-pattern.ts';
import type { Bytes } from '../../program.ts';
import { notSimulated, ShellError, unknownName } from './missing-parts.ts';
import { type Document, plainText, type Value } from './shell-language.ts';

/** `{ price: { $gt: 3 }, 'owner.name': 'ann' }` */
export function matchesFilter(document: Document, filter: Document): boolean {
  return Object.entries(filter).every(([name, wanted]) => {
    const parts = Array.isArray(wanted) ? (wanted as readonly Document[]) : [];
    if (name === '$or') return parts.some((part) => matchesFilter(document, part));
    if (name === '$and') return parts.every((part) => matchesFilter(document, part));
    const value = valueAt(document, name);
    if (!isDocument(wanted) || !Object.keys(wanted).some((key) => /^\$(?!oid|date)/.test(key)))
      return equals(value, wanted);
    return Object.entries(wanted).every(([operator, operand]) => fits(value, operator, operand));
  });
}

function fits(value: Value | undefined, operator: Bytes, operand: Value): boolean {
  switch (operator) {
    case '$eq':
      return equals(value, operand);
    case '$ne':
      return !equals(value, operand);
    case '$gt':
      return compare(value, operand) > 0;
    case '$gte':
      return compare(value, operand) >= 0;
    case '$lt':
      return compare(value, operand) < 0;
    case '$lte':
      return compare(value, operand) <= 0;
    case '$in':
      return Array.isArray(operand) && operand.some((each: Value) => equals(value, each));
    case '$nin':
      return !fits(value, '$in', operand);
    case '$exists':
      return (value !== undefined) === Boolean(operand);
    case '$regex':
      return typeof value === 'string' && matchesPattern(value, plainText(operand));
    default:
      throw unknownName('operator', operator, `MongoServerError: unknown operator: ${operator}`);
  }
}

/** A list also matches if one of its items does. */
function equals(value: Value | undefined, wanted: Value): boolean {
  if (Array.isArray(value) && !Array.isArray(wanted)) return value.some((item: Value) => equals(item, wanted));
  return JSON.stringify(value ?? null) === JSON.stringify(wanted);
}

/** NaN: values of different types, which no comparison matches. */
function compare(a: Value | undefined, b: Value): number {
  if (isDocument(a) && isDocument(b) && '$date' in a && '$date' in b) return compare(a['$date'], b['$date'] ?? null);
  if (typeof a !== typeof b || a === null || b === null || typeof a === 'object') return Number.NaN;
  return a === undefined || a === b ? 0 : a < b ? -1 : 1;
}

export function sorted(documents: readonly Document[], order: Document): readonly Document[] {
  return [...documents].sort((a, b) => {
    for (const [name, direction] of Object.entries(order)) {
      const difference = compare(valueAt(a, name), valueAt(b, name) ?? null);
      if (difference) return difference * Number(direction);
    }
    return 0;
  });
}

export function projected(document: Document, fields: Document): Document {
  const names = Object.keys(fields).filter((name) => name !== '_id');
  const includes =
    names.some((name) => Boolean(fields[name])) || (names.length === 0 && Boolean(fields['_id'] ?? false));
  return Object.fromEntries(
    Object.entries(document).filter(([name]) =>
      name === '_id' ? fields['_id'] !== 0 && fields['_id'] !== false : includes === names.includes(name),
    ),
  );
}

/** `{ $set: { price: 5 }, $inc: { stock: -1 } }`, or a whole document. */
export function updated(document: Document, update: Document): Document {
  if (!Object.keys(update).some((name) => name.startsWith('$'))) return { _id: document['_id'] ?? null, ...update };
  return Object.entries(update).reduce((changed, [operator, fields]) => {
    if (!isDocument(fields))
      throw new ShellError(`MongoServerError: Modifiers operate on fields but we found type ${typeof fields} instead.`);
    return Object.entries(fields).reduce(
      (each, [name, operand]) => withValue(each, name.split('.'), changedValue(valueAt(each, name), operator, operand)),
      changed,
    );
  }, document);
}

function changedValue(value: Value | undefined, operator: Bytes, operand: Value): Value | undefined {
  const list: readonly Value[] = Array.isArray(value) ? value : [];
  switch (operator) {
    case '$set':
      return operand;
    case '$unset':
      return undefined;
    case '$inc':
      return Number(value ?? 0) + Number(operand);
    case '$mul':
      return Number(value ?? 0) * Number(operand);
    case '$push':
      return [...list, operand];
    case '$pull':
      return list.filter((item) => !equals(item, operand));
    case '$addToSet':
      return list.some((item) => equals(item, operand)) ? list : [...list, operand];
    default:
      throw unknownName('operator', operator, `MongoServerError: Unknown modifier: ${operator}.`);
  }
}

function valueAt(document: Document, path: Bytes): Value | undefined {
  return path
    .split('.')
    .reduce<Value | undefined>((value, name) => (isDocument(value) ? value[name] : undefined), document);
}

function withValue(document: Document, [name = '', ...rest]: readonly Bytes[], value: Value | undefined): Document {
  const before = document[name];
  const next = rest.length === 0 ? value : withValue(isDocument(before) ? before : {}, rest, value);
  const { [name]: _, ...others } = document;
  return next === undefined ? others : { ...document, [name]: next };
}

export function isDocument(value: Value | undefined): value is Document {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function matchesPattern(text: Bytes, source: Bytes): boolean {
  const pattern = perlPattern(source);
  if (pattern === 'too slow') throw notSimulated(`the regular expression /${source}/`);
  if (pattern === 'invalid') throw new ShellError('MongoServerError: Regular expression is invalid');
  return pattern(text) !== undefined;
}
