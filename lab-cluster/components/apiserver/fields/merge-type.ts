// Describes how the values of a kind are owned and merged: as structs, maps, lists with keys, sets, or as a whole. The
// description is computed once from the schema. Models the typed schema of structured-merge-diff.
import type { Kind } from '../../../api/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type GoMarks, isAtomic } from '../../../api/shared/schema/go-types.ts';
import {
  defaultOf,
  type FieldSchema,
  isAlwaysThere,
  structOfKind,
  type StructSchema,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { fieldElement } from './path-element.ts';

export type MergeType =
  | { readonly form: 'whole'; readonly schema: ValueSchema }
  | StructType
  | { readonly form: 'map'; readonly item: MergeType }
  | ListType
  | ObjectType
  /**
   * A list or object of a custom resource that is owned as a whole. `inner` is the type of an item, or of the object.
   */
  | { readonly form: 'atomic'; readonly isList: boolean; readonly inner: MergeType };

export type RootType = StructType | ObjectType;

/** A JSON object without a Go type. So null and empty values stay as they are, and any name can be a key. */
export interface ObjectType {
  readonly form: 'object';
  readonly fields: ReadonlyMap<string, MergeType>;
  /** The type of all other fields. Undefined if there are none. */
  readonly rest: MergeType | undefined;
  /** True if the value can also be a scalar or a list, which is replaced as a whole. */
  readonly isUntyped: boolean;
}

export interface StructType {
  readonly form: 'struct';
  readonly fields: Readonly<Record<string, MergeField>>;
  /** Fields that Go always writes, whether they are set or not. */
  readonly always: readonly MergeField[];
}

export interface MergeField {
  readonly name: string;
  /** `f:name`. */
  readonly element: string;
  readonly type: MergeType;
  readonly alwaysThere: boolean;
}

export interface ListType {
  readonly form: 'list';
  /** In alphabetical order. Empty for sets of plain values. */
  readonly keys: readonly string[];
  /** The value of each key for an item that does not set it. Undefined if the key has no default. */
  readonly defaults: readonly (string | number | boolean | undefined)[];
  readonly item: MergeType;
}

/** JSON without a schema. */
export const FREE: ObjectType = {
  form: 'object',
  fields: new Map(),
  get rest() {
    return FREE;
  },
  isUntyped: true,
};
const structs = new Map<StructSchema, StructType>();
const UNKNOWN: StructType = { form: 'struct', fields: {}, always: [] };

export function typeOfField({ fields, rest }: ObjectType, name: string): MergeType | undefined {
  return fields.get(name) ?? rest;
}

/** The type of a built-in kind's objects. A kind without a schema has no known fields. */
export function builtInType(kind: Pick<Kind, 'apiVersion' | 'kind'>, release?: Release): StructType {
  const schema = structOfKind(kind, release);
  return schema === undefined ? UNKNOWN : structType(schema);
}

function structType(schema: StructSchema): StructType {
  const known = structs.get(schema);
  if (known !== undefined) return known;
  const fields: Record<string, MergeField> = Object.create(null);
  const always: MergeField[] = [];
  const type: StructType = { form: 'struct', fields, always };
  structs.set(schema, type);
  for (const field of Object.values(schema.fields)) {
    const merged = new BuiltInField(field);
    fields[field.name] = merged;
    if (merged.alwaysThere) always.push(merged);
  }
  return type;
}

/** Reads its type at the first use, because objects have few of the fields that they may have. */
class BuiltInField implements MergeField {
  readonly name: string;
  readonly element: MergeField['element'];
  readonly alwaysThere: boolean;
  readonly #schema: FieldSchema;
  #type: MergeType | undefined;

  constructor(schema: FieldSchema) {
    this.name = schema.name;
    this.element = fieldElement(schema.name);
    this.alwaysThere = isAlwaysThere(schema);
    this.#schema = schema;
  }

  get type(): MergeType {
    return (this.#type ??= fieldType(this.#schema));
  }
}

function fieldType({ value, go: { marks } }: FieldSchema): MergeType {
  if (marks.atomic !== undefined) return { form: 'whole', schema: value };
  if (value.form === 'list') return listType(marks, value);
  return valueType(value, marks.granular !== undefined);
}

function valueType(value: ValueSchema, granular = false): MergeType {
  switch (value.form) {
    case 'scalar':
      return value.scalar === 'any' ? FREE : { form: 'whole', schema: value };
    case 'struct':
      return isAtomic(value.struct.name) && !granular ? { form: 'whole', schema: value } : structType(value.struct);
    case 'map':
      return { form: 'map', item: valueType(value.item) };
    case 'list':
      return { form: 'whole', schema: value };
  }
}

function listType({ set, keys }: GoMarks, value: ValueSchema & { readonly form: 'list' | 'map' }): MergeType {
  if (set !== undefined) return { form: 'list', keys: [], defaults: [], item: valueType(value.item) };
  const struct = value.item.form === 'struct' ? value.item.struct : undefined;
  if (keys === undefined || struct === undefined) return { form: 'whole', schema: value };
  const names = keys.split(',').sort();
  const defaults = names.map((name) => {
    const key = struct.fields[name];
    return key === undefined ? undefined : defaultOf(key);
  });
  // An item of an atomic type in a list with keys is replaced as a whole, and identified by its keys.
  return { form: 'list', keys: names, defaults, item: valueType(value.item) };
}
