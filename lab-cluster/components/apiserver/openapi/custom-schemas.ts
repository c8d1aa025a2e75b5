// The published schemas of a custom kind and its list.
// Models apiextensions-apiserver/pkg/controller/openapi: buildKubeNative of `builder`, and `v2`.
import type { JSONSchemaProps } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import type { CustomKind, Kind } from '../../../api/kind.ts';
import { prose } from './prose.ts';
import type { Dialect, Schema } from './schema-description.ts';

/** The full names of the schemas that custom kinds refer to. */
export interface References {
  readonly dialect: Dialect;
  readonly objectMeta: string;
  readonly listMeta: string;
  refTo(name: string): string;
}

type Draft = Record<string, unknown>;

const CONVENTIONS = 'More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md';
const EMBEDDED_VERSION = `apiVersion defines the versioned schema of this representation of an object. ${CONVENTIONS}#resources`;
const EMBEDDED_KIND = `kind is a string value representing the type of this object. In CamelCase. ${CONVENTIONS}#types-kinds`;
const INTEGER_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** In the order of upstream's struct. `example` and `externalDocs` are not published. */
const KEYS = [
  'description',
  'type',
  'nullable',
  'format',
  'title',
  'default',
  'maximum',
  'exclusiveMaximum',
  'minimum',
  'exclusiveMinimum',
  'maxLength',
  'minLength',
  'pattern',
  'maxItems',
  'minItems',
  'uniqueItems',
  'multipleOf',
  'enum',
  'maxProperties',
  'minProperties',
  'required',
  'items',
  'allOf',
  'oneOf',
  'anyOf',
  'not',
  'properties',
  'additionalProperties',
  'x-kubernetes-embedded-resource',
  'x-kubernetes-group-version-kind',
  'x-kubernetes-int-or-string',
  'x-kubernetes-list-map-keys',
  'x-kubernetes-list-type',
  'x-kubernetes-map-type',
  'x-kubernetes-preserve-unknown-fields',
  'x-kubernetes-selectable-fields',
  'x-kubernetes-validations',
] as const;

/** `example.harbor.v1.Boat` for the group `harbor.example`. */
export function customName({ group, version }: Kind, name: string): string {
  return [...group.split('.').reverse(), version, name].join('.');
}

export function customSchema(kind: Kind, custom: CustomKind, references: References): Schema {
  const marks = marksOf(kind, custom, kind.kind);
  const keepsAll =
    custom.schema['x-kubernetes-preserve-unknown-fields'] === true || custom.spec.preserveUnknownFields === true;
  // kubectl would reject every field that version 2 does not list.
  if (references.dialect === 'v2' && keepsAll) return { type: 'object', ...marks };
  const root = published(custom.schema, references);
  const own =
    custom.schema['x-kubernetes-embedded-resource'] === true
      ? {}
      : { ...typeFields(), metadata: objectMetaOf(references) };
  return ordered({ ...root, properties: { ...(root['properties'] as Draft | undefined), ...own }, ...marks });
}

export function customListSchema(kind: Kind, custom: CustomKind, references: References): Schema {
  const items = {
    description: `List of ${kind.plural}. ${CONVENTIONS}`,
    type: 'array',
    items: { $ref: references.refTo(customName(kind, kind.kind)) },
  };
  return ordered({
    description: `${custom.listKind} is a list of ${kind.kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      ...typeFields(),
      items,
      metadata: described(references, references.listMeta, prose('Status.metadata')),
    },
    ...marksOf(kind, custom, custom.listKind),
  });
}

function marksOf({ group, version }: Kind, custom: CustomKind, kind: string): Draft {
  const selectable = (custom.version.selectableFields ?? []).map(({ jsonPath }) => ({
    fieldPath: jsonPath.replace(/^\./, ''),
  }));
  return {
    'x-kubernetes-group-version-kind': [{ group, kind, version }],
    ...(selectable.length === 0 ? {} : { 'x-kubernetes-selectable-fields': selectable }),
  };
}

function published(stored: JSONSchemaProps, references: References): Schema {
  const isV2 = references.dialect === 'v2';
  const schema = isV2 ? forVersion2(stored) : unfolded(stored);
  const { items, not, properties = {}, additionalProperties: others, required = [] } = schema;
  const inner = (each: JSONSchemaProps): Schema => published(each, references);
  const result: Draft = {
    ...schema,
    items: items && inner(items),
    allOf: schema.allOf?.map(inner),
    oneOf: schema.oneOf?.map(inner),
    anyOf: schema.anyOf?.map(inner),
    not: not && inner(not),
    properties: Object.fromEntries(Object.entries(properties).map(([name, each]) => [name, inner(each)])),
    additionalProperties: typeof others === 'object' ? inner(others) : others,
  };
  if (
    schema['x-kubernetes-embedded-resource'] !== true ||
    (isV2 && schema['x-kubernetes-preserve-unknown-fields'] === true)
  )
    return ordered(result);
  const own = { ...typeFields(EMBEDDED_VERSION, EMBEDDED_KIND), metadata: objectMetaOf(references) };
  const all = [...required, ...['kind', 'apiVersion'].filter((name) => !required.includes(name))];
  return ordered({ ...result, properties: { ...(result['properties'] as Draft), ...own }, required: all });
}

/** Spells out the two types of `x-kubernetes-int-or-string`, unless the schema does that itself. */
function unfolded(schema: JSONSchemaProps): JSONSchemaProps {
  const isBoth = (options: readonly JSONSchemaProps[] | undefined): boolean =>
    JSON.stringify(options) === JSON.stringify(INTEGER_OR_STRING);
  if (schema['x-kubernetes-int-or-string'] !== true || isBoth(schema.anyOf) || isBoth(schema.allOf?.[0]?.anyOf))
    return schema;
  if (schema.anyOf === undefined) return { ...schema, anyOf: INTEGER_OR_STRING };
  return { ...schema, allOf: [{ anyOf: INTEGER_OR_STRING }, ...(schema.allOf ?? [])] };
}

/** Removes what version 2 cannot express, so that kubectl rejects no valid object. */
function forVersion2(schema: JSONSchemaProps): JSONSchemaProps {
  const {
    allOf: _all,
    oneOf: _one,
    anyOf: _any,
    not: _not,
    default: _default,
    nullable,
    type,
    items,
    properties,
    ...rest
  } = schema;
  const keepsAll = schema['x-kubernetes-preserve-unknown-fields'] === true;
  const isOpen = nullable === true || keepsAll;
  const isUntyped =
    nullable === true || (type === 'array' && (keepsAll || items === undefined)) || (type === 'object' && keepsAll);
  const { additionalProperties: others, required = [] } = schema;
  const isNullable = (name: string): boolean => !isOpen && properties?.[name]?.nullable === true;
  return {
    ...rest,
    ...(isUntyped || type === undefined ? {} : { type }),
    ...(isOpen || items === undefined ? {} : { items }),
    ...(isOpen || properties === undefined ? {} : { properties }),
    required:
      typeof others === 'object' && others.nullable === true ? [] : required.filter((name) => !isNullable(name)),
  };
}

function typeFields(ofVersion = prose('Status.apiVersion'), ofKind = prose('Status.kind')): Draft {
  return { apiVersion: { description: ofVersion, type: 'string' }, kind: { description: ofKind, type: 'string' } };
}

function objectMetaOf(references: References): Schema {
  return described(references, references.objectMeta, prose('ConfigMap.metadata'));
}

function described(references: References, name: string, description: string): Schema {
  const $ref = references.refTo(name);
  return references.dialect === 'v2' ? { description, $ref } : { description, allOf: [{ $ref }] };
}

/** Writes the keys as Go does: in their order, and without empty values. */
function ordered(schema: Draft): Schema {
  const result: Draft = {};
  for (const key of KEYS) {
    const value = schema[key];
    if (value === undefined || value === null) continue;
    const isEmpty = value === false || value === '' || (typeof value === 'object' && Object.keys(value).length === 0);
    if (isEmpty && !['default', 'additionalProperties', 'items', 'not'].includes(key)) continue;
    result[key] =
      key === 'properties'
        ? Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)))
        : value;
  }
  return result;
}
