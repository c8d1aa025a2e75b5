// The CEL type of a structural schema, and the sizes that its values can have. Models
// apiserver/pkg/cel/common/schemas.go.
import { isReservedWord } from '../../cel/environment.ts';
import {
  BOOL,
  BYTES,
  type CelType,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listType,
  mapType,
  STRING,
  structType,
  TIMESTAMP,
} from '../../cel/types.ts';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import { escapedName, propertyName } from './names.ts';

const MAX_REQUEST_BYTES = 3 * 1024 * 1024;
/** What a request has room for between two quotes or brackets. */
const MAX_CONTENT_BYTES = MAX_REQUEST_BYTES - 2;
const MAX_CHARACTER_BYTES = 4;

/** The formats of strings that have a type of their own, with their sizes in JSON. */
const FORMATS = new Map<
  string | undefined,
  { readonly type: CelType; readonly minBytes: number; readonly maxBytes?: number }
>([
  ['byte', { type: BYTES, minBytes: 2 }],
  ['duration', { type: DURATION, minBytes: 3, maxBytes: 32 }],
  ['date', { type: TIMESTAMP, minBytes: 12, maxBytes: 12 }],
  ['date-time', { type: TIMESTAMP, minBytes: 21, maxBytes: 32 }],
]);
const SCALARS = new Map<string | undefined, CelType>([
  ['boolean', BOOL],
  ['number', DOUBLE],
  ['integer', INT],
  ['string', STRING],
]);

const TEXT: JSONSchemaProps = { type: 'string' };
const RESOURCE_FIELDS = {
  kind: TEXT,
  apiVersion: TEXT,
  metadata: { type: 'object', properties: { name: TEXT, generateName: TEXT } },
};
const resources = new WeakMap<JSONSchemaProps, JSONSchemaProps>();

/** Adds the fields that rules can read of every resource, unless the schema declares all of them. */
export function asResource(schema: JSONSchemaProps): JSONSchemaProps {
  let resource = resources.get(schema);
  if (resource === undefined) {
    const { kind, apiVersion, metadata } = schema.properties ?? {};
    const texts = [kind, apiVersion, metadata?.properties?.name, metadata?.properties?.generateName];
    const isDeclared = metadata?.type === 'object' && texts.every((field) => field?.type === 'string');
    resource = isDeclared ? schema : { ...schema, properties: { ...schema.properties, ...RESOURCE_FIELDS } };
    resources.set(schema, resource);
  }
  return resource;
}

/** The schema of a nested value, as rules see it. */
export function asSeen(schema: JSONSchemaProps): JSONSchemaProps {
  return schema['x-kubernetes-embedded-resource'] === true ? asResource(schema) : schema;
}

export function propertySchema({ properties }: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  return properties !== undefined && Object.hasOwn(properties, name) ? properties[name] : undefined;
}

/** The schema of a list's items, or of a map's values. */
export function elementSchema({ type, items, additionalProperties }: JSONSchemaProps): JSONSchemaProps | undefined {
  if (type === 'array') return items;
  return type === 'object' && typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

/**
 * Undefined if rules cannot use the value, because it or its elements have no type. `name` names the type if it is an
 * object.
 */
export function celTypeOf(schema: JSONSchemaProps, name = ''): CelType | undefined {
  if (schema['x-kubernetes-int-or-string'] === true) return DYN;
  const element = elementSchema(schema);
  if (element !== undefined) {
    const isList = schema.type === 'array';
    const type = celTypeOf(asSeen(element), `${name}.${isList ? '@idx' : '@elem'}`);
    return type && (isList ? listType(type) : mapType(STRING, type));
  }
  if (schema.type !== 'object')
    return (schema.type === 'string' ? FORMATS.get(schema.format)?.type : undefined) ?? SCALARS.get(schema.type);
  return structType(name, (field) => {
    const escaped = isReservedWord(field) ? `__${field}__` : field;
    const property = fieldSchema(schema, escaped);
    return property && celTypeOf(property, `${name}.${escaped}`);
  });
}

function fieldSchema(schema: JSONSchemaProps, escaped: string): JSONSchemaProps | undefined {
  const name = propertyName(escaped);
  const property = escapedName(name) === escaped ? propertySchema(schema, name) : undefined;
  return property && asSeen(property);
}

/** The largest size of the part to which the steps of a cost estimate lead. */
export function maxSizeAt(root: JSONSchemaProps, steps: readonly string[]): number | undefined {
  let schema: JSONSchemaProps | undefined = root;
  for (const [index, step] of steps.entries()) {
    const element = elementSchema(schema);
    // Upstream gives the keys of maps no size.
    if (step === '@keys')
      return element !== undefined && schema.type === 'object' && index === steps.length - 1 ? 0 : undefined;
    schema = step === '@items' || step === '@values' ? element && asSeen(element) : fieldSchema(schema, step);
    if (schema === undefined) return undefined;
  }
  return maxSize(schema);
}

function maxSize(schema: JSONSchemaProps): number {
  const element = elementSchema(schema);
  if (element !== undefined) {
    // A comma follows each element. An entry of a map also has a key with its quotes, and a colon.
    const [limit, overhead] = schema.type === 'array' ? [schema.maxItems, 1] : [schema.maxProperties, 6];
    return Math.max(0, limit ?? Math.floor(MAX_CONTENT_BYTES / (minBytes(asSeen(element)) + overhead)));
  }
  const isIntOrString = schema['x-kubernetes-int-or-string'] === true;
  if (schema.type !== 'string' && !isIntOrString) return 0;
  const format = isIntOrString ? undefined : FORMATS.get(schema.format);
  if (format?.maxBytes !== undefined) return format.maxBytes;
  if (schema.maxLength !== undefined)
    return Math.max(0, schema.maxLength) * (format === undefined ? MAX_CHARACTER_BYTES : 1);
  if (format !== undefined || isIntOrString || schema.enum === undefined || schema.enum.length === 0)
    return MAX_CONTENT_BYTES;
  return schema.enum.reduce<number>(
    (longest, value) => Math.max(longest, typeof value === 'string' ? utf8Length(value) : 0),
    0,
  );
}

/** How many values of the schema fit into a request. */
export function maxCount(schema: JSONSchemaProps): number {
  return Math.floor(MAX_REQUEST_BYTES / (minBytes(schema) + 1));
}

/** The length of the shortest JSON of a valid value. */
function minBytes(schema: JSONSchemaProps): number {
  if (schema['x-kubernetes-int-or-string'] === true || schema.type === 'integer' || schema.type === 'number') return 1;
  if (schema.type === 'boolean') return 4;
  if (schema.type === 'string') return FORMATS.get(schema.format)?.minBytes ?? 2;
  let bytes = 2;
  for (const name of new Set(schema.required)) {
    const property = propertySchema(schema, name);
    if (property === undefined || (property.default ?? null) !== null || celTypeOf(property) === undefined) continue;
    // Two quotes, a colon and a comma.
    bytes += utf8Length(name) + minBytes(asSeen(property)) + 4;
  }
  return bytes;
}
