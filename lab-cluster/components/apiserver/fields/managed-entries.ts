// Lists of managedFields entries: decodes what a client sent, sorts the entries, limits their number, and shares equal
// ones.
// Models apimachinery/pkg/util/managedfields/internal (managedfields, capmanagers).
import { ManagedFieldsList } from '../../../api/shared/object/managed-fields.ts';
import type { ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import { type FieldSet, LEAF, nodeOf, SELF, union } from './field-set.ts';
import { parseElement, spellElement } from './path-element.ts';

/** An entry with all the fields of a stored one. */
export interface OwnerEntry extends ManagedFieldsEntry {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  readonly fieldsV1: FieldSet;
}

export type Owner = Omit<OwnerEntry, 'fieldsV1' | 'fieldsType' | 'time'>;

/** Models DefaultMaxUpdateManagers. */
const UPDATE_MANAGER_LIMIT = 10;
const OLD_UPDATES_MANAGER = 'ancient-changes';
const MAX_DEPTH = 200;

/**
 * Creates the fields in the order in which Go writes them. Each layout has its own literal, because V8 gives objects
 * built by spreading a hidden class each.
 */
export function entryOf(owner: Owner, time: string | undefined, fieldsV1: FieldSet): OwnerEntry {
  const { manager, operation, apiVersion, subresource } = owner;
  const fieldsType = 'FieldsV1';
  if (time === undefined) {
    if (subresource === undefined) return { manager, operation, apiVersion, fieldsType, fieldsV1 };
    return { manager, operation, apiVersion, fieldsType, fieldsV1, subresource };
  }
  if (subresource === undefined) return { manager, operation, apiVersion, time, fieldsType, fieldsV1 };
  return { manager, operation, apiVersion, time, fieldsType, fieldsV1, subresource };
}

/**
 * Whether both are the same owner. For an apply the version does not matter, because each manager has one entry for
 * applies.
 */
export function isSameOwner(entry: Owner, owner: Owner): boolean {
  return (
    entry.manager === owner.manager &&
    entry.operation === owner.operation &&
    (entry.operation === 'Apply' || entry.apiVersion === owner.apiVersion) &&
    entry.subresource === owner.subresource
  );
}

/** Undefined without entries, because an object without owners has no list. */
export function listOf(entries: readonly OwnerEntry[]): ManagedFieldsList | undefined {
  if (entries.length === 0) return undefined;
  const list = new ManagedFieldsList(entries.length);
  for (let index = 0; index < entries.length; index++) list[index] = entries[index] as OwnerEntry;
  return isSorted(entries)
    ? list
    : (list.sort((one, other) => compareEntries(one as OwnerEntry, other as OwnerEntry)) as ManagedFieldsList);
}

function isSorted(entries: readonly OwnerEntry[]): boolean {
  for (let index = 1; index < entries.length; index++) {
    if (compareEntries(entries[index - 1] as OwnerEntry, entries[index] as OwnerEntry) > 0) return false;
  }
  return true;
}

function compareEntries(one: OwnerEntry, other: OwnerEntry): number {
  return (
    order(one.operation, other.operation) ||
    secondOf(one) - secondOf(other) ||
    order(one.manager, other.manager) ||
    order(one.apiVersion, other.apiVersion) ||
    order(one.subresource ?? '', other.subresource ?? '')
  );
}

function secondOf({ time }: OwnerEntry): number {
  return time === undefined ? Number.MIN_SAFE_INTEGER : Math.floor(dateOf(time) / 1_000_000);
}

function order(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

/** If too many managers have updated an object, merges the oldest entries. */
export function capUpdates(entries: readonly OwnerEntry[]): readonly OwnerEntry[] {
  if (entries.length <= UPDATE_MANAGER_LIMIT) return entries;
  const updates = entries.filter((entry) => entry.operation === 'Update');
  if (updates.length <= UPDATE_MANAGER_LIMIT) return entries;
  const oldest = updates.toSorted(
    (one, other) => secondOf(one) - secondOf(other) || order(identity(one), identity(other)),
  );
  const firstOfVersion = new Map<string, OwnerEntry>();
  const buckets = new Map<string, OwnerEntry>();
  const merged = new Set<OwnerEntry>();
  let count = updates.length;
  for (const entry of oldest) {
    if (count <= UPDATE_MANAGER_LIMIT) break;
    const { apiVersion } = entry;
    const first = firstOfVersion.get(apiVersion);
    if (first === undefined) {
      firstOfVersion.set(apiVersion, entry);
      continue;
    }
    merged.add(first).add(entry);
    const bucket = buckets.get(apiVersion) ?? first;
    const owner: Owner = { manager: OLD_UPDATES_MANAGER, operation: 'Update', apiVersion };
    buckets.set(apiVersion, entryOf(owner, entry.time, union(entry.fieldsV1, bucket.fieldsV1) ?? LEAF));
    count--;
  }
  return [...entries.filter((entry) => !merged.has(entry)), ...buckets.values()];
}

/** The key by which upstream sorts managers. Only their order matters. */
function identity({ manager, apiVersion, subresource }: OwnerEntry): string {
  return JSON.stringify({ manager, operation: 'Update', apiVersion, subresource });
}

/** Decodes the managedFields that a client sent. Undefined if they are invalid, which upstream treats like no list. */
export function decodeEntries(sent: unknown): readonly OwnerEntry[] | undefined {
  if (sent instanceof ManagedFieldsList) return sent as readonly ManagedFieldsEntry[] as readonly OwnerEntry[];
  if (!Array.isArray(sent)) return sent === undefined || sent === null ? [] : undefined;
  const entries: OwnerEntry[] = [];
  for (const item of sent as unknown[]) {
    const entry = decodeEntry(item);
    if (entry === undefined) return undefined;
    // Of several entries with the same owner, the last one counts.
    const at = entries.findIndex((other) => isSameOwner(other, entry));
    if (at < 0) entries.push(entry);
    else entries[at] = entry;
  }
  return entries;
}

function decodeEntry(item: unknown): OwnerEntry | undefined {
  if (typeof item !== 'object' || item === null) return undefined;
  const { manager = '', operation, apiVersion, time, fieldsType, fieldsV1, subresource }: ManagedFieldsEntry = item;
  if ((operation !== 'Apply' && operation !== 'Update') || typeof apiVersion !== 'string' || apiVersion === '')
    return undefined;
  if (fieldsType !== 'FieldsV1' || typeof manager !== 'string') return undefined;
  const set = fieldsV1 === undefined ? LEAF : readSet(fieldsV1, 0);
  if (set === undefined) return undefined;
  const owner: Owner = { manager, operation, apiVersion, ...(subresource === undefined ? {} : { subresource }) };
  return entryOf(owner, typeof time === 'string' ? time : undefined, set);
}

function readSet(value: unknown, depth: number): FieldSet | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || depth > MAX_DEPTH) return undefined;
  const children: Record<string, FieldSet> = {};
  for (const [key, inner] of Object.entries(value)) {
    const set = readSet(inner, depth + 1);
    const element = key === SELF ? SELF : canonicalKey(key);
    if (set === undefined || element === undefined) return undefined;
    children[element] = set;
  }
  return nodeOf(children);
}

function canonicalKey(key: string): string | undefined {
  const element = parseElement(key);
  return element === undefined ? undefined : spellElement(element);
}
