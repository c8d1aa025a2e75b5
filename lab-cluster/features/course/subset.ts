// Compares an object with a part that it must contain.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { shownValue } from './misses/shown.ts';
import { isSameValue, requiredLabels } from './same-value.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Difference {
  readonly path: string;
  readonly wanted: string;
  readonly actual: string;
  /** To follow "has": `spec.replicas 2, not 3`. */
  readonly text: string;
}

/** Fields that tell the items of a list apart. */
const IDENTITIES = ['name', 'host', 'path', 'mountPath', 'key', 'port', 'containerPort', 'type'];
/** A map that both sides have counts for much less than an equal value. */
const SHARED_MAP = 0.01;

export function containsPart(actual: unknown, wanted: unknown, path = '', parent: Fields = {}): boolean {
  if (wanted === null) return actual === undefined || actual === null;
  if (Array.isArray(wanted))
    return wanted.every((part) => itemsOf(actual).some((item) => containsPart(item, part, `${path}[0]`)));
  if (!isPlainObject(wanted)) return isSameValue(actual, wanted, path, parent);
  const [keys, own] = [Object.keys(wanted), isPlainObject(actual) ? actual : {}];
  return keys.length === 0
    ? own === actual
    : keys.every((key) => containsPart(fieldOf(own, key), wanted[key], below(path, key), own));
}

/** The first difference. Undefined if `actual` contains `wanted`. */
export function differenceOf(actual: unknown, wanted: unknown, path = '', parent: Fields = {}): Difference | undefined {
  if (containsPart(actual, wanted, path, parent)) return undefined;
  if (Array.isArray(wanted)) return listDifference(itemsOf(actual), wanted, path);
  for (const [key, part] of Object.entries(isPlainObject(wanted) ? wanted : {})) {
    const difference = differenceOf(fieldOf(actual, key), part, below(path, key), isPlainObject(actual) ? actual : {});
    if (difference !== undefined) return difference;
  }
  const found = actual ?? (typeof wanted === 'number' && /replicas$/i.test(path) ? 0 : undefined);
  const [own, right] = [shownValue(found), shownValue(wanted)];
  if (wanted === null) return { path, wanted: 'not set', actual: own, text: `${path} ${own}, which must be absent` };
  if (isPlainObject(wanted)) return { path, wanted: 'set', actual: 'not set', text: `no ${path}` };
  if (found === undefined)
    return { path, wanted: right, actual: 'not set', text: `no ${path}, which must be ${right}` };
  if (own !== right) return { path, wanted: right, actual: own, text: `${path} ${own}, not ${right}` };
  return {
    path,
    wanted: right,
    actual: `${own} (with other spaces or another end)`,
    text: `${path} with other spaces or another end than ${right}`,
  };
}

/** How much of `wanted` an item of a list has. */
export function likeness(actual: unknown, wanted: unknown): number {
  if (Array.isArray(wanted))
    return sum(wanted.map((part) => Math.max(0, ...itemsOf(actual).map((item) => likeness(item, part)))));
  if (!isPlainObject(wanted)) return actual === wanted ? 1 : 0;
  return isPlainObject(actual)
    ? SHARED_MAP + sum(Object.entries(wanted).map(([key, part]) => likeness(fieldOf(actual, key), part)))
    : 0;
}

function listDifference(items: readonly unknown[], parts: readonly unknown[], path: string): Difference | undefined {
  const matches = (item: unknown, part: unknown): boolean => containsPart(item, part, `${path}[0]`);
  const part = parts.find((each) => !items.some((item) => matches(item, each)));
  const free = items.filter((item) => !parts.some((each) => matches(item, each)));
  const nearest = isPlainObject(part) ? nearestItem(free, part, matches) : undefined;
  // Learners know a variable by its name, not by its position.
  const variable = path.endsWith('.env') ? fieldOf(nearest, 'name') : undefined;
  const place = typeof variable === 'string' ? variable : items.indexOf(nearest);
  if (nearest !== undefined) return differenceOf(nearest, part, `${path}[${place}]`);
  const wanted = isPlainObject(part) ? `an item with ${shownValue(part)}` : shownValue(part);
  if (items.length === 0) return { path, wanted, actual: 'not set', text: `no ${path}, which must have ${wanted}` };
  const key = isPlainObject(part) ? (identityOf(part) ?? Object.keys(part)[0] ?? '') : '';
  const own = shownValue(
    items.map((item) => (fieldOf(item, key) === undefined ? item : { [key]: fieldOf(item, key) })),
  );
  const missing = shownValue(isPlainObject(part) && identityOf(part) !== undefined ? { [key]: part[key] } : part);
  return {
    path,
    wanted,
    actual: `only ${own}`,
    text: `no ${isPlainObject(part) ? 'item with ' : ''}${missing} in ${path}, only ${own}`,
  };
}

/**
 * Undefined unless an item is meant as this one. Otherwise learners would change another item instead of adding one.
 */
function nearestItem(
  items: readonly unknown[],
  part: Fields,
  matches: (item: unknown, part: unknown) => boolean,
): unknown {
  const key = identityOf(part);
  const named = key === undefined ? items : items.filter((item) => matches(item, { [key]: part[key] }));
  const [best] = named.toSorted((a, b) => likeness(b, part) - likeness(a, part));
  if (key !== undefined || likeness(best, part) > SHARED_MAP) return best;
  const isSameSort =
    fieldOf(best, 'image') !== undefined || Object.keys(part).some((each) => fieldOf(best, each) !== undefined);
  return items.length === 1 && isSameSort ? best : undefined;
}

function identityOf(part: Fields): string | undefined {
  return IDENTITIES.find((key) => ['string', 'number'].includes(typeof part[key]));
}

function fieldOf(value: unknown, key: string): unknown {
  if (!isPlainObject(value)) return undefined;
  return key === 'matchLabels' ? requiredLabels(value) : Object.hasOwn(value, key) ? value[key] : undefined;
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function below(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
