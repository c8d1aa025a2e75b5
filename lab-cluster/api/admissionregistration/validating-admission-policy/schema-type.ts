// Converts a kind's schema to a CEL type, so that expressions can be type-checked. Models
// apiserver/pkg/cel/common/schemas.go.
import {
  BOOL,
  BYTES,
  type CelType,
  DOUBLE,
  DYN,
  INT,
  listType,
  mapType,
  STRING,
  structType,
  TIMESTAMP,
} from '../../cel/types.ts';
import type { Kind } from '../../kind.ts';
import { type StructSchema, structOfKind, type ValueSchema } from '../../shared/schema/schema-types.ts';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { celTypeOf } from '../../custom/rules/schema-types.ts';
import type { Release } from '../../shared/releases/release.ts';

const RESERVED = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const SCALARS: Readonly<Record<string, CelType>> = {
  string: STRING,
  bool: BOOL,
  int32: INT,
  int64: INT,
  double: DOUBLE,
  IntOrString: DYN,
  Time: TIMESTAMP,
  MicroTime: TIMESTAMP,
  bytes: BYTES,
};

/** Undefined for a kind without a schema. */
export function typeOfKind(kind: Pick<Kind, 'apiVersion' | 'kind' | 'custom'>, release?: Release): CelType | undefined {
  if (kind.custom !== undefined) return customTypeOf(kind.kind, kind.custom.schema);
  const struct = structOfKind(kind, release);
  return struct === undefined ? undefined : structOf(struct, kind.kind);
}

/** Unlike the rules of its definition, a policy sees all metadata of a custom object. */
function customTypeOf(name: string, schema: JSONSchemaProps): CelType | undefined {
  const text = { type: 'string' };
  // This schema gives the type `dyn`.
  const metadata = { 'x-kubernetes-int-or-string': true };
  return celTypeOf({ ...schema, properties: { ...schema.properties, apiVersion: text, kind: text, metadata } }, name);
}

function structOf({ fields }: StructSchema, path: string): CelType {
  const known = new Map<string, CelType | undefined>();
  return structType(path, (name) => {
    if (!known.has(name)) {
      const field = Object.values(fields).find((each) => escapedName(each.name) === name);
      known.set(name, field === undefined ? undefined : typeOf(field.value, `${path}.${field.name}`));
    }
    return known.get(name);
  });
}

/** Undefined if upstream's schema names no type, as for quantities. The type checker does not know such a field. */
function typeOf(value: ValueSchema, path: string): CelType | undefined {
  if (value.form === 'scalar') return SCALARS[value.scalar];
  if (value.form === 'struct') return structOf(value.struct, path);
  const item = typeOf(value.item, value.form === 'list' ? `${path}.@idx` : `${path}.@elem`);
  if (item === undefined) return undefined;
  return value.form === 'list' ? listType(item) : mapType(STRING, item);
}

/** The field's name in CEL. `namespace` is a reserved word there, so it becomes `__namespace__`. */
function escapedName(name: string): string {
  if (RESERVED.has(name)) return `__${name}__`;
  const signs: Readonly<Record<string, string>> = {
    __: '__underscores__',
    '.': '__dot__',
    '-': '__dash__',
    '/': '__slash__',
  };
  return name.replace(/__|[-./]/g, (sign) => signs[sign] ?? sign);
}
