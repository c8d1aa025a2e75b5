// Adds the fields of a status that Go prints even when they are not set: numbers, texts and structs without omitempty.
import type { Kind } from '../../kind.ts';
import type { KubeObject } from '../object/object.ts';
import {
  type FieldSchema,
  type StructSchema,
  type ValueSchema,
  emptyOf,
  isAlwaysThere,
  structOfKind,
} from './schema-types.ts';

type Fields = Record<string, unknown>;

/** Changes the status of `object`, so callers must pass their own copy. */
export function fillStatus(kind: Pick<Kind, 'apiVersion' | 'kind'>, object: KubeObject): void {
  const field = structOfKind(kind)?.fields['status'];
  if (field !== undefined) fillValue(field.value, (object as unknown as Fields)['status']);
}

function fillValue(schema: ValueSchema, value: unknown): void {
  if (typeof value !== 'object' || value === null || schema.form === 'scalar') return;
  if (schema.form === 'struct') return fillStruct(schema.struct, value as Fields);
  if (schema.item.form === 'scalar') return;
  const items: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  // V8 needs much longer to optimise recursive functions with iterators.
  for (let at = 0; at < items.length; at++) fillValue(schema.item, items[at]);
}

function fillStruct(struct: StructSchema, object: Fields): void {
  const printed = printedFields.get(struct) ?? findPrintedFields(struct);
  for (let at = 0; at < printed.length; at++) {
    const field = printed[at] as FieldSchema;
    object[field.name] ??= zeroOf(field);
  }
  for (const key in object) {
    const value = object[key];
    const field = typeof value === 'object' ? struct.fields[key] : undefined;
    if (field !== undefined) fillValue(field.value, value);
  }
}

const printedFields = new WeakMap<StructSchema, readonly FieldSchema[]>();

function findPrintedFields(struct: StructSchema): readonly FieldSchema[] {
  const fields = Object.values(struct.fields).filter((field) => zeroOf(field) !== undefined);
  printedFields.set(struct, fields);
  return fields;
}

function zeroOf(field: FieldSchema): unknown {
  const { value, go } = field;
  if (value.form === 'scalar') return go.isPointer || go.omitEmpty ? undefined : emptyOf(value.scalar);
  if (!isAlwaysThere(field)) return undefined;
  return value.form === 'struct' ? {} : null;
}
