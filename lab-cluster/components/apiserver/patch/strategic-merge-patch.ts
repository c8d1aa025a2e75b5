// Strategic merge patch: lists that have a merge key are merged item by item instead of being replaced.
// Models apimachinery/pkg/util/strategicpatch, on immutable values. Unchanged parts are shared with the original.
import type { Kind } from '../../../api/kind.ts';
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import {
  type FieldSchema,
  type StructSchema,
  structOfKind,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { inElementOrder } from './element-order.ts';
import { goValue } from './go-value.ts';
import {
  BAD_ELEMENT_ORDER,
  BAD_RETAIN_KEYS,
  badDirective,
  badType,
  goTypeOf,
  noMergeKey,
  PatchProblem,
} from './patch-problem.ts';

type Json = Readonly<Record<string, unknown>>;
type List = readonly unknown[];

const DIRECTIVE = '$patch';
const RETAIN_KEYS = '$retainKeys';
const DELETE_FROM = '$deleteFromPrimitiveList/';
const ELEMENT_ORDER = '$setElementOrder/';

const NO_KEYS: ReadonlySet<string> = new Set();

/** The kind's schema decides which lists have merge keys. */
export function strategicMergePatch(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  target: Json,
  patch: unknown,
): Result<Json> {
  if (!isPlainObject(patch))
    return {
      ok: false,
      status: badRequest('json: cannot unmarshal array into Go value of type map[string]interface {}'),
    };
  const result = mergeMap(target, patch, structOfKind(kind));
  return result instanceof PatchProblem ? { ok: false, status: result.status() } : { ok: true, value: result };
}

/**
 * After `delete`, V8 stores an object as a hash table, which is larger and slower. So the first removals make a copy
 * instead.
 */
const MAX_COPIES = 3;

/** A map that is copied when it changes for the first time. */
class Draft {
  readonly #base: Json;
  #copy: Record<string, unknown> | undefined;
  #removals = 0;

  constructor(base: Json) {
    this.#base = base;
  }

  get value(): Json {
    return this.#copy ?? this.#base;
  }

  set(key: string, value: unknown): void {
    if (this.value[key] !== value) (this.#copy ??= { ...this.#base })[key] = value;
  }

  remove(key: string): void {
    if (!Object.hasOwn(this.value, key)) return;
    if (this.#copy !== undefined && ++this.#removals > MAX_COPIES) return void delete this.#copy[key];
    const { [key]: _, ...rest } = this.value;
    this.#copy = rest;
  }
}

function mergeMap(base: Json, patch: Json, struct: StructSchema | undefined): Json | PatchProblem {
  for (const key in patch) if (key[0] === '$') return mergeWithDirectives(base, patch, struct);
  const draft = new Draft(base);
  for (const key in patch) {
    const problem = mergeField(draft, key, patch[key], struct?.fields[key]);
    if (problem !== undefined) return problem;
  }
  return draft.value;
}

function mergeWithDirectives(base: Json, patch: Json, struct: StructSchema | undefined): Json | PatchProblem {
  if (Object.hasOwn(patch, DIRECTIVE)) return directed(patch);
  const draft = new Draft(base);
  const retainProblem = retainKeys(draft, patch);
  if (retainProblem !== undefined) return retainProblem;
  const ordered = mergeOrderedLists(draft, patch, struct);
  if (ordered instanceof PatchProblem) return ordered;
  for (const key of Object.keys(patch)) {
    if (ordered.has(key)) continue;
    const isDirective = key.startsWith('$');
    if (isDirective && (key === RETAIN_KEYS || key.startsWith(ELEMENT_ORDER))) continue;
    const problem =
      isDirective && key.startsWith(DELETE_FROM)
        ? deleteFrom(draft, key.slice(DELETE_FROM.length), patch[key])
        : mergeField(draft, key, patch[key], struct?.fields[key]);
    if (problem !== undefined) return problem;
  }
  return draft.value;
}

/** Applies the directive `$patch` of a map, which replaces or deletes the old value. */
function directed(patch: Json): Json | PatchProblem {
  const { [DIRECTIVE]: directive, ...rest } = patch;
  if (directive === 'replace') return rest;
  return directive === 'delete' ? {} : badDirective(directive, patch);
}

function retainKeys(draft: Draft, patch: Json): PatchProblem | undefined {
  if (!Object.hasOwn(patch, RETAIN_KEYS)) return undefined;
  const retained = patch[RETAIN_KEYS];
  if (!Array.isArray(retained)) return BAD_RETAIN_KEYS;
  const isSet = (key: string): boolean =>
    key !== RETAIN_KEYS && patch[key] !== null && !key.startsWith(DELETE_FROM) && !key.startsWith(ELEMENT_ORDER);
  if (Object.keys(patch).some((key) => isSet(key) && !retained.includes(key))) return BAD_RETAIN_KEYS;
  for (const key of Object.keys(draft.value)) if (!retained.includes(key)) draft.remove(key);
  return undefined;
}

/** Merges the lists for which the patch gives an order. Returns their keys, or an error. */
function mergeOrderedLists(
  draft: Draft,
  patch: Json,
  struct: StructSchema | undefined,
): ReadonlySet<string> | PatchProblem {
  let done: Set<string> | undefined;
  for (const directive of Object.keys(patch)) {
    if (!directive.startsWith('$') || !directive.startsWith(ELEMENT_ORDER)) continue;
    const order = patch[directive];
    if (!Array.isArray(order)) return badType('list', order);
    const key = directive.slice(ELEMENT_ORDER.length);
    const present = draft.value[key];
    const given = patch[key];
    if (present !== undefined && !Array.isArray(present)) return badType('list', present);
    if (given !== undefined && given !== null && !Array.isArray(given)) return badType('list', given);
    if (given === null) continue;
    const field = struct?.fields[key];
    const mergeKey = mergeKeyOf(field) ?? '';
    (done ??= new Set()).add(key);
    const inOnePass = mergeInOrder(present, given, order, field);
    if (inOnePass !== undefined) {
      draft.set(key, sameItems(inOnePass, present) ? present : inOnePass);
      continue;
    }
    const problem = checkOrder((given ?? []) as List, order as List, mergeKey);
    if (problem !== undefined) return problem;
    if (present === undefined && given === undefined) continue;
    const merged =
      present === undefined
        ? withoutDirectives(given)
        : given === undefined
          ? present
          : mergeLists(present, given as List, field, unsorted);
    if (merged instanceof PatchProblem) return merged;
    const idOf = idBy(mergeKey);
    const list = inElementOrder(merged as List, order.map(idOf), (present ?? []) as List, idOf);
    draft.set(key, sameItems(list, present) ? present : list);
  }
  return done ?? NO_KEYS;
}

/** For longer lists, searching each item takes too long. */
const SHORT = 16;

/**
 * Merges the usual case in one pass: a short list of objects, whose order names each item of both lists once. Undefined
 * for other cases, and for errors.
 */
function mergeInOrder(
  present: List | undefined,
  given: List | undefined,
  order: List,
  field: FieldSchema | undefined,
): List | undefined {
  const key = mergeKeyOf(field);
  if (!key || present === undefined || given === undefined || order.length > SHORT) return undefined;
  const ids = idsOf(order, key);
  const presentIds = idsOf(present, key);
  const givenIds = idsOf(given, key);
  const merged: Json[] = [];
  let kept = 0;
  let next = 0;
  for (let index = 0; index < ids.length; index++) {
    const id = ids[index];
    if (id === undefined || ids.indexOf(id) < index) return undefined;
    const old = presentIds.includes(id) ? (present[presentIds.indexOf(id)] as Json) : undefined;
    const change = givenIds[next] === id ? (given[next++] as Json) : undefined;
    if (old !== undefined) kept++;
    const item =
      old === undefined || change === undefined ? (old ?? change) : mergeMap(old, change, innerStruct(field?.value));
    if (item === undefined || item instanceof PatchProblem || item[key] !== id) return undefined;
    merged.push(item);
  }
  return kept === present.length && next === given.length ? merged : undefined;
}

/** Undefined for items that are no objects, or that are directives. */
function idsOf(items: List, key: string): List {
  const ids: unknown[] = [];
  for (let at = 0; at < items.length; at++) {
    const item = items[at];
    ids.push(isPlainObject(item) && item[DIRECTIVE] === undefined ? item[key] : undefined);
  }
  return ids;
}

/** The items in the patch must have the order that the patch itself asks for. */
function checkOrder(given: List, order: List, mergeKey: string): PatchProblem | undefined {
  if (given.length === 0 || order.length === 0) return undefined;
  const idOf = idBy(mergeKey);
  const items = given.filter((item) => !(isPlainObject(item) && Object.hasOwn(item, DIRECTIVE)));
  let next = 0;
  for (const item of order) {
    if (mergeKey !== '' && !isPlainObject(item)) return BAD_ELEMENT_ORDER;
    if (next < items.length && idOf(items[next]) === idOf(item)) next++;
  }
  if (next === items.length) return undefined;
  return new PatchProblem(
    `The order in patch list:\n${goValue(given)}\n doesn't match $setElementOrder list:\n${goValue(order)}\n`,
  );
}

function deleteFrom(draft: Draft, key: string, doomed: unknown): PatchProblem | undefined {
  const present = draft.value[key];
  if (doomed === null) {
    draft.remove(key);
    return undefined;
  }
  if (!Array.isArray(present)) return undefined;
  if (!Array.isArray(doomed)) return badType('list', doomed);
  const remaining = present.filter((item) => !doomed.includes(item));
  if (remaining.length < present.length) draft.set(key, remaining);
  return undefined;
}

function mergeField(
  draft: Draft,
  key: string,
  value: unknown,
  field: FieldSchema | undefined,
): PatchProblem | undefined {
  if (value === null || value === undefined) {
    draft.remove(key);
    return undefined;
  }
  if (typeof value !== 'object') {
    draft.set(key, value);
    return undefined;
  }
  const present = Object.hasOwn(draft.value, key) ? draft.value[key] : undefined;
  const merged = mergeValue(present, value, field);
  if (merged instanceof PatchProblem) return merged;
  if (merged === undefined) draft.remove(key);
  else draft.set(key, merged);
  return undefined;
}

/** Undefined if the patch's value is a directive that leaves nothing. */
function mergeValue(present: unknown, value: unknown, field: FieldSchema | undefined): unknown {
  const isReplaced = field?.go.marks.replace !== undefined;
  if (isPlainObject(present) && isPlainObject(value) && !isReplaced)
    return mergeMap(present, value, innerStruct(field?.value));
  if (Array.isArray(present) && Array.isArray(value)) return mergeLists(present, value, field);
  return present === value ? present : withoutDirectives(value);
}

/** Removes nulls and directives from a new value, because they only matter when merging. */
function withoutDirectives(value: unknown): unknown {
  if (!hasDirectives(value)) return value;
  if (Array.isArray(value)) return (value as List).map(withoutDirectives).filter((item) => item !== undefined);
  if (!isPlainObject(value)) return value;
  if (Object.hasOwn(value, DIRECTIVE)) return undefined;
  const result: Record<string, unknown> = {};
  for (const key of Object.keys(value)) {
    const inner = value[key];
    const rest = inner === null ? undefined : withoutDirectives(inner);
    if (rest !== undefined) result[key] = rest;
  }
  return result;
}

/** Also true for values with nulls. */
function hasDirectives(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return value === null || value === undefined;
  if (Array.isArray(value)) return value.some(hasDirectives);
  for (const key in value) if (key === DIRECTIVE || hasDirectives((value as Json)[key])) return true;
  return false;
}

/**
 * The key that identifies the items of a list. It is '' for sets of plain values, and undefined for lists that are
 * replaced.
 */
function mergeKeyOf(field: FieldSchema | undefined): string | undefined {
  return field?.value.form === 'list' ? field.go.marks.merge : undefined;
}

function innerStruct(value: ValueSchema | undefined): StructSchema | undefined {
  if (value === undefined || value.form === 'scalar') return undefined;
  return value.form === 'struct' ? value.struct : innerStruct(value.item);
}

/** For lists that are sorted afterwards. */
const unsorted: typeof inElementOrder = (items) => items;

function mergeLists(
  present: List,
  patch: List,
  field: FieldSchema | undefined,
  arrange = inElementOrder,
): List | PatchProblem {
  const key = mergeKeyOf(field);
  if (key === undefined) return deepEqual(present, patch) ? present : patch;
  if (present.length === 0 && patch.length === 0) return present;
  const type = goTypeOf(present.length > 0 ? present[0] : patch[0]);
  const isOther = (item: unknown): boolean => goTypeOf(item) !== type;
  if (present.some(isOther) || patch.some(isOther))
    return new PatchProblem(`list element types are not identical: ${goValue([present, patch])}`);
  const merged = isPlainObject(present[0] ?? patch[0])
    ? mergeItems(present as readonly Json[], patch as readonly Json[], key, field, arrange)
    : mergeScalars(present, patch, arrange);
  return merged instanceof PatchProblem || !sameItems(merged, present) ? merged : present;
}

function mergeScalars(present: List, patch: List, arrange: typeof inElementOrder): List {
  const idOf = (item: unknown): unknown => item;
  return arrange([...new Set([...present, ...patch])], patch, present, idOf);
}

function mergeItems(
  present: readonly Json[],
  patch: readonly Json[],
  key: string,
  field: FieldSchema | undefined,
  arrange: typeof inElementOrder,
): List | PatchProblem {
  const special = applyItemDirectives(present, patch, key);
  if (special instanceof PatchProblem) return special;
  const { base, items } = special;
  const merged: Json[] = [...base];
  const places = new Map<unknown, number>();
  // Backwards, so that the first of several items with the same key counts.
  for (let at = merged.length - 1; at >= 0; at--) places.set(merged[at]?.[key], at);
  for (const item of items) {
    const id = item[key];
    if (id === undefined) return noMergeKey(item, key);
    const at = places.get(id);
    if (at === undefined) {
      places.set(id, merged.length);
      merged.push(item);
      continue;
    }
    const next = mergeMap(merged[at] as Json, item, innerStruct(field?.value));
    if (next instanceof PatchProblem) return next;
    merged[at] = next;
  }
  const withoutKey = merged.find((item) => item[key] === undefined);
  if (withoutKey !== undefined) return noMergeKey(withoutKey, key);
  const idOf = idBy(key);
  return arrange(merged, items.map(idOf), base, idOf);
}

interface Special {
  readonly base: readonly Json[];
  readonly items: readonly Json[];
}

/** Applies items with a directive, which delete one item or replace the whole list. */
function applyItemDirectives(present: readonly Json[], patch: readonly Json[], key: string): Special | PatchProblem {
  if (!patch.some((item) => Object.hasOwn(item, DIRECTIVE))) return { base: present, items: patch };
  const deleted = new Set<unknown>();
  let replaces = false;
  const items: Json[] = [];
  for (const item of patch) {
    const directive = item[DIRECTIVE];
    if (!Object.hasOwn(item, DIRECTIVE)) {
      items.push(item);
    } else if (directive === 'delete') {
      const id = item[key];
      if (id === undefined) return noMergeKey(item, key);
      deleted.add(id);
    } else if (directive === 'replace') {
      replaces = true;
    } else if (directive === 'merge') {
      return new PatchProblem('merging lists cannot yet be specified in the patch');
    } else {
      return badDirective(directive, item);
    }
  }
  if (replaces) return { base: items, items: [] };
  return { base: deleted.size === 0 ? present : present.filter((candidate) => !deleted.has(candidate[key])), items };
}

function idBy(mergeKey: string): (item: unknown) => unknown {
  return mergeKey === '' ? (item) => item : (item) => (isPlainObject(item) ? item[mergeKey] : item);
}

function sameItems(list: List, present: unknown): boolean {
  return (
    Array.isArray(present) && list.length === present.length && list.every((item, index) => item === present[index])
  );
}
