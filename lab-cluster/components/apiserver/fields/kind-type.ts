// The merge type of any kind. That of a custom kind follows its schema. Models kube-openapi/pkg/schemaconv, with the
// fields that apiextensions-apiserver/pkg/controller/openapi/builder adds to resources.
import type { JSONSchemaProps } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Scalar } from '../../../api/shared/schema/schema-types.ts';
import {
  builtInType,
  FREE,
  type ListType,
  type MergeField,
  type MergeType,
  type ObjectType,
  type RootType,
  type StructType,
} from './merge-type.ts';

const roots = new WeakMap<JSONSchemaProps, ObjectType>();

/** Only the check of a configuration needs a release. A stored object may have fields of another one. */
export function mergeTypeOf(kind: Pick<Kind, 'apiVersion' | 'kind' | 'custom'>, release?: Release): RootType {
  return kind.custom === undefined ? builtInType(kind, release) : resourceType(kind.custom.schema);
}

export function resourceType(schema: JSONSchemaProps): ObjectType {
  let type = roots.get(schema);
  if (type === undefined)
    roots.set(schema, (type = objectType({ ...schema, 'x-kubernetes-embedded-resource': true }, false)));
  return type;
}

/** `isOpen`: a schema around this one preserves unknown fields. For apply, that holds for everything inside it. */
function typeOf(schema: JSONSchemaProps, isOpen: boolean): MergeType {
  switch (schema.type ?? '') {
    case 'array':
      return listType(schema, isOpen || schema['x-kubernetes-preserve-unknown-fields'] === true);
    case 'string':
      return scalar(['', 'byte'].includes(schema.format ?? '') ? 'string' : 'IntOrString');
    case 'integer':
    case 'number':
      return scalar('double');
    case 'boolean':
      return scalar('bool');
    default: {
      const inner = objectType(schema, isOpen);
      return schema['x-kubernetes-map-type'] === 'atomic' ? { form: 'atomic', isList: false, inner } : inner;
    }
  }
}

function scalar(name: Scalar): MergeType {
  return { form: 'whole', schema: { form: 'scalar', scalar: name, goType: name } };
}

function objectType(schema: JSONSchemaProps, isInOpen: boolean): ObjectType {
  const isOpen = isInOpen || schema['x-kubernetes-preserve-unknown-fields'] === true;
  const fields = new Map(
    Object.entries(schema.properties ?? {}).map(([name, property]) => [name, typeOf(property, isOpen)]),
  );
  if (schema['x-kubernetes-embedded-resource'] === true) {
    fields.set('apiVersion', scalar('string')).set('kind', scalar('string')).set('metadata', metadataType());
  }
  const { additionalProperties: values = isOpen || fields.size === 0 } = schema;
  const rest = typeof values === 'object' ? typeOf(values, isOpen) : values ? FREE : undefined;
  return { form: 'object', fields, rest, isUntyped: schema.type !== 'object' };
}

let metadata: StructType | undefined;

/** That of built-in kinds, but an empty map of labels or annotations is a value, too. */
function metadataType(): StructType {
  if (metadata !== undefined) return metadata;
  const builtIn = builtInType({ apiVersion: 'v1', kind: 'ConfigMap' }).fields['metadata']?.type as StructType;
  const fields: Record<string, MergeField> = Object.create(null);
  for (const field of Object.values(builtIn.fields)) {
    const { type } = field;
    fields[field.name] =
      type.form === 'map'
        ? { ...field, type: { form: 'object', fields: new Map(), rest: type.item, isUntyped: false } }
        : field;
  }
  return (metadata = { ...builtIn, fields });
}

function listType(schema: JSONSchemaProps, isOpen: boolean): MergeType {
  const { items = {}, 'x-kubernetes-list-type': relation } = schema;
  const item = typeOf(items, isOpen);
  if (relation !== 'set' && relation !== 'map') return { form: 'atomic', isList: true, inner: item };
  const keys = schema['x-kubernetes-list-map-keys']?.toSorted() ?? [];
  const defaults = keys.map((key) => items.properties?.[key]?.default ?? undefined) as ListType['defaults'];
  return { form: 'list', keys, defaults, item };
}
