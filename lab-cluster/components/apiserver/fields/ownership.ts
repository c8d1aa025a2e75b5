// Computes the field owners after a write that is no apply: the writer gets the fields that it changed, and other
// managers lose them.
// Models apimachinery/pkg/util/managedfields/internal: fieldmanager, managedfieldsupdater, stripmeta and
// skipnonapplied.
import { ManagedFieldsList } from '../../../api/shared/object/managed-fields.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import { type Changes, compareObjects } from './compare.ts';
import { difference, type FieldSet, isLeaf, union } from './field-set.ts';
import {
  capUpdates,
  decodeEntries,
  entryOf,
  isSameOwner,
  listOf,
  type Owner,
  type OwnerEntry,
} from './managed-entries.ts';
import type { RootType } from './merge-type.ts';
import { fieldElement } from './path-element.ts';
import { LayoutCache } from './layout.ts';

export interface Writer extends Owner {
  readonly time: string | undefined;
}

const NO_OBJECT = Object.freeze({});
const NONE: readonly OwnerEntry[] = [];

/** Fields that have no owner. */
const UNOWNED: FieldSet = Object.freeze({
  [fieldElement('apiVersion')]: NO_OBJECT,
  [fieldElement('kind')]: NO_OBJECT,
  [fieldElement('metadata')]: Object.freeze({
    '.': NO_OBJECT,
    ...Object.fromEntries(
      [
        'name',
        'namespace',
        'creationTimestamp',
        'selfLink',
        'uid',
        'clusterName',
        'generation',
        'managedFields',
        'resourceVersion',
      ].map((name) => [fieldElement(name), NO_OBJECT]),
    ),
  }),
});

export function withoutUnowned(set: FieldSet | undefined): FieldSet | undefined {
  for (const element in UNOWNED) if (set?.[element] !== undefined) return difference(set, UNOWNED);
  return set;
}

/** The owners of a new object. `reset` names the top-level field that the kind's strategy resets. */
export function ownersOfNew(
  type: RootType,
  object: object,
  writer: Writer,
  reset: string | undefined,
): ManagedFieldsList | undefined {
  let known = fieldsOfNew.get(type);
  if (known === undefined || known.reset !== reset)
    fieldsOfNew.set(type, (known = { reset, cache: new LayoutCache() }));
  const changes = known.cache.get(object, () => compareObjects(type, NO_OBJECT, object, reset));
  return updatedList(NONE, undefined, changes, writer);
}

const fieldsOfNew = new WeakMap<
  RootType,
  { readonly reset: string | undefined; readonly cache: LayoutCache<Changes> }
>();

/**
 * The owners of an object after an update. `sent` is the list in the request: clients may edit the list with the whole
 * object, but not through a subresource.
 */
export function ownersAfterUpdate(
  type: RootType,
  existing: KubeObject,
  next: KubeObject,
  sent: unknown,
  writer: Writer,
): ManagedFieldsList | undefined {
  const live = existing.metadata.managedFields;
  const base = baseEntries(live, sent, writer.subresource);
  // Without recorded owners, nothing is known about earlier writes. Tracking then begins with the first apply.
  if (base.length === 0) return undefined;
  return updatedList(base, live, compareObjects(type, existing, next), writer);
}

export function baseEntries(
  live: readonly ManagedFieldsEntry[] | undefined,
  sent: unknown,
  subresource: string | undefined,
): readonly OwnerEntry[] {
  if (subresource !== undefined || sent === live) return decodeEntries(live) ?? NONE;
  if (isReset(sent)) return NONE;
  const entries = decodeEntries(sent);
  // Clients that do not know about owners send no list. This must not remove the owners.
  return entries === undefined || entries.length === 0 ? (decodeEntries(live) ?? NONE) : entries;
}

function isReset(sent: unknown): boolean {
  if (!Array.isArray(sent) || sent.length > 1) return false;
  const [only]: unknown[] = sent;
  return only === undefined || (typeof only === 'object' && only !== null && Object.keys(only).length === 0);
}

interface Update extends Changes {
  readonly base: readonly OwnerEntry[];
  readonly writer: Writer;
  readonly list: ManagedFieldsList | undefined;
}

/** Caches the last results, because many objects go through the same changes in the same second. */
const recent = { time: undefined as string | undefined, updates: [] as Update[], count: 0 };
const RECENT_LIMIT = 16;

/** `elsewhere` has the changes in other versions than the writer's. */
export function updatedList(
  base: readonly OwnerEntry[],
  live: readonly ManagedFieldsEntry[] | undefined,
  changes: Changes,
  writer: Writer,
  elsewhere?: ReadonlyMap<string, Changes>,
): ManagedFieldsList | undefined {
  if (elsewhere !== undefined) return listOf(capUpdates(updatedEntries(base, changes, writer, elsewhere)));
  const { taken, removed } = changes;
  if (taken === undefined && removed === undefined && base instanceof ManagedFieldsList) return base;
  const known = findRecent(base, taken, removed, writer);
  if (known !== undefined) return known.list;
  const entries = updatedEntries(base, changes, writer);
  const list = entries === base && base instanceof ManagedFieldsList ? base : listOf(capUpdates(entries));
  const result = list !== undefined && isSameList(list, live) ? (live as ManagedFieldsList) : list;
  // Only updates of the same second can have the same result.
  if (recent.time !== writer.time) recent.count = 0;
  recent.time = writer.time;
  recent.updates[recent.count++ % RECENT_LIMIT] = { base, taken, removed, writer, list: result };
  return result;
}

function findRecent(
  base: readonly OwnerEntry[],
  taken: FieldSet | undefined,
  removed: FieldSet | undefined,
  writer: Writer,
): Update | undefined {
  if (recent.time !== writer.time) return undefined;
  for (let at = Math.min(recent.count, RECENT_LIMIT) - 1; at >= 0; at--) {
    const update = recent.updates[at] as Update;
    if (update.base === base && update.taken === taken && update.removed === removed && isSameWriter(update, writer))
      return update;
  }
  return undefined;
}

function isSameWriter({ writer }: Update, other: Writer): boolean {
  return (
    writer.manager === other.manager &&
    writer.subresource === other.subresource &&
    writer.apiVersion === other.apiVersion
  );
}

function isSameList(list: readonly ManagedFieldsEntry[], live: readonly ManagedFieldsEntry[] | undefined): boolean {
  if (!(live instanceof ManagedFieldsList) || live.length !== list.length) return false;
  for (let index = 0; index < list.length; index++) if (list[index] !== live[index]) return false;
  return true;
}

function updatedEntries(
  base: readonly OwnerEntry[],
  changes: Changes,
  writer: Writer,
  elsewhere?: ReadonlyMap<string, Changes>,
): readonly OwnerEntry[] {
  const changed = withoutUnowned(changes.taken);
  const entries: OwnerEntry[] = [];
  let mine: OwnerEntry | undefined;
  for (const entry of base) {
    const { taken, removed } = elsewhere?.get(entry.apiVersion) ?? changes;
    const before = isLeaf(entry.fieldsV1) ? undefined : entry.fieldsV1;
    const isMine = isSameOwner(entry, writer);
    const remaining = difference(isMine ? before : difference(before, taken), removed);
    if (isMine) {
      mine = entry;
      const set = union(remaining, changed);
      if (set !== undefined)
        entries.push(
          changed === undefined
            ? remaining === before
              ? entry
              : entryOf(entry, entry.time, set)
            : updatedEntry(entry, writer, set),
        );
    } else if (remaining !== undefined) {
      entries.push(remaining === before ? entry : entryOf(entry, entry.time, remaining));
    }
  }
  if (mine === undefined && changed !== undefined) entries.push(entryOf(writer, writer.time, changed));
  return entries;
}

function updatedEntry(entry: OwnerEntry, writer: Writer, set: FieldSet): OwnerEntry {
  return entry.fieldsV1 === set && entry.time === writer.time ? entry : entryOf(writer, writer.time, set);
}
