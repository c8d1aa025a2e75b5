// Finds the fields that a write has set, and those that it has removed, to decide who owns them. Skips parts that both
// states share. Models structured-merge-diff/typed Compare, but with added and modified fields in one set, because no
// caller distinguishes them.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject, ownField } from '../../../api/shared/object/plain-object.ts';
import { addChild, beginNode, endNode, type RecentNodes } from './build-set.ts';
import { type FieldSet, LEAF, nodeOf, union } from './field-set.ts';
import { elementOf } from './list-items.ts';
import {
  type ListType,
  type MergeField,
  type MergeType,
  type ObjectType,
  type RootType,
  type StructType,
  typeOfField,
} from './merge-type.ts';
import { fieldElement } from './path-element.ts';

export interface Changes {
  readonly taken: FieldSet | undefined;
  readonly removed: FieldSet | undefined;
}

type Fields = Readonly<Record<string, unknown>>;
type KeyedType = ObjectType | (MergeType & { readonly form: 'map' });

const NOTHING: Fields = Object.freeze({});
const NO_CHANGES: Changes = { taken: undefined, removed: undefined };
/** For longer lists, an index is faster. */
const SHORT = 16;
const EMPTY_LIST: readonly unknown[] = [];

const recentNodes = new WeakMap<object, RecentNodes>();

interface ComparedLists {
  readonly type: ListType;
  readonly before: readonly unknown[];
  readonly after: readonly unknown[];
  readonly changes: Changes;
}

/** The last lists of conditions, whose key is `type`. Objects that change together share them (`write/siblings.ts`). */
const recentLists: ComparedLists[] = [];
const LIST_LIMIT = 4;

/** Both must be objects of the kind. The top-level field `reset` is ignored. */
export function compareObjects(type: RootType, before: object, after: object, reset?: string): Changes {
  if (before === after) return NO_CHANGES;
  if (type.form === 'struct') return compareStructs(type, before as Fields, after as Fields, reset);
  return compareMaps(type, before as Fields, after as Fields, reset);
}

/** All fields of a value that did not exist before, containers included. */
function everythingIn(type: MergeType, value: unknown): FieldSet {
  if (typeof value !== 'object' || value === null) return LEAF;
  switch (type.form) {
    case 'whole':
    case 'atomic':
      return LEAF;
    case 'list':
      return Array.isArray(value) ? allItems(type, value, true) : LEAF;
    case 'struct':
      return Array.isArray(value) ? LEAF : allFields(type, value as Fields);
    case 'map':
    case 'object':
      return Array.isArray(value) ? LEAF : allEntries(type, value as Fields);
  }
}

function allFields(type: StructType, fields: Fields): FieldSet {
  const start = beginNode();
  for (const name in fields) {
    const value = fields[name];
    const field = type.fields[name];
    if (field !== undefined && value !== undefined)
      addChild(field.element, typeof value === 'object' ? everythingIn(field.type, value) : LEAF);
  }
  for (const field of type.always) if (fields[field.name] === undefined) addChild(field.element, LEAF);
  return endNode(start, true, recentOf(type)) ?? LEAF;
}

function entryType(type: KeyedType, name: string): MergeType | undefined {
  return type.form === 'map' ? type.item : typeOfField(type, name);
}

function allEntries(type: KeyedType, entries: Fields): FieldSet {
  const start = beginNode();
  for (const name in entries) {
    const item = entryType(type, name);
    if (item !== undefined && entries[name] !== undefined)
      addChild(fieldElement(name), everythingIn(item, entries[name]));
  }
  return endNode(start, true, recentOf(type)) ?? LEAF;
}

/** `isMember`: whether the list itself is owned, or only its items. */
function allItems(type: ListType, items: readonly unknown[], isMember: boolean): FieldSet {
  const byElement = indexItems(type, items);
  const start = beginNode();
  for (const [element, same] of byElement) addChild(element, same.length > 1 ? LEAF : everythingIn(type.item, same[0]));
  return endNode(start, isMember, recentOf(type)) ?? LEAF;
}

function compareValues(type: MergeType, before: unknown, after: unknown): Changes {
  if (before === after) return NO_CHANGES;
  switch (type.form) {
    case 'whole':
    case 'atomic':
      return deepEqual(before, after) ? NO_CHANGES : { taken: LEAF, removed: undefined };
    case 'struct':
      return compareStructs(type, fieldsOf(before), fieldsOf(after));
    case 'list':
      // Custom resources tell null from an empty list.
      if ((before === null || after === null) && itemsOf(before ?? after).length === 0)
        return { taken: LEAF, removed: undefined };
      return compareLists(type, itemsOf(before), itemsOf(after));
    case 'map':
      return compareMaps(type, fieldsOf(before), fieldsOf(after));
    case 'object':
      return isPlainObject(before) && isPlainObject(after)
        ? compareMaps(type, before, after)
        : compareUnlike(type, before, after);
  }
}

/** At most one of the values is an object. Null counts as an object without fields, if the other one has some. */
function compareUnlike(type: ObjectType, before: unknown, after: unknown): Changes {
  if (deepEqual(before, after)) return NO_CHANGES;
  const inner = compareMaps(type, fieldsOf(before), fieldsOf(after));
  if ((before === null || after === null) && inner !== NO_CHANGES) return inner;
  return { taken: union(LEAF, inner.taken), removed: inner.removed };
}

function isEmpty(entries: Fields): boolean {
  for (const _ in entries) return false;
  return true;
}

function compareStructs(type: StructType, before: Fields, after: Fields, reset?: string): Changes {
  let removed: Record<string, FieldSet> | undefined;
  const start = beginNode();
  for (const name in after) {
    const value = after[name];
    const previous = before[name];
    if (value === previous || value === undefined || name === reset) continue;
    const field = type.fields[name];
    if (field === undefined) continue;
    if (previous === undefined && !field.alwaysThere) {
      // Go omits an empty map, and null is a time that is not set. So they have no owner.
      if (value === null || (field.type.form === 'map' && isEmpty(value as Fields))) continue;
      addChild(field.element, typeof value === 'object' ? everythingIn(field.type, value) : LEAF);
      continue;
    }
    const inner = compareValues(field.type, previous ?? emptyOf(field), value);
    if (inner.taken !== undefined) addChild(field.element, inner.taken);
    if (inner.removed !== undefined) (removed ??= {})[field.element] = inner.removed;
  }
  const taken = endNode(start, false, recentOf(type));
  for (const name in before) {
    if (before[name] === undefined || after[name] !== undefined || name === reset) continue;
    const field = type.fields[name];
    if (field === undefined) continue;
    const gone = field.alwaysThere
      ? compareValues(field.type, before[name], emptyOf(field)).removed
      : everythingIn(field.type, before[name]);
    if (gone !== undefined) (removed ??= {})[field.element] = gone;
  }
  return changesOf(taken, removed);
}

function compareMaps(type: KeyedType, before: Fields, after: Fields, reset?: string): Changes {
  let removed: Record<string, FieldSet> | undefined;
  const start = beginNode();
  for (const name in after) {
    const value = after[name];
    const previous = ownField(before, name);
    if (value === previous || value === undefined || name === reset) continue;
    const item = entryType(type, name);
    if (item === undefined) continue;
    if (previous === undefined) {
      addChild(fieldElement(name), everythingIn(item, value));
      continue;
    }
    const inner = compareValues(item, previous, value);
    if (inner.taken !== undefined) addChild(fieldElement(name), inner.taken);
    if (inner.removed !== undefined) (removed ??= {})[fieldElement(name)] = inner.removed;
  }
  const taken = endNode(start, false, recentOf(type));
  for (const name in before) {
    const item = before[name] === undefined || ownField(after, name) !== undefined ? undefined : entryType(type, name);
    if (item !== undefined) (removed ??= {})[fieldElement(name)] = everythingIn(item, before[name]);
  }
  return changesOf(taken, removed);
}

function compareLists(type: ListType, before: readonly unknown[], after: readonly unknown[]): Changes {
  const known = recentLists.find(
    (recent) => recent.after === after && recent.before === before && recent.type === type,
  );
  if (known !== undefined) return known.changes;
  const changes = compareInPlace(type, before, after) ?? compareByElement(type, before, after);
  if (
    type.keys[0] === 'type' &&
    before.length + after.length <= SHORT &&
    recentLists.unshift({ type, before, after, changes }) > LIST_LIMIT
  )
    recentLists.pop();
  return changes;
}

/** Compares lists that have the same items in the same order, as nearly all have. Undefined for other lists. */
function compareInPlace(type: ListType, before: readonly unknown[], after: readonly unknown[]): Changes | undefined {
  if (before.length !== after.length || type.keys.length === 0) return undefined;
  const repeated = after.length > SHORT ? repeatedElements(type, after) : undefined;
  for (let index = 0; index < after.length; index++) {
    if (before[index] === after[index]) continue;
    if (!sameKeys(type, before[index], after[index])) return undefined;
    const isOne = repeated === undefined ? isAlone(type, after, index) : !repeated.has(elementOf(type, after[index]));
    if (!isOne) return undefined;
  }
  let removed: Record<string, FieldSet> | undefined;
  const start = beginNode();
  for (let index = 0; index < after.length; index++) {
    if (before[index] === after[index]) continue;
    const inner = compareValues(type.item, before[index], after[index]);
    const element = elementOf(type, after[index]) as string;
    if (inner.taken !== undefined) addChild(element, inner.taken);
    if (inner.removed !== undefined) (removed ??= {})[element] = inner.removed;
  }
  return changesOf(endNode(start, false, recentOf(type)), removed);
}

function sameKeys({ keys }: ListType, one: unknown, other: unknown): boolean {
  if (!isPlainObject(one) || !isPlainObject(other)) return false;
  for (const key of keys) if (one[key] === undefined || one[key] !== other[key]) return false;
  return true;
}

function isAlone(type: ListType, items: readonly unknown[], at: number): boolean {
  for (let index = 0; index < items.length; index++)
    if (index !== at && sameKeys(type, items[index], items[at])) return false;
  return true;
}

/** Finds the repeated items of a long list in one pass. */
function repeatedElements(type: ListType, items: readonly unknown[]): ReadonlySet<unknown> {
  const seen = new Set<unknown>();
  const repeated = new Set<unknown>();
  for (const item of items) {
    const element = elementOf(type, item);
    (seen.has(element) ? repeated : seen).add(element);
  }
  return repeated;
}

function compareByElement(type: ListType, before: readonly unknown[], after: readonly unknown[]): Changes {
  const old = indexItems(type, before);
  const next = indexItems(type, after);
  let removed: Record<string, FieldSet> | undefined;
  const start = beginNode();
  for (const [element, items] of next) {
    const inner = compareItems(type, old.get(element) ?? EMPTY_LIST, items);
    if (inner.taken !== undefined) addChild(element, inner.taken);
    if (inner.removed !== undefined) (removed ??= {})[element] = inner.removed;
  }
  const taken = endNode(start, false, recentOf(type));
  for (const [element, items] of old) {
    if (!next.has(element)) (removed ??= {})[element] = items.length > 1 ? LEAF : everythingIn(type.item, items[0]);
  }
  return changesOf(taken, removed);
}

function changesOf(taken: FieldSet | undefined, removed: Readonly<Record<string, FieldSet>> | undefined): Changes {
  if (removed !== undefined) return { taken, removed: nodeOf(removed) };
  return taken === undefined ? NO_CHANGES : { taken, removed };
}

/** Several items with the same key cannot be distinguished, so they count as one value. */
function compareItems({ item }: ListType, before: readonly unknown[], after: readonly unknown[]): Changes {
  if (before.length > 1 && after.length > 1)
    return deepEqual(before, after) ? NO_CHANGES : { taken: LEAF, removed: undefined };
  if (before.length > 1) return { taken: everythingIn(item, after[0]), removed: LEAF };
  if (after.length > 1)
    return { taken: LEAF, removed: before.length === 0 ? undefined : everythingIn(item, before[0]) };
  return before.length === 0
    ? { taken: everythingIn(item, after[0]), removed: undefined }
    : compareValues(item, before[0], after[0]);
}

/** Groups items by path element, in order of first appearance. Items without a valid path element have no owner. */
function indexItems(type: ListType, items: readonly unknown[]): ReadonlyMap<string, readonly unknown[]> {
  const index = new Map<string, unknown[]>();
  for (const item of items) {
    const element = elementOf(type, item);
    if (typeof element !== 'string') continue;
    const same = index.get(element);
    if (same === undefined) index.set(element, [item]);
    else same.push(item);
  }
  return index;
}

function recentOf(type: MergeType): RecentNodes {
  let recent = recentNodes.get(type);
  if (recent === undefined) recentNodes.set(type, (recent = []));
  return recent;
}

function emptyOf({ type }: MergeField): unknown {
  if (type.form === 'whole') return type.schema.form === 'struct' ? NOTHING : null;
  return type.form === 'struct' || type.form === 'map' ? NOTHING : type.form === 'list' ? EMPTY_LIST : null;
}

function fieldsOf(value: unknown): Fields {
  return isPlainObject(value) ? value : NOTHING;
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : EMPTY_LIST;
}
