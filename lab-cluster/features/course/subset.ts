// Compares an object with a part that it must contain.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { compareQuantities, isQuantity } from '../../api/shared/quantities/quantity.ts';

/** Fields below these names hold quantities, which have several spellings. */
const QUANTITIES = /(?:^|\.)(?:requests|limits|hard|used|capacity|allocatable|max|min|default|defaultRequest|sizeLimit)(?:\.|$)/;
/** Fields that tell the items of a list apart. */
const IDENTITIES = ['name', 'host'];
const MAX_VALUE = 60;

/** Returns the first difference, to follow "has": `spec.replicas 2, not 3`. Undefined if `actual` contains `wanted`. */
export function differenceOf(actual: unknown, wanted: unknown, path = ''): string | undefined {
  if (wanted === null) return actual === undefined || actual === null ? undefined : `${path} ${shown(actual)}, which must be absent`;
  if (Array.isArray(wanted)) return listDifference(Array.isArray(actual) ? actual : [], wanted, path);
  if (isPlainObject(wanted)) {
    if (Object.keys(wanted).length === 0 && !isPlainObject(actual)) return `no ${path}`;
    for (const [key, part] of Object.entries(wanted)) {
      const inner = isPlainObject(actual) && Object.hasOwn(actual, key) ? actual[key] : undefined;
      const difference = differenceOf(inner, part, path === '' ? key : `${path}.${key}`);
      if (difference !== undefined) return difference;
    }
    return undefined;
  }
  if (isSame(actual, wanted, path)) return undefined;
  const found = actual ?? (typeof wanted === 'number' && /replicas$/i.test(path) ? 0 : undefined);
  return found === undefined ? `no ${path}` : `${path} ${shown(found)}, not ${shown(wanted)}`;
}

function listDifference(actual: readonly unknown[], wanted: readonly unknown[], path: string): string | undefined {
  for (const part of wanted) {
    if (actual.some((item) => differenceOf(item, part, path) === undefined)) continue;
    if (actual.length === 0) return `no ${path}`;
    return (isPlainObject(part) ? itemDifference(actual, part, path) : undefined) ?? `no ${shown(part)} in ${path}`;
  }
  return undefined;
}

/** Names an item only if it is clear which one the author means. Otherwise learners would change it instead of adding one. */
function itemDifference(items: readonly unknown[], part: Readonly<Record<string, unknown>>, path: string): string | undefined {
  const has = (item: unknown, key: string): item is Readonly<Record<string, unknown>> => isPlainObject(item) && Object.hasOwn(item, key);
  const identity = IDENTITIES.find((key) => has(part, key));
  if (identity !== undefined) {
    const index = items.findIndex((item) => has(item, identity) && item[identity] === part[identity]);
    return index < 0 ? `no ${identity} ${shown(part[identity])} in ${path}` : differenceOf(items[index], part, `${path}[${index}]`);
  }
  const missing = Object.keys(part).find((key) => isPlainObject(part[key]) && !items.some((item) => has(item, key)));
  if (missing !== undefined) return `no ${missing} in ${path}`;
  return items.length === 1 ? differenceOf(items[0], part, `${path}[0]`) : undefined;
}

function isSame(actual: unknown, wanted: unknown, path: string): boolean {
  // The server leaves out most fields that are 0 or false.
  if (actual === undefined) return wanted === 0 || wanted === false;
  if (typeof actual === 'object' || typeof wanted === 'object') return false;
  const [left, right] = [JSON.stringify(actual), JSON.stringify(wanted)].map((text) => text.replace(/^"|"$/g, '')) as [string, string];
  return left === right || (QUANTITIES.test(path) && isQuantity(left) && isQuantity(right) && compareQuantities(left, right) === 0);
}

function shown(value: unknown): string {
  const text = typeof value === 'string' && value !== '' ? value : JSON.stringify(value);
  return text.length > MAX_VALUE ? `${text.slice(0, MAX_VALUE)}…` : text;
}
