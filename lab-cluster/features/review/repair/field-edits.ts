// Finds the differences between two manifests as separate edits, and applies some of them. Pure.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { likeness } from '../../course/subset.ts';

export type FieldPath = readonly (string | number)[];

/** Without `from` it adds a field or an item, and without `to` it removes one. Indexes are those before any edit. */
export interface FieldEdit {
  readonly path: FieldPath;
  readonly from: unknown;
  readonly to: unknown;
}

/** The order of these lists has a meaning. */
const ORDERED = new Set<unknown>(['command', 'args']);

export function fieldEdits(from: unknown, to: unknown, path: FieldPath = []): readonly FieldEdit[] {
  if (JSON.stringify(from) === JSON.stringify(to)) return [];
  if (isPlainObject(from) && isPlainObject(to))
    return Object.keys({ ...from, ...to }).flatMap((key) =>
      fieldEdits(fieldAt(from, [key]), fieldAt(to, [key]), [...path, key]),
    );
  if (!Array.isArray(from) || !Array.isArray(to)) return [{ path, from, to }];
  if (!ORDERED.has(path.at(-1))) return listEdits(from, to, path);
  return from.length === to.length
    ? from.flatMap((item, index) => fieldEdits(item, to[index], [...path, index]))
    : [{ path, from, to }];
}

export function withEdits(value: unknown, edits: readonly FieldEdit[]): unknown {
  const [first] = edits;
  if (first === undefined) return value;
  if (first.path.length === 0) return first.to;
  const inner = (key: string | number): unknown =>
    withEdits(
      fieldAt(value, [key]),
      edits.flatMap((edit) => (edit.path[0] === key ? [{ ...edit, path: edit.path.slice(1) }] : [])),
    );
  if (Array.isArray(value)) {
    const added = edits.flatMap(({ path: [index], to }) => (Number(index) < 0 ? [to] : []));
    return [...value.map((_, index) => inner(index)).filter((item) => item !== undefined), ...added];
  }
  const keys = new Set([...Object.keys(value ?? {}), ...edits.map(({ path }) => String(path[0]))]);
  return Object.fromEntries([...keys].map((key) => [key, inner(key)]).filter(([, field]) => field !== undefined));
}

export function fieldAt(value: unknown, [key, ...rest]: FieldPath): unknown {
  if (key === undefined) return value;
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? fieldAt((value as Record<string, unknown>)[key], rest)
    : undefined;
}

/** Pairs the most similar items first. A new item has the index -1. */
function listEdits(from: readonly unknown[], to: readonly unknown[], path: FieldPath): readonly FieldEdit[] {
  const pairs = from.flatMap((item, own) => to.map((other, right) => ({ own, right, score: likeness(item, other) })));
  const [partners, taken] = [new Map<number, number>(), new Set<number>()];
  for (const { own, right } of pairs.sort((a, b) => b.score - a.score)) {
    if (partners.has(own) || taken.has(right)) continue;
    partners.set(own, right);
    taken.add(right);
  }
  return [
    ...from.flatMap((item, index) => fieldEdits(item, to[partners.get(index) ?? -1], [...path, index])),
    ...to.flatMap((item, index) => (taken.has(index) ? [] : [{ path: [...path, -1], from: undefined, to: item }])),
  ];
}
