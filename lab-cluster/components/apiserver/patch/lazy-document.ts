// Prints a patched object like the patch library of upstream, for errors that quote it. The library keeps each part as
// text until an operation needs its fields. Parts that were opened are printed with sorted fields. Others stay as they
// were: the object in Go's order, values of the patch as sent. Models evanphx/json-patch lazyNode, MergePatch and
// Patch.Apply.
import type { Kind } from '../../../api/kind.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { structOfKind, type ValueSchema } from '../../../api/shared/schema/schema-types.ts';
import { objectText, valueText } from '../../../api/shared/go/json-text.ts';
import { applyOperation, type PatchTarget } from '../../../base/text/patch-operations.ts';

interface Lazy {
  readonly value: unknown;
  /** Only the parts of the stored object have one. */
  readonly schema?: ValueSchema | undefined;
  /** Takes the place of `value` once that has been opened. */
  parts?: Lazy[] | Map<string, Lazy> | undefined;
}

export interface PatchOperation {
  readonly op: string;
  readonly path: string;
  readonly from?: string;
  readonly value?: unknown;
}

/** The text of an object after a merge patch. */
export function mergePatchedText(kind: Kind, object: unknown, patch: unknown): string {
  return printed(merged(storedRoot(kind, object), { value: patch }));
}

/** The text of an object after JSON patch operations, all of which must be applicable. */
export function jsonPatchedText(kind: Kind, object: unknown, operations: readonly PatchOperation[]): string {
  const target: PatchTarget<Lazy> = {
    root: storedRoot(kind, object),
    absent: { value: null },
    partsOf: open,
    // The tests are known to pass, but a comparison opens all that it compares.
    isEqual(lazy) {
      openThroughout(lazy);
      return true;
    },
    // The library copies a value as text, so the copy is not opened.
    copy: (lazy) => ({ node: { value: JSON.parse(printed(lazy)) } }),
  };
  open(target.root);
  for (const { op, path, from, value = null } of operations)
    applyOperation(target, { op, path, from, value: { value } });
  return printed(target.root);
}

function storedRoot(kind: Kind, value: unknown): Lazy {
  if (kind.custom !== undefined) return { value: JSON.parse(objectText(value as object)) };
  const struct = structOfKind(kind);
  return { value, schema: struct === undefined ? undefined : { form: 'struct', struct, goType: struct.goName } };
}

/** Opens a value one level deep. Undefined for a scalar. */
function open(lazy: Lazy): Lazy['parts'] {
  const { value, schema } = lazy;
  const part = (inner: unknown, key?: string): Lazy => ({ value: inner, schema: schemaWithin(schema, key) });
  if (Array.isArray(value)) lazy.parts ??= value.map((item) => part(item));
  else if (isPlainObject(value))
    lazy.parts ??= new Map(Object.entries(value).map(([key, inner]) => [key, part(inner, key)]));
  return lazy.parts;
}

function openThroughout(lazy: Lazy): void {
  for (const part of open(lazy)?.values() ?? []) openThroughout(part);
}

function schemaWithin(schema: ValueSchema | undefined, key: string | undefined): ValueSchema | undefined {
  if (schema === undefined || schema.form === 'scalar') return undefined;
  return schema.form === 'struct' ? schema.struct.fields[key ?? '']?.value : schema.item;
}

function merged(current: Lazy, patch: Lazy): Lazy {
  const fields = open(current);
  if (!(fields instanceof Map)) return withoutNulls(patch);
  const changes = isPlainObject(patch.value) ? open(patch) : undefined;
  if (!(changes instanceof Map)) return patch;
  for (const [key, change] of changes) {
    const before = fields.get(key);
    if (change.value === null) fields.delete(key);
    else fields.set(key, before === undefined ? withoutNulls(change) : merged(before, change));
  }
  return current;
}

/** Removes the nulls from a value that replaces nothing, where they have no meaning. */
function withoutNulls(lazy: Lazy): Lazy {
  const parts = open(lazy);
  if (parts instanceof Map) for (const [key, { value }] of parts) if (value === null) parts.delete(key);
  for (const part of parts?.values() ?? []) withoutNulls(part);
  return lazy;
}

function printed({ value, schema, parts }: Lazy): string {
  if (parts === undefined) return valueText(value ?? null, schema);
  if (Array.isArray(parts)) return `[${parts.map(printed).join(',')}]`;
  const fields = [...parts].sort(([left], [right]) => (left < right ? -1 : 1));
  return `{${fields.map(([key, part]) => `${valueText(key, undefined)}:${printed(part)}`).join(',')}}`;
}
