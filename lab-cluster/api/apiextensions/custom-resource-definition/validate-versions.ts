// Validates the versions of a CustomResourceDefinition, with their subresources, columns and selectable fields.
// Upstream's internal type moves a part that all versions share to the spec. So an error in such a part has a path
// without a version.
import { validFieldPath } from '../../custom/rules/field-path.ts';
import { append } from '../../shared/append.ts';
import { duplicate, invalid, required, tooMany } from '../../shared/errors/field-errors.ts';
import { dns1035Label } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { internalVersion } from './internal-form.ts';
import { conversionProblem } from './structural.ts';
import { findInSchema } from './subschemas.ts';
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  CustomResourceSubresources,
  JSONSchemaProps,
} from './types.ts';
import { validateSchema } from './validate-schema.ts';
import type { Release } from '../../shared/releases/release.ts';

const PARTS = ['schema', 'subresources', 'additionalPrinterColumns', 'selectableFields'] as const;
type Parts = Pick<CustomResourceDefinitionVersion, (typeof PARTS)[number]>;

/** `between` runs after the versions and before their shared parts, where upstream validates the names. */
export function validateVersions(
  errors: Errors,
  spec: CustomResourceDefinitionSpec,
  previous: CustomResourceDefinitionSpec | undefined,
  release: Release,
  between: () => void,
): void {
  const all = spec.versions ?? [];
  const [first] = all;
  const sharedParts = PARTS.filter((part) => all.every((version) => deepEqual(version[part], first?.[part])));
  const shared: Parts = Object.fromEntries(sharedParts.map((part) => [part, first?.[part]]));
  const versions = all.map((version) => ({
    ...version,
    ...Object.fromEntries(sharedParts.map((part) => [part, undefined])),
  }));
  for (const [index, { schema }] of all.entries())
    if (schema?.openAPIV3Schema === undefined) errors.push(required(`spec.versions[${index}].schema.openAPIV3Schema`));
  const hasDefaults = (schema: JSONSchemaProps): true | undefined =>
    findInSchema(schema, (one) => one.default !== undefined || undefined);
  if (spec.preserveUnknownFields === true && all.some(({ schema }) => hasDefaults(schema?.openAPIV3Schema ?? {})))
    errors.push(invalid('spec.preserveUnknownFields', true, 'must be false in order to use defaults in the schema'));
  const checkSchema = (at: string, { schema }: Parts, users: typeof all): void => {
    if (schema?.openAPIV3Schema === undefined) return;
    const hasStatus = users.some(({ subresources }) => subresources?.status !== undefined);
    const isUnchanged = deepEqual(schema, previous?.versions.find(({ name }) => name === users[0]?.name)?.schema);
    append(
      errors,
      validateSchema(schema.openAPIV3Schema, `${at}.openAPIV3Schema`, { hasStatus, isUnchanged, release }),
    );
  };
  for (const [index, version] of versions.entries()) {
    const at = `spec.versions[${index}]`;
    validateLabel(errors, `${at}.name`, version.name);
    for (const problem of warningProblems(version))
      errors.push(invalid(`${at}.deprecationWarning`, version.deprecationWarning, problem));
    checkSchema(`${at}.schema`, version, all.slice(index, index + 1));
    validateParts(errors, at, version);
  }
  const ofList = (rule: string): number =>
    errors.push(invalid('spec.versions', all.length === 0 ? null : versions.map(internalVersion), rule));
  if (new Set(all.map(({ name }) => name)).size < all.length) ofList('must contain unique version names');
  if (all.filter(({ storage }) => storage).length !== 1)
    ofList('must have exactly one version marked as storage version');
  if (first?.name) validateLabel(errors, 'spec.version', first.name);
  between();
  checkSchema('spec.validation', shared, all);
  validateParts(errors, 'spec', shared);
}

/** Reports all problems of a DNS label as one error. */
export function validateLabel(errors: Errors, at: string, name: string): void {
  const problems = dns1035Label(name);
  if (problems.length > 0) errors.push(invalid(at, name, problems.join(',')));
}

const MAX_WARNING_BYTES = 256;

function warningProblems({ deprecated, deprecationWarning: text }: CustomResourceDefinitionVersion): readonly string[] {
  if (text === undefined) return [];
  if (deprecated !== true) return ['can only be set for deprecated versions'];
  const at = text.search(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u);
  const printable = 'must only contain printable UTF-8 characters; non-printable character found at index';
  return [
    ...(utf8Length(text) > MAX_WARNING_BYTES ? [`must be <= ${MAX_WARNING_BYTES} characters long`] : []),
    ...(text === '' ? ['must not be an empty string'] : []),
    ...(at < 0 ? [] : [`${printable} ${utf8Length(text.slice(0, at))}`]),
  ];
}

function validateParts(errors: Errors, at: string, parts: Parts): void {
  const { subresources, additionalPrinterColumns = [] } = parts;
  if (subresources?.scale !== undefined) validateScale(errors, `${at}.subresources.scale`, subresources.scale);
  for (const [index, column] of additionalPrinterColumns.entries())
    validateColumn(errors, `${at}.additionalPrinterColumns[${index}]`, column);
  validateSelectableFields(errors, at, parts);
}

const MAX_SELECTABLE_FIELDS = 8;

/** If versions differ in only one of schema and selectable fields, upstream finds no schema for the fields. */
function validateSelectableFields(errors: Errors, around: string, { schema: holder, selectableFields }: Parts): void {
  if (selectableFields === undefined) return;
  const at = `${around}.selectableFields`;
  const schema = holder?.openAPIV3Schema;
  if (schema === undefined) {
    const when =
      around === 'spec' ? 'validations.schema is included' : '`version.schema.openAPIV3Schema` is not included';
    errors.push(invalid(at, '', `may only be set when ${when}`));
    return;
  }
  const problem = conversionProblem(schema);
  if (problem !== undefined) errors.push(invalid(`${around}.schema.openAPIV3Schema`, '', problem));
  const seen = new Set<string>();
  for (const [index, { jsonPath }] of selectableFields.entries()) {
    const here = `${at}[${index}].jsonPath`;
    const found = validFieldPath(jsonPath ?? '', schema, { arrayNotation: false });
    if (!jsonPath) errors.push(required(here));
    else if (typeof found === 'string') errors.push(invalid(here, jsonPath, `is an invalid path: ${found}`));
    else {
      if (/^metadata(?:$|[.[])/.test(found.path))
        errors.push(invalid(here, jsonPath, 'must not point to fields in metadata'));
      const rule =
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.';
      if (!['string', 'boolean', 'integer'].includes(found.schema?.type ?? ''))
        errors.push(invalid(here, jsonPath, rule));
      if (seen.has(found.path)) errors.push(duplicate(here, jsonPath));
      seen.add(found.path);
    }
  }
  if (seen.size > MAX_SELECTABLE_FIELDS) errors.push(tooMany(at, seen.size, MAX_SELECTABLE_FIELDS));
}

const SIMPLE_PATH = 'must be a simple json path starting with .';

function validateScale(errors: Errors, at: string, scale: NonNullable<CustomResourceSubresources['scale']>): void {
  const check = (field: keyof typeof scale, roots: readonly string[]): void => {
    const path = scale[field] ?? '';
    if (path === '') {
      if (field !== 'labelSelectorPath') errors.push(required(`${at}.${field}`));
    } else if (!path.startsWith('.')) errors.push(invalid(`${at}.${field}`, path, SIMPLE_PATH));
    else if (!roots.some((root) => path.startsWith(`${root}.`)))
      errors.push(
        invalid(
          `${at}.${field}`,
          path,
          `should be a json path under ${roots.length > 1 ? 'either ' : ''}${roots.join(' or ')}`,
        ),
      );
  };
  check('specReplicasPath', ['.spec']);
  check('statusReplicasPath', ['.status']);
  check('labelSelectorPath', ['.spec', '.status']);
}

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

function validateColumn(
  errors: Errors,
  at: string,
  { name, type, format, jsonPath }: CustomResourceColumnDefinition,
): void {
  const oneOf = (words: readonly string[]): string => `must be one of ${words.join(',')}`;
  if (!name) errors.push(required(`${at}.name`));
  if (!type) errors.push(required(`${at}.type`, oneOf(COLUMN_TYPES)));
  else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(`${at}.type`, type, oneOf(COLUMN_TYPES)));
  if (format && !COLUMN_FORMATS.includes(format)) errors.push(invalid(`${at}.format`, format, oneOf(COLUMN_FORMATS)));
  if (!jsonPath) errors.push(required(`${at}.JSONPath`));
  else if (!jsonPath.startsWith('.')) errors.push(invalid(`${at}.JSONPath`, jsonPath, SIMPLE_PATH));
}
