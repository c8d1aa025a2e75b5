// Prints an object as Go's types do: empty optional fields vanish, and structs and required fields appear even when
// they are empty.
import { canonicalQuantity } from '../../../api/shared/quantities/quantity.ts';
import {
  emptyOf,
  type FieldSchema,
  type StructSchema,
  structOfKind,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { isMap, type JsonMap, stringAt } from '../values.ts';

/** An object of an unknown kind stays as it is. */
export function typed(object: JsonMap): JsonMap {
  const struct = structOfKind({
    apiVersion: stringAt(object, 'apiVersion') ?? '',
    kind: stringAt(object, 'kind') ?? '',
  });
  return struct === undefined ? object : typedStruct(struct, object);
}

function typedStruct(struct: StructSchema, object: JsonMap): JsonMap {
  const entries = Object.values(struct.fields).map(
    (field) => [field.name, typedField(field, object[field.name] ?? undefined)] as const,
  );
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function typedField({ value: schema, go }: FieldSchema, value: unknown): unknown {
  if (value === undefined) {
    if (schema.form === 'struct' && !go.isPointer) return typedStruct(schema.struct, {});
    if (go.omitEmpty) return undefined;
    return schema.form === 'scalar' && !go.isPointer ? (emptyOf(schema.scalar) ?? null) : null;
  }
  const isEmpty =
    schema.form === 'scalar'
      ? value === emptyOf(schema.scalar)
      : schema.form !== 'struct' && Object.keys(value as object).length === 0;
  return isEmpty && go.omitEmpty && !go.isPointer ? undefined : typedValue(schema, value);
}

function typedValue(schema: ValueSchema, value: unknown): unknown {
  if (schema.form === 'scalar')
    return schema.scalar === 'Quantity' && (typeof value === 'string' || typeof value === 'number')
      ? canonicalQuantity(value)
      : value;
  if (schema.form === 'struct') return isMap(value) ? typedStruct(schema.struct, value) : value;
  if (Array.isArray(value)) return value.map((item) => typedValue(schema.item, item));
  if (!isMap(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, typedValue(schema.item, value[key])]),
  );
}
