// Validates the schema of a version. Models validateCustomResourceDefinitionValidation of apiextensions-apiserver.
import { compileErrors, ruleFieldErrors } from '../../custom/rules/check-rules.ts';
import { isKnownFormat, isNumberFormat } from '../../custom/schema/formats.ts';
import { isResourceField } from '../../custom/schema/schema-node.ts';
import { append } from '../../shared/append.ts';
import { type FieldError, forbidden, goQuote, invalid, notSupported } from '../../shared/errors/field-errors.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { internalSchema, schemaFields } from './internal-form.ts';
import { conversionProblem, structuralErrors } from './structural.ts';
import { alternativesOf, findInSchema, itemSchema } from './subschemas.ts';
import type { CustomResourceDefinition, JSONSchemaProps } from './types.ts';
import { defaultErrors } from './validate-defaults.ts';
import { validateMergeTypes } from './validate-merge-types.ts';

interface Options {
  readonly release: Release;
  readonly hasStatus: boolean;
  /** An update that keeps the schema is not held to the cost limit of each rule. */
  readonly isUnchanged: boolean;
}

/** `at` ends in `openAPIV3Schema`. */
export function validateSchema(
  schema: JSONSchemaProps,
  at: string,
  { hasStatus, isUnchanged, release }: Options,
): readonly FieldError[] {
  const errors: Errors = [];
  if (hasStatus) validateRootWithStatus(errors, schema, at);
  if (schema.nullable === true) errors.push(forbidden(`${at}.nullable`, 'nullable cannot be true at the root'));
  // Each step needs a schema that has passed the one before.
  const problem = conversionProblem(schema);
  let early = problem === undefined ? structuralErrors(schema, at) : [];
  if (problem === undefined && early.length === 0) early = defaultErrors(schema, at, release);
  const schemaErrors: Errors = [];
  validateNode(schemaErrors, schema, at, { isRoot: true, isInMetadata: false, noDefaults: undefined });
  append(errors, early);
  append(errors, schemaErrors);
  if (problem === undefined && early.length === 0)
    append(errors, compileErrors(schema, at, { isUnchanged, schemaErrors, release }));
  return problem !== undefined && errors.length === 0 ? [invalid(at, '', problem)] : errors;
}

const ALLOWED_WITH_STATUS =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems ' +
  'UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';

/**
 * An update of the status is validated by `properties.status` alone, so the root must not say anything else about it.
 */
function validateRootWithStatus(errors: Errors, schema: JSONSchemaProps, at: string): void {
  const allowed = ALLOWED_WITH_STATUS.split(' ');
  const isWrong = ([go, json]: readonly [string, keyof JSONSchemaProps]): boolean =>
    schema[json] !== undefined && (go === 'Type' ? schema.type !== 'object' : !allowed.includes(go));
  const [wrong] = schemaFields().find(isWrong) ?? [];
  const where = 'at the root of the schema if the status subresource is enabled';
  if (wrong === 'Type')
    errors.push(invalid(`${at}.type`, schema.type, `only "object" is allowed as the type ${where}`));
  else if (wrong !== undefined)
    errors.push(invalid(at, internalSchema(schema), `only [${ALLOWED_WITH_STATUS}] fields are allowed ${where}`));
}

interface Place {
  readonly isRoot: boolean;
  /** Inside `apiVersion`, `kind` or `metadata` of a resource. */
  readonly isInMetadata: boolean;
  /** The end of the message that forbids defaults here. */
  readonly noDefaults: string | undefined;
}

function validateNode(errors: Errors, schema: JSONSchemaProps, at: string, place: Place): void {
  const { properties, additionalProperties: additional, items, definitions, dependencies } = schema;
  const inner = place.isRoot ? { ...place, isRoot: false } : place;
  validateKeywords(errors, schema, at, place);
  if (properties !== undefined && additional !== undefined && additional !== true)
    errors.push(forbidden(`${at}.additionalProperties`, 'additionalProperties and properties are mutual exclusive'));
  if (typeof additional === 'object') {
    const ofValues = place.isInMetadata
      ? { ...inner, noDefaults: 'inside additionalProperties applying to object metadata' }
      : inner;
    validateNode(errors, additional, `${at}.additionalProperties`, ofValues);
  }
  const isResource = place.isRoot || schema['x-kubernetes-embedded-resource'] === true;
  for (const [name, one] of Object.entries(properties ?? {})) {
    const noDefaults = place.isRoot ? `in top-level ${name}` : place.noDefaults;
    const ofField = isResource && isResourceField(name) ? { isRoot: false, isInMetadata: true, noDefaults } : inner;
    validateNode(errors, one, `${at}.properties[${name}]`, ofField);
  }
  for (const [one, path] of alternativesOf(schema, at)) validateNode(errors, one, path, inner);
  const item = itemSchema(schema);
  if (item !== undefined) validateNode(errors, item, `${at}.items`, inner);
  if ((definitions ?? dependencies) !== undefined || Array.isArray(items)) {
    for (const [name, parts] of Object.entries({
      definitions,
      items: item === undefined ? items : undefined,
      dependencies,
    }))
      for (const [key, one] of Object.entries(parts ?? {}))
        if (isPlainObject(one)) validateNode(errors, one, `${at}.${name}[${key}]`, inner);
  }
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(invalid(`${at}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined'));
  validateMergeTypes(errors, schema, at);
  append(errors, ruleFieldErrors(schema, at));
}

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const UNSUPPORTED = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;

function validateKeywords(
  errors: Errors,
  schema: JSONSchemaProps,
  at: string,
  { isInMetadata, noDefaults }: Place,
): void {
  const { type } = schema;
  if (type !== undefined && !TYPES.includes(type)) errors.push(notSupported(`${at}.type`, type, TYPES));
  if (schema.default !== undefined && noDefaults !== undefined)
    errors.push(forbidden(`${at}.default`, `must not be set ${noDefaults}`));
  for (const name of UNSUPPORTED)
    if (schema[name] !== undefined) errors.push(forbidden(`${at}.${name}`, `${name} is not supported`));
  if (type === 'null')
    errors.push(forbidden(`${at}.type`, 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(schema.items))
    errors.push(forbidden(`${at}.items`, 'items must be a schema object and not an array'));
  if (isInMetadata && schema['x-kubernetes-embedded-resource'] === true)
    errors.push(forbidden(`${at}.x-kubernetes-embedded-resource`, 'must not be used inside of resource meta'));
  if (schema.uniqueItems === true)
    errors.push(
      forbidden(
        `${at}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    );
}

/** An update warns only about new formats. */
export function formatWarnings(
  definition: CustomResourceDefinition,
  previous: CustomResourceDefinition | undefined,
  release: Release,
): readonly string[] {
  if (definition.spec === previous?.spec) return [];
  const formats = [...unknownFormats(definition, release)];
  const known = previous === undefined || formats.length === 0 ? undefined : unknownFormats(previous, release);
  return formats
    .filter((format) => known?.has(format) !== true)
    .map((format) => `unrecognized format ${goQuote(format)}`);
}

function unknownFormats({ spec }: CustomResourceDefinition, release: Release): ReadonlySet<string> {
  const formats = new Set<string>();
  for (const { schema } of spec.versions ?? []) {
    findInSchema(schema?.openAPIV3Schema ?? {}, ({ type = '', format }) => {
      if (format === undefined || isNumberFormat(type, format)) return;
      const isChecked = type === 'string' || release.has('CustomNumberFormats');
      if (isChecked && !isKnownFormat(type, format, release)) formats.add(format);
    });
  }
  return formats;
}
