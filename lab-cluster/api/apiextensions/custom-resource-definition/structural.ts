// Checks that a schema is structural: every field has a type, and `anyOf` and its kin only add limits to fields that
// exist without them.
// Models apiextensions-apiserver/pkg/apiserver/schema: convert.go, validation.go and complete.go.
import { goRegex } from '../../../base/text/user-pattern.ts';
import { type FieldError, fieldErrorBody, forbidden, invalid, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { alternativesOf, findInSchema, propertySchema } from './subschemas.ts';
import type { JSONSchemaProps } from './types.ts';

/** Why the schema cannot even be converted to a structural one. */
export function conversionProblem(root: JSONSchemaProps): string | undefined {
  return findInSchema(root, (schema) => {
    const name = UNSUPPORTED.find((field) => schema[field] !== undefined && schema[field] !== '');
    if (name !== undefined) return `OpenAPIV3Schema '${name === '$schema' ? 'schema' : name}' is not supported`;
    if (schema['x-kubernetes-preserve-unknown-fields'] === false)
      return "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined";
    return Array.isArray(schema.items) ? "OpenAPIV3Schema 'items' must be a schema, but is an array" : undefined;
  });
}

const UNSUPPORTED = [
  'id',
  '$schema',
  '$ref',
  'patternProperties',
  'dependencies',
  'additionalItems',
  'definitions',
] as const;

/** For a schema without a conversion problem. The errors are sorted by their text. */
export function structuralErrors(root: JSONSchemaProps, at: string): readonly FieldError[] {
  const errors: Errors = [];
  checkNode(errors, root, at, 'at the root');
  for (const [one, path] of alternativesOf(root, at)) checkComplete(errors, one, path, root, at);
  const texts = errors.map((error) => [`${error.field}: ${fieldErrorBody(error)}`, error] as const);
  return texts.sort(([left], [right]) => (left < right ? -1 : 1)).map(([, error]) => error);
}

/** The words for a node's position in messages. */
type Level = 'at the root' | 'for specified array items' | 'for specified object fields';

function checkNode(errors: Errors, schema: JSONSchemaProps, at: string, level: Level): void {
  const { type = '', items, properties, additionalProperties: additional } = schema;
  const isRoot = level === 'at the root';
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true;
  const isIntOrString = schema['x-kubernetes-int-or-string'] === true;
  const keepsUnknown = schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (items !== undefined) checkNode(errors, items, `${at}.items`, 'for specified array items');
  else if (type === 'array') errors.push(required(`${at}.items`, 'must be specified'));
  for (const [name, one] of Object.entries(properties ?? {}))
    checkNode(errors, one, `${at}.properties[${name}]`, 'for specified object fields');
  if (typeof additional === 'object')
    checkNode(errors, additional, `${at}.additionalProperties`, 'for specified object fields');
  if (additional !== undefined && isRoot)
    errors.push(forbidden(`${at}.additionalProperties`, 'must not be used at the root'));
  if (additional !== undefined && isEmbedded)
    errors.push(forbidden(`${at}.additionalProperties`, 'must not be used if x-kubernetes-embedded-resource is set'));
  for (const name of isIntOrString
    ? (['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const)
    : [])
    if (schema[name] === true)
      errors.push(invalid(`${at}.${name}`, true, 'must be false if x-kubernetes-int-or-string is true'));
  checkPattern(errors, schema, at);
  // These are the only two forms in which an alternative may name a type.
  const [first, ...others] = schema.allOf ?? [];
  const allOf = first === undefined ? {} : { allOf: [withoutIntOrString(first), ...others] };
  for (const [one, path] of alternativesOf({ ...withoutIntOrString(schema), ...allOf }, at))
    checkNested(errors, one, path);
  if (isEmbedded && type !== 'object')
    errors.push(wrongType(at, type, 'must be object if x-kubernetes-embedded-resource is true'));
  else if (type === '' && !isIntOrString && !keepsUnknown)
    errors.push(required(`${at}.type`, `must not be empty ${level}`));
  if (isRoot && type !== '' && type !== 'object')
    errors.push(invalid(`${at}.type`, type, 'must be object at the root'));
  if (isRoot || isEmbedded) checkResourceFields(errors, schema, at);
  if (isRoot && !isPlainMetadata(properties?.['metadata'] ?? {})) {
    const rule = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
    errors.push(forbidden(`${at}.properties[metadata]`, rule));
  }
  if (isEmbedded && !keepsUnknown && properties === undefined) {
    const rule =
      'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields';
    errors.push(required(`${at}.properties`, rule));
  }
}

export function wrongType(at: string, type: string, rule: string): FieldError {
  return type === '' ? required(`${at}.type`, rule) : invalid(`${at}.type`, type, rule);
}

const INT_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

function withoutIntOrString(schema: JSONSchemaProps): JSONSchemaProps {
  return deepEqual(schema.anyOf, INT_OR_STRING) ? { ...schema, anyOf: [] } : schema;
}

function checkPattern(errors: Errors, { pattern }: JSONSchemaProps, at: string): void {
  const regex = pattern === undefined ? undefined : goRegex(pattern);
  if (typeof regex === 'string')
    errors.push(invalid(`${at}.pattern`, pattern, `must be a valid regular expression, but isn't: ${regex}`));
}

function checkResourceFields(errors: Errors, { properties = {} }: JSONSchemaProps, at: string): void {
  for (const [name, wanted] of Object.entries({ kind: 'string', apiVersion: 'string', metadata: 'object' })) {
    const { type = '' } = properties[name] ?? { type: wanted };
    if (type !== wanted) errors.push(invalid(`${at}.properties[${name}].type`, type, `must be ${wanted}`));
  }
}

/** A default is reported elsewhere. Examples and links are no part of a structural schema. */
function isPlainMetadata({ properties = {}, ...rest }: JSONSchemaProps): boolean {
  const hasOnly = (object: object, names: readonly string[]): boolean =>
    Object.entries(object).every(([name, value]) => value === undefined || names.includes(name));
  return hasOnly(properties, ['name', 'generateName']) && hasOnly(rest, ['type', 'default', 'example', 'externalDocs']);
}

/** What each field must be inside an alternative. */
const NOT_NESTED: readonly (readonly [keyof JSONSchemaProps, string])[] = [
  ['type', 'empty'],
  ['default', 'undefined'],
  ['title', 'empty'],
  ['description', 'empty'],
  ['nullable', 'false'],
  ['x-kubernetes-preserve-unknown-fields', 'false'],
  ['x-kubernetes-embedded-resource', 'false'],
  ['x-kubernetes-int-or-string', 'false'],
  ['x-kubernetes-list-map-keys', 'empty'],
  ['x-kubernetes-list-type', 'undefined'],
  ['x-kubernetes-map-type', 'undefined'],
  ['x-kubernetes-validations', 'empty'],
];

function checkNested(errors: Errors, schema: JSONSchemaProps, at: string): void {
  const { items, properties = {}, additionalProperties } = schema;
  checkPattern(errors, schema, at);
  for (const [one, path] of alternativesOf(schema, at)) checkNested(errors, one, path);
  if (items !== undefined) checkNested(errors, items, `${at}.items`);
  for (const [name, one] of Object.entries(properties)) checkNested(errors, one, `${at}.properties[${name}]`);
  for (const [name, state] of NOT_NESTED)
    if (schema[name] !== undefined) errors.push(forbidden(`${at}.${name}`, `must be ${state} to be structural`));
  if (additionalProperties) errors.push(forbidden(`${at}.additionalProperties`, 'must be undefined to be structural'));
  if (properties['metadata'] !== undefined)
    errors.push(forbidden(`${at}.properties[metadata]`, 'must not be specified in a nested context'));
}

/** Upstream checks this only for the alternatives of the root. */
function checkComplete(
  errors: Errors,
  nested: JSONSchemaProps,
  nestedAt: string,
  schema: JSONSchemaProps | undefined,
  at: string,
): void {
  if (schema === undefined) {
    errors.push(required(at, `because it is defined in ${nestedAt}`));
    return;
  }
  for (const [one, path] of alternativesOf(nested, nestedAt)) checkComplete(errors, one, path, schema, at);
  if (nested.items !== undefined) checkComplete(errors, nested.items, `${nestedAt}.items`, schema.items, `${at}.items`);
  for (const [name, one] of Object.entries(nested.properties ?? {}))
    checkComplete(
      errors,
      one,
      `${nestedAt}.properties[${name}]`,
      propertySchema(schema, name),
      `${at}.properties[${name}]`,
    );
}
