// Paths that select fields of an object, as users type them: `spec.containers[name=web].image`,
// `metadata.labels["a.b/c"]`, `ports[*].port`.
import { deepEqual } from './equal-and-clone.ts';

/** A key, an index, every item, or the items in which a field has a value. */
type Step = string | number | { readonly every: true } | { readonly field: string; readonly value: string };

export type FieldPattern = readonly Step[];

export interface FieldChange {
  readonly path: string;
  readonly before: unknown;
  readonly after: unknown;
}

const STEP = /\.?([\w-]+)|\[(\d+)\]|\[(\*)\]|\[(\w+)=([^\]]*)\]|\[("(?:[^"\\\p{Cc}]|\\["\\])*")\]/uy;
/** Items of a list are named by the first of these fields that tells them apart. Controllers may change their order. */
const ITEM_KEYS = ['name', 'type'];

/** Reads the path at the start of `text`, and returns the text after it, too. */
export function readFieldPattern(text: string): { readonly pattern: FieldPattern; readonly rest: string } {
  const pattern: Step[] = [];
  let end = 0;
  for (;;) {
    STEP.lastIndex = end;
    const [, key, index, every, field, value = '', quoted] = STEP.exec(text) ?? [];
    if (key !== undefined || quoted !== undefined) pattern.push(key ?? (JSON.parse(quoted ?? '') as string));
    else if (index !== undefined) pattern.push(Number(index));
    else if (every !== undefined) pattern.push({ every: true });
    else if (field !== undefined) pattern.push({ field, value });
    else return { pattern, rest: text.slice(end) };
    end = STEP.lastIndex;
  }
}

export function valuesAt(root: unknown, pattern: FieldPattern): readonly unknown[] {
  let values = root === undefined ? [] : [root];
  for (const step of pattern)
    values = values
      .flatMap((value) => childrenOf(value, step))
      .filter((value) => value !== undefined && value !== null) as object[];
  return values;
}

/** The text of the path that leads along keys and indexes through `root`. */
export function fieldText(root: unknown, path: readonly (string | number)[]): string {
  let text = '';
  let value = root;
  for (const step of path) {
    text = withStep(text, value, step);
    [value] = childrenOf(value, step);
  }
  return text;
}

/** The single values that differ. With `before` undefined, all values of `after`. */
export function changedFields(before: unknown, after: unknown): readonly FieldChange[] {
  const [old, next] = [new Map(leavesOf(before, '')), new Map(leavesOf(after, ''))];
  return [...new Set([...next.keys(), ...old.keys()])]
    .map((path) => ({ path, before: old.get(path), after: next.get(path) }))
    .filter((change) => !deepEqual(change.before, change.after));
}

function* leavesOf(value: unknown, path: string): Generator<readonly [string, unknown]> {
  if (value === undefined || value === null || path === 'metadata.managedFields' || path === 'metadata.resourceVersion')
    return;
  if (typeof value !== 'object') return yield [path, value];
  for (const [key, inner] of Array.isArray(value) ? value.entries() : Object.entries(value))
    yield* leavesOf(inner, withStep(path, value, key));
}

function withStep(path: string, parent: unknown, step: string | number): string {
  if (typeof step === 'string')
    return /^[\w-]+$/.test(step) ? `${path}${path === '' ? '' : '.'}${step}` : `${path}[${JSON.stringify(step)}]`;
  for (const field of ITEM_KEYS) {
    const [value] = valuesAt(parent, [step, field]);
    if (typeof value === 'string' && !value.includes(']') && childrenOf(parent, { field, value }).length === 1)
      return `${path}[${field}=${value}]`;
  }
  return `${path}[${step}]`;
}

function childrenOf(value: unknown, step: Step): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  if (typeof step !== 'object')
    return Object.hasOwn(value, step) ? [(value as Readonly<Record<string, unknown>>)[step]] : [];
  const items: readonly unknown[] = Object.values(value);
  return 'every' in step
    ? items
    : items.filter((item) => childrenOf(item, step.field).some((own) => valueText(own) === step.value));
}

/** A value as users type it: a text without quotes, anything else as JSON. */
export function valueText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
