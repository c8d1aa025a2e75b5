// Validates a value against its OpenAPI schema, with kube-openapi's messages.
// Models kube-openapi/pkg/validation/validate and apiextensions-apiserver/pkg/apiserver/validation.
// Simplified: numbers are those of JavaScript, so 1.0 is an integer, and integers beyond 2^53 lose digits.
import { append } from '../../shared/append.ts';
import { type FieldError, goQuote, invalid, required } from '../../shared/errors/field-errors.ts';
import { type Release, BASE_RELEASE } from '../../shared/releases/release.ts';
import type { Correlation } from './correlation.ts';
import { isKnownFormat } from './formats.ts';
import {
  enumFailure,
  type Failure,
  isInt64,
  isNearInteger,
  numberFailures,
  sizeFailures,
  stringFailure,
  isInRange,
  type RangeCheck,
} from './limits.ts';
import type { Alternatives, SchemaNode } from './schema-node.ts';

export interface ValueOptions {
  /** The path of the value in errors. Empty for a whole object. */
  readonly at: string;
  /** Errors in parts that equal their old version are ignored. */
  readonly correlation?: () => Correlation | undefined;
  /**
   * Upstream checks defaults with the schema as it was written: unknown formats count, and `x-kubernetes-int-or-string`
   * does not.
   */
  readonly isDefault?: true;
  readonly release?: Release | undefined;
}

interface Walk {
  readonly at: string;
  readonly isDefault: boolean;
  readonly release: Release;
  /** A key of a map is in a list of its own, because it has a dot in front even at the root. */
  readonly path: (string | number | readonly [string])[];
  readonly errors: FieldError[];
  readonly report: (failure: Failure) => void;
}

export function validateValue(
  node: SchemaNode,
  value: unknown,
  { at, correlation, isDefault, release = BASE_RELEASE }: ValueOptions,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  const walk: Walk = {
    at,
    release,
    isDefault: isDefault === true,
    path: [],
    errors,
    report: (failure) => report(walk, failure),
  };
  check(walk, node, value, undefined);
  if (errors.length === 0) return errors;
  // Most updates are valid, so only an invalid one is compared with the old version.
  const pair = correlation?.();
  if (pair !== undefined) {
    errors.length = 0;
    checkPart(walk, node, value, pair);
  }
  return [...new Map(errors.map((error) => [`${error.field} ${error.type} ${error.detail}`, error])).values()];
}

function nameOf({ path }: Walk): string {
  let name = '';
  for (const step of path)
    name +=
      typeof step === 'number'
        ? `[${step}]`
        : typeof step !== 'string'
          ? `.${step[0]}`
          : name === ''
            ? step
            : `.${step}`;
  return name;
}

function report(walk: Walk, failure: Failure): void {
  const name = nameOf(walk);
  const field = [walk.at, name.replace(/^\./, '')].filter((part) => part !== '').join('.');
  walk.errors.push(failure(field === '' ? NO_PATH : field, name));
}

/** Go prints an absent path like this. */
const NO_PATH = '<nil>';

function checkPart(walk: Walk, node: SchemaNode, value: unknown, pair: Correlation | undefined): number {
  const before = walk.errors.length;
  const score = check(walk, node, value, pair);
  if (pair !== undefined && walk.errors.length > before && pair.isUnchanged()) walk.errors.length = before;
  return score;
}

/**
 * Returns upstream's MatchCount, which grows with each check. Of several failed alternatives, that with the highest one
 * is reported.
 */
function check(walk: Walk, node: SchemaNode, value: unknown, pair: Correlation | undefined): number {
  const { limits, alternatives } = node;
  const format = node.format !== undefined && formatNameOf(walk, node) !== undefined ? node.format : undefined;
  let score = checkType(walk, node, value);
  if (value !== null) score += 4 + (alternatives === undefined ? 0 : checkAlternatives(walk, alternatives, value));
  if (typeof value === 'string') {
    const failure = limits && stringFailure(limits, value);
    if (failure !== undefined) report(walk, failure);
    if (format?.(value) === false) report(walk, wrongType(node.source.format ?? '', value));
    score += format === undefined ? 1 : 2;
  } else if (typeof value === 'number') {
    const fits = rangeCheck(walk, node);
    fits('Checked', value);
    if (limits !== undefined) numberFailures(limits, value, walk.report, fits);
    score += 2;
  } else if (Array.isArray(value)) score += 2 + checkItems(walk, node, value, pair);
  const failure = limits && enumFailure(limits, value);
  if (failure !== undefined) report(walk, failure);
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? score + 1 + checkFields(walk, node, value as Fields, pair) : score;
}

function formatNameOf({ isDefault, release }: Walk, { type, source: { format } }: SchemaNode): string | undefined {
  return format === undefined || isDefault || isKnownFormat(type, format, release) ? format : undefined;
}

function rangeCheck(walk: Walk, { type, source: { format = '' } }: SchemaNode): RangeCheck {
  return (what, value) => {
    if (isInRange(type, format, value) || !walk.release.has('CustomNumberFormats')) return true;
    const rule = `must be of type ${type} ${isKnownFormat(type, format, walk.release) ? `with format ${format}` : '(default format)'}`;
    walk.errors.push(invalid(walk.at === '' ? NO_PATH : walk.at, '', `${what} value ${rule} in ${nameOf(walk)}`));
    return false;
  };
}

function wrongType(type: string, value: string): Failure {
  return (field, name) => ({
    type: 'FieldValueTypeInvalid',
    field,
    value,
    detail: `${name} in body must be of type ${type}: ${goQuote(value)}`,
  });
}

function checkType(walk: Walk, node: SchemaNode, value: unknown): number {
  const type = node.isIntOrString && !walk.isDefault ? 'integer,string' : node.type;
  const actual = typeOf(value);
  if (type === actual) return 2;
  if (value === null) {
    if (type === '' || node.isNullable) return 1;
    report(walk, wrongType(type, actual));
    return 0;
  }
  const format = formatNameOf(walk, node);
  if (type === '' && format === undefined) return 0;
  const takesIntegers = type.startsWith('integer');
  const fits =
    (actual === 'string' && type === 'integer,string') ||
    (actual === 'integer' && (takesIntegers || type === 'number')) ||
    (actual === 'number' && takesIntegers && isNearInteger(value as number));
  // With a format, upstream lets strings and lists pass as any type but a number, and names the format for other
  // values.
  const isSequence = actual === 'string' || actual === 'array';
  if (fits || (format !== undefined && isSequence && !takesIntegers && type !== 'number')) return 2;
  const own = actual === 'integer' ? 'int64' : actual === 'number' ? 'float64' : '';
  report(walk, format === undefined || isSequence || format === own ? wrongType(type, actual) : wrongType(format, own));
  return 1;
}

function typeOf(value: unknown): string {
  if (typeof value === 'number') return isInt64(value) ? 'integer' : 'number';
  if (typeof value !== 'object') return typeof value;
  return value === null ? 'null' : Array.isArray(value) ? 'array' : 'object';
}

function checkItems(
  walk: Walk,
  { items, limits }: SchemaNode,
  list: readonly unknown[],
  pair: Correlation | undefined,
): number {
  let score = 0;
  for (let index = 0; items !== undefined && index < list.length; index++) {
    walk.path.push(index);
    score += checkPart(walk, items, list[index], pair?.index(index));
    walk.path.pop();
  }
  if (limits !== undefined) sizeFailures(limits, 'items', list.length, walk.report);
  return score;
}

type Fields = Readonly<Record<string, unknown>>;

function checkFields(walk: Walk, node: SchemaNode, fields: Fields, pair: Correlation | undefined): number {
  const { properties, additional, limits } = node;
  const { path } = walk;
  let score = 0;
  if (limits !== undefined) sizeFailures(limits, 'properties', Object.keys(fields).length, walk.report);
  if (properties !== undefined || node.isMap) {
    for (const key in fields) {
      const value = fields[key];
      const named = properties?.get(key);
      const child = named ?? additional;
      if (child === undefined || value === undefined) {
        if (limits?.additionalProperties === false)
          report(walk, (field, name) => invalid(field, key, `${name}.${key} in body is a forbidden property`));
        continue;
      }
      // The type of the object is never ratcheted.
      const isType = path.length === 0 && (key === 'kind' || key === 'apiVersion');
      path.push(named === undefined && path.length === 0 ? [key] : key);
      score += checkPart(walk, child, value, isType ? undefined : pair?.key(key));
      path.pop();
    }
  }
  for (const key of node.required) {
    if (fields[key] !== undefined && Object.hasOwn(fields, key)) continue;
    path.push(key);
    report(walk, (field) => required(field));
    path.pop();
  }
  return score;
}

interface Attempt {
  readonly errors: readonly FieldError[];
  readonly score: number;
}

/** An error in an alternative is ratcheted only if the whole value is unchanged. */
function checkAlternatives(walk: Walk, { anyOf, oneOf, allOf, not }: Alternatives, value: unknown): number {
  let total = 0;
  const attempt = (node: SchemaNode): Attempt => {
    const before = walk.errors.length;
    const score = check(walk, node, value, undefined);
    return { errors: walk.errors.splice(before), score };
  };
  const fail = (rule: string): void => {
    walk.errors.push(invalid(walk.at === '' ? NO_PATH : walk.at, '', `${goQuote(nameOf(walk))} must ${rule}`));
  };
  const adopt = (result: Attempt | undefined): void => {
    append(walk.errors, result?.errors ?? []);
    total += result?.score ?? 0;
  };
  if (anyOf.length > 0) {
    // The commonest use is `integer or string`, which needs no attempt with an error.
    const plain = anyOf.find((node) => node.type === typeOf(value));
    const results = (plain === undefined ? anyOf : [plain]).map(attempt);
    const valid = results.find(isValid);
    if (valid === undefined) fail('validate at least one schema (anyOf)');
    adopt(valid ?? best(results));
  }
  if (oneOf.length > 0) {
    const results = oneOf.map(attempt);
    const valid = results.filter(isValid);
    const found = valid.length === 0 ? 'none valid' : `${valid.length} valid alternatives`;
    if (valid.length !== 1) fail(`validate one and only one schema (oneOf). Found ${found}`);
    if (valid.length < 2) adopt(valid[0] ?? best(results));
  }
  const all = allOf.map(attempt);
  for (const result of all) adopt(result);
  if (!all.every(isValid)) fail(`validate all the schemas (allOf)${all.some(isValid) ? '' : '. None validated'}`);
  if (not !== undefined && isValid(attempt(not))) fail('not validate the schema (not)');
  return total;
}

function isValid({ errors }: Attempt): boolean {
  return errors.length === 0;
}

function best(results: readonly Attempt[]): Attempt {
  return results.reduce((leader, result) => (result.score > leader.score ? result : leader));
}
