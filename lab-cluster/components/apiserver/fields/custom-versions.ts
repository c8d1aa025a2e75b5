// The owners of a custom object may have written it in different versions, and its schema may have changed since. So
// each owner's fields are compared in that owner's version. Models structured-merge-diff/merge/update.go and
// typed/reconcile_schema.go.
import { schemaOf, versionNamed } from '../../../api/custom/versions.ts';
import type { CustomKind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type Changes, compareObjects } from './compare.ts';
import { type FieldSet, isLeaf, LEAF, nodeOf, SELF, union } from './field-set.ts';
import { resourceType } from './kind-type.ts';
import { entryOf, type OwnerEntry } from './managed-entries.ts';
import type { MergeType, ObjectType } from './merge-type.ts';
import { type LastApplied, withoutDangling, withoutLast, withOwnedBack } from './prune.ts';
import { typeAt } from './to-field-set.ts';
import { fitsType, typedProblem } from './typed-problems.ts';

type Json = Readonly<Record<string, unknown>>;

/** Calls the definition's conversion webhook. */
export type Convert = (object: KubeObject, apiVersion: string) => Task<Result<KubeObject>>;

/** Each method returns a text in place of its result if the object has no valid form in some version. */
export class OwnerVersions {
  readonly #custom: CustomKind;
  readonly #convert: Convert;

  constructor(custom: CustomKind, convert: Convert) {
    this.#custom = custom;
    this.#convert = convert;
  }

  /** The entries as the present schemas see them. `live` must fit the type of its own version. */
  *reconciled(entries: readonly OwnerEntry[], live: object): Task<readonly OwnerEntry[] | string> {
    for (const apiVersion of versionsOf(entries)) {
      const converted = yield* this.#inVersion(live, apiVersion);
      if (typeof converted === 'string') return converted;
    }
    const next = entries.map((entry) => {
      const set = reconciledSet(this.#type(entry.apiVersion), entry.fieldsV1);
      return set === entry.fieldsV1 ? entry : entryOf(entry, entry.time, set);
    });
    return next.every((entry, at) => entry === entries[at]) ? entries : next;
  }

  /** The changes in each version of the entries, but that of the objects. */
  *changes(entries: readonly OwnerEntry[], before: object, after: object): Task<ReadonlyMap<string, Changes> | string> {
    const changes = new Map<string, Changes>();
    for (const apiVersion of versionsOf(entries)) {
      if (apiVersion === (after as KubeObject).apiVersion) continue;
      const old = yield* this.#inVersion(before, apiVersion);
      if (typeof old === 'string') return `failed to convert old object: ${old}`;
      const next = yield* this.#inVersion(after, apiVersion);
      if (typeof next === 'string') return `failed to convert new object: ${next}`;
      changes.set(apiVersion, compareObjects(this.#type(apiVersion), old, next));
    }
    return changes;
  }

  /** Like `prune`. `owners` includes the manager that applies, with its new fields. */
  *pruned(merged: Json, last: OwnerEntry, owners: readonly OwnerEntry[]): Task<Json | string> {
    const start = yield* this.#inVersion(merged, last.apiVersion);
    if (typeof start === 'string') return `failed to convert merged object to last applied version: ${start}`;
    const applied: LastApplied = { type: this.#type(last.apiVersion), fields: last.fieldsV1 };
    let pruned: Json | string = withoutLast(start, applied) as Json;
    const versions = versionsOf(owners);
    for (const apiVersion of new Set([last.apiVersion, ...versions])) {
      if (!versions.includes(apiVersion)) continue;
      const whole = yield* this.#inVersion(start, apiVersion);
      if (typeof whole === 'string')
        return `failed add back owned items: failed to convert merged object at version ${apiVersion}: ${whole}`;
      pruned = yield* this.#inVersion(pruned, apiVersion);
      if (typeof pruned === 'string')
        return `failed add back owned items: failed to convert pruned object at version ${apiVersion}: ${pruned}`;
      const managed = owners.reduce<FieldSet | undefined>(
        (all, one) => (one.apiVersion === apiVersion ? union(all, one.fieldsV1) : all),
        undefined,
      );
      pruned = withOwnedBack(this.#type(apiVersion), whole, pruned, managed) as Json;
    }
    pruned = yield* this.#inVersion(pruned, last.apiVersion);
    if (typeof pruned === 'string')
      return `failed add back dangling items: failed to convert pruned object to last applied version: ${pruned}`;
    return yield* this.#inVersion(withoutDangling(start, pruned, applied) as Json, String(merged['apiVersion']));
  }

  #type(apiVersion: string): ObjectType {
    return resourceType(schemaOf(versionNamed(this.#custom.spec, apiVersion)));
  }

  /**
   * Unlike the conversion of a stored object, this one keeps fields that the other version lacks, and fails because of
   * them.
   */
  *#inVersion(object: object, apiVersion: string): Task<Json | string> {
    const { spec } = this.#custom;
    if ((object as KubeObject).apiVersion === apiVersion) return object as Json;
    if (versionNamed(spec, apiVersion) === undefined)
      return `request to convert CR to an invalid group/version: ${apiVersion}`;
    let converted: object = { ...object, apiVersion };
    if (spec.conversion?.strategy === 'Webhook') {
      // Pruning can remove the metadata for a moment. Upstream then rejects the webhook's answer, by accident.
      const { metadata } = object as Json;
      const answer = yield* this.#convert({ ...object, metadata: metadata ?? {} } as KubeObject, apiVersion);
      if (!answer.ok) return answer.status.message ?? '';
      converted = isPlainObject(metadata) ? answer.value : { ...answer.value, metadata };
    }
    const type = this.#type(apiVersion);
    return (fitsType(type, converted) ? undefined : typedProblem(type, converted, 'stored')) ?? (converted as Json);
  }
}

function versionsOf(entries: readonly OwnerEntry[]): readonly string[] {
  return [...new Set(entries.map(({ apiVersion }) => apiVersion))];
}

/** The sets that are known to fit a type. Most objects of a kind share their sets. */
const fitting = new WeakMap<FieldSet, MergeType>();

/** The owner of a part of a list or object that has become atomic owns all of it. */
function reconciledSet(type: MergeType, set: FieldSet): FieldSet {
  if (isLeaf(set) || fitting.get(set) === type) return set;
  if (type.form === 'atomic')
    return type.inner.form === 'object' && !type.isList && isSchemaless(type.inner) ? set : LEAF;
  let changed: Record<string, FieldSet> | undefined;
  for (const [element, child] of Object.entries(set)) {
    const inner = element === SELF ? undefined : typeAt(type, element);
    const next = inner === undefined ? child : reconciledSet(inner, child);
    if (next !== child) (changed ??= { ...set })[element] = next;
  }
  if (changed !== undefined) return nodeOf(changed);
  fitting.set(set, type);
  return set;
}

function isSchemaless({ fields, rest }: ObjectType): boolean {
  return fields.size === 0 && rest?.form === 'object' && rest.isUntyped;
}
