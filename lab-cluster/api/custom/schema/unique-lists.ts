// Finds duplicates in lists of the types `set` and `map`. Models apiextensions-apiserver/pkg/apiserver/schema/listtype.
import { duplicate, type FieldError, invalid } from '../../shared/errors/field-errors.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';
import { fieldPath } from './embedded.ts';
import type { SchemaNode } from './schema-node.ts';

export function duplicatesIn(node: SchemaNode, object: unknown): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (node.hasUniqueLists) visit(errors, node, object, '');
  return errors;
}

function visit(errors: FieldError[], node: SchemaNode, value: unknown, at: string): void {
  if (isPlainObject(value)) {
    for (const key in value) {
      const child = node.field(key);
      if (child?.hasUniqueLists === true) visit(errors, child, value[key], fieldPath(node, at, key));
    }
  }
  if (!Array.isArray(value)) return;
  if (node.listType === 'set')
    for (const index of repeated(value)) errors.push(duplicate(`${at}[${index}]`, sortedValue(value[index])));
  if (node.listType === 'map') checkKeys(errors, node.listKeys, value, at);
  const { items } = node;
  if (items?.hasUniqueLists === true)
    for (const [index, item] of value.entries()) visit(errors, items, item, `${at}[${index}]`);
}

function checkKeys(errors: FieldError[], names: readonly string[], items: readonly unknown[], at: string): void {
  const wrong = items.findIndex((item) => item !== null && !isPlainObject(item));
  if (wrong >= 0)
    errors.push(
      invalid(`${at}[${wrong}]`, sortedValue(items[wrong]), 'must be an object for an array of list-type map'),
    );
  if (wrong >= 0 || items.length < 2) return;
  const own = (item: unknown, name: string): unknown =>
    isPlainObject(item) && Object.hasOwn(item, name) ? item[name] : undefined;
  const keysOf = (item: unknown): object => Object.fromEntries(names.map((name) => [name, own(item, name)]));
  const only = names.length === 1 ? names[0] : undefined;
  for (const index of repeated(items.map((item) => (only === undefined ? keysOf(item) : own(item, only)))))
    errors.push(duplicate(`${at}[${index}]`, sortedValue(keysOf(items[index]))));
}

/** The index of the second occurrence of each value. Upstream does not report further ones. */
function repeated(values: readonly unknown[]): readonly number[] {
  const found: number[] = [];
  if (values.length < 2) return found;
  const scalars = new Map<unknown, number>();
  let compounds: typeof scalars | undefined;
  for (const [index, value] of values.entries()) {
    const isCompound = typeof value === 'object' && value !== null;
    const counts = isCompound ? (compounds ??= new Map<unknown, number>()) : scalars;
    const key = isCompound ? JSON.stringify(sortedValue(value)) : value;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    if (count === 1) found.push(index);
  }
  return found;
}
