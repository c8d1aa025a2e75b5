// Server-side apply: merges a configuration into the live object, and removes what its manager no longer applies.
// Returns the object with its new field owners, or the conflicts.
// Models apimachinery/pkg/util/managedfields/internal (structuredmerge, skipnonapplied) and structured-merge-diff/merge
// Apply.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { ManagedFieldsList } from '../../../api/shared/object/managed-fields.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Changes, compareObjects } from './compare.ts';
import { difference, type FieldSet, intersection, union } from './field-set.ts';
import { decodeEntries, entryOf, isSameOwner, listOf, type OwnerEntry } from './managed-entries.ts';
import { mergeValues } from './merge-values.ts';
import type { RootType } from './merge-type.ts';
import { withoutUnowned, type Writer } from './ownership.ts';
import { prune } from './prune.ts';
import { withoutReset, withoutResetFields } from './reset-fields.ts';
import { toFieldSet } from './to-field-set.ts';

type Json = Readonly<Record<string, unknown>>;

export interface Conflict {
  readonly owner: OwnerEntry;
  readonly fields: FieldSet;
}

export type ApplyOutcome =
  | { readonly type: 'applied'; readonly object: Json; readonly owners: ManagedFieldsList | undefined }
  | { readonly type: 'conflicts'; readonly conflicts: readonly Conflict[] };

export interface ApplyRequest {
  readonly type: RootType;
  /** Undefined if the object does not exist yet. */
  readonly live: KubeObject | undefined;
  readonly config: Json;
  /** Its operation is Apply. */
  readonly writer: Writer;
  readonly reset: FieldSet | undefined;
  readonly force: boolean;
}

const NO_OBJECT: Json = Object.freeze({});
const BEFORE_FIRST_APPLY = 'before-first-apply';

/** Simplified: entries of another version are compared by the field names of this one. */
export function applyConfiguration(request: ApplyRequest): ApplyOutcome {
  const { type, live = NO_OBJECT, config, writer } = request;
  const entries = presentEntries(request);
  const mine = entries.find((entry) => isSameOwner(entry, writer));
  const managed = entries.reduce(
    (all, entry) => (entry === mine ? all : union(all, entry.fieldsV1)),
    appliedSet(request),
  );
  const merged = mergeValues(type, live, config);
  return settleOwners(
    request,
    entries,
    (mine === undefined ? merged : prune(merged, { type, fields: mine.fieldsV1 }, managed)) as Json,
  );
}

export function appliedSet({ type, config, reset }: ApplyRequest): FieldSet | undefined {
  return withoutReset(toFieldSet(type, config), reset);
}

/** Decides who owns the fields of the merged `object`. `elsewhere` has the changes in other versions. */
export function settleOwners(
  request: ApplyRequest,
  entries: readonly OwnerEntry[],
  object: Json,
  elsewhere?: ReadonlyMap<string, Changes>,
): ApplyOutcome {
  const { type, live: before = NO_OBJECT, writer, reset, force } = request;
  const mine = entries.find((entry) => isSameOwner(entry, writer));
  const others = entries.filter((entry) => entry !== mine);
  const changes = withoutResetFields(compareObjects(type, before, object), reset);
  const changesFor = ({ apiVersion }: OwnerEntry): Changes => elsewhere?.get(apiVersion) ?? changes;
  const conflicts = others.flatMap((owner) => {
    const fields = intersection(owner.fieldsV1, changesFor(owner).taken);
    return fields === undefined ? [] : [{ owner, fields }];
  });
  if (conflicts.length > 0 && !force) return { type: 'conflicts', conflicts };
  const next: OwnerEntry[] = [];
  for (const entry of others) {
    const { taken, removed } = changesFor(entry);
    const remaining = difference(difference(entry.fieldsV1, taken), removed);
    if (remaining !== undefined)
      next.push(remaining === entry.fieldsV1 ? entry : entryOf(entry, entry.time, remaining));
  }
  const applied = withoutUnowned(appliedSet(request));
  // An apply that changes nothing keeps the time of the last one.
  const time = deepEqual(before, object) ? mine?.time : writer.time;
  if (applied !== undefined) next.push(entryOf(writer, time, applied));
  return { type: 'applied', object, owners: listOf(next) };
}

/** If an object has no recorded owners, its fields count as owned by the manager `before-first-apply`. */
export function presentEntries({ type, live, writer, reset }: ApplyRequest): readonly OwnerEntry[] {
  if (live === undefined) return [];
  const entries = decodeEntries(live.metadata.managedFields) ?? [];
  if (entries.length > 0) return entries;
  const all = withoutUnowned(withoutReset(compareObjects(type, NO_OBJECT, live).taken, reset));
  return all === undefined
    ? []
    : [entryOf({ ...writer, manager: BEFORE_FIRST_APPLY, operation: 'Update' }, writer.time, all)];
}
