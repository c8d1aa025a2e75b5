// Removes the fields that a manager applied before and no longer applies, unless another manager owns them.
// Models structured-merge-diff/merge Updater.prune and typed RemoveItems.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { difference, type FieldSet, intersection, isMember, SELF, union } from './field-set.ts';
import { elementOf } from './list-items.ts';
import type { ListType, MergeType } from './merge-type.ts';
import { fieldElement } from './path-element.ts';
import { toFieldSet, typeAt, withNamedFields } from './to-field-set.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The fields that the manager applied last time, and the type of the version in which it did. */
export interface LastApplied {
  readonly type: MergeType;
  readonly fields: FieldSet;
}

/** `managed`: the fields that any manager owns now, including this one. */
export function prune(merged: unknown, last: LastApplied, managed: FieldSet | undefined): unknown {
  return withoutDangling(merged, withOwnedBack(last.type, merged, withoutLast(merged, last), managed), last);
}

export function withoutLast(merged: unknown, { type, fields }: LastApplied): unknown {
  return removeItems(type, merged, withNamedFields(type, fields));
}

/** Restores the parts of `merged` that are managed. */
export function withOwnedBack(
  type: MergeType,
  merged: unknown,
  pruned: unknown,
  managed: FieldSet | undefined,
): unknown {
  const remaining = union(fieldsIn(type, pruned), withNamedFields(type, managed));
  return removeItems(type, merged, difference(fieldsIn(type, merged), remaining));
}

/** Removes what `pruned` lacks, but only if the manager applied it. So parts without any owner stay. */
export function withoutDangling(merged: unknown, pruned: unknown, { type, fields }: LastApplied): unknown {
  return removeItems(
    type,
    merged,
    intersection(difference(fieldsIn(type, merged), fieldsIn(type, pruned)), withNamedFields(type, fields)),
  );
}

function fieldsIn(type: MergeType, value: unknown): FieldSet | undefined {
  return withNamedFields(type, toFieldSet(type, value));
}

/** Returns the value without the members of a set, or null if nothing is left. */
function removeItems(type: MergeType, value: unknown, doomed: FieldSet | undefined): unknown {
  if (doomed === undefined) return value;
  switch (type.form) {
    case 'struct':
    case 'map':
      return isPlainObject(value) ? removeFields(type, value, doomed) : value;
    case 'object':
      return isPlainObject(value) ? removeFields(type, value, doomed) : null;
    case 'list':
      return Array.isArray(value) ? removeListItems(type, value, doomed) : value;
    case 'whole':
    case 'atomic':
      return typeof value === 'object' ? null : value;
  }
}

function removeFields(type: MergeType, fields: Fields, doomed: FieldSet): unknown {
  let result: Record<string, unknown> | undefined;
  for (const name of Object.keys(fields)) {
    const element = fieldElement(name);
    const set = doomed[element];
    if (set === undefined) continue;
    if (isMember(set)) {
      result ??= { ...fields };
      delete result[name];
      continue;
    }
    const inner = typeAt(type, element);
    const rest = inner === undefined ? fields[name] : removeItems(inner, fields[name], set);
    if (rest !== fields[name]) (result ??= { ...fields })[name] = rest;
  }
  if (result === undefined) return fields;
  return Object.keys(result).length === 0 ? null : result;
}

function removeListItems(type: ListType, items: readonly unknown[], doomed: FieldSet): unknown {
  const remaining: unknown[] = [];
  for (const item of items) {
    const element = elementOf(type, item);
    const set = typeof element === 'string' && element !== SELF ? doomed[element] : undefined;
    if (set === undefined) remaining.push(item);
    else if (!isMember(set)) remaining.push(removeItems(type.item, item, set));
  }
  if (remaining.length === items.length && remaining.every((item, index) => item === items[index])) return items;
  return remaining.length === 0 ? null : remaining;
}
