// Checks one value against the limits of its schema: lengths, ranges, patterns and enumerations.
// Models kube-openapi/pkg/validation/validate, and kubeOpenAPIResultToFieldErrors of apiextensions-apiserver.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { type FieldError, invalid, notSupported, tooLong, tooMany } from '../../shared/errors/field-errors.ts';
import { goFloat } from '../../shared/go/go-float.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';

/**
 * Makes the error. `field` is the path of the value, and `name` is what kube-openapi calls the value in its message.
 */
export type Failure = (field: string, name: string) => FieldError;

function should(value: unknown, rule: string): Failure {
  return (field, name) => invalid(field, value, `${name} in body should ${rule}`);
}

/** Upstream reports only the first problem of a string. */
export function stringFailure({ maxLength, minLength, pattern }: JSONSchemaProps, text: string): Failure | undefined {
  if (maxLength !== undefined && text.length > maxLength && runeCount(text) > maxLength)
    return (field) => tooLong(field, maxLength);
  if (minLength !== undefined && text.length < minLength * 2 && runeCount(text) < minLength)
    return should(text, `be at least ${minLength} chars long`);
  return pattern === undefined || matches(pattern, text) ? undefined : should(text, `match '${pattern}'`);
}

function runeCount(text: string): number {
  return text.length - (text.match(/[\u{10000}-\u{10ffff}]/gu)?.length ?? 0);
}

/**
 * The texts that recently matched each pattern. RE2 is slow in JavaScript, and the versions of an object repeat most of
 * their texts.
 */
const matched = new Map<string, Set<string>>();
const CACHE_LIMIT = 256;

function matches(pattern: string, text: string): boolean {
  let known = matched.get(pattern);
  if (known?.has(text) === true) return true;
  const regex = goRegex(pattern);
  if (typeof regex === 'string' || !regex.test(text)) return false;
  if (text.length > CACHE_LIMIT) return true;
  if (known === undefined || known.size >= CACHE_LIMIT) {
    if (matched.size >= CACHE_LIMIT) matched.clear();
    matched.set(pattern, (known = new Set()));
  }
  known.add(text);
  return true;
}

/** Whether Go decodes the number as an int64. JavaScript rounds the largest ones up, so they count as too large. */
export function isInt64(value: number): boolean {
  return Number.isInteger(value) && value < 2 ** 63 && value >= -(2 ** 63);
}

/**
 * Whether a float counts as an integer. Models swag.IsFloat64AJSONInteger, which forgives a small excess in positive
 * numbers.
 */
export function isNearInteger(value: number): boolean {
  const whole = Math.trunc(value);
  return (
    Math.abs(value) <= Number.MAX_SAFE_INTEGER &&
    (value === whole || (whole > 0 && (value - whole) / (value + whole) < 1e-9))
  );
}

/**
 * Reports a value or a limit that the type of the schema cannot hold, and then returns false. `what` is upstream's word
 * for it.
 */
export type RangeCheck = (what: string, value: number) => boolean;

/** Models IsValueValidAgainstRange. */
export function isInRange(type: string, format: string, value: number): boolean {
  if (type === 'integer') return format === 'int32' ? (value | 0) === value : isInt64(value);
  return type !== 'number' || format !== 'float' || Number.isFinite(Math.fround(value));
}

/** For an integer, upstream cuts off the fraction of each limit that is in range. */
export function numberFailures(
  schema: JSONSchemaProps,
  value: number,
  report: (failure: Failure) => void,
  fits: RangeCheck,
): void {
  const { multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const isWhole = (what: string, limit: number): boolean => fits(what, limit) && isInt64(value);
  const used = (limit: number, whole: boolean): number => (whole ? Math.trunc(limit) : limit);
  const shown = (limit: number, whole: boolean): string => (whole ? String(BigInt(Math.trunc(limit))) : goFloat(limit));
  if (multipleOf !== undefined) {
    const whole = isWhole('MultipleOf', multipleOf);
    const factor = used(multipleOf, whole);
    if (factor <= 0)
      report((field, name) =>
        invalid(field, factor, `factor MultipleOf declared for ${name} must be positive: ${shown(factor, whole)}`),
      );
    else if (whole ? value % factor !== 0 : !isNearInteger(factor < 1 ? (1 / factor) * value : value / factor))
      report(should(value, `be a multiple of ${shown(factor, whole)}`));
  }
  if (minimum !== undefined) {
    const whole = isWhole('Minimum boundary', minimum);
    if (exclusiveMinimum === true ? value <= used(minimum, whole) : value < used(minimum, whole))
      report(
        should(value, `be greater than ${exclusiveMinimum === true ? '' : 'or equal to '}${shown(minimum, whole)}`),
      );
  }
  if (maximum !== undefined) {
    const whole = isWhole('Maximum boundary', maximum);
    if (exclusiveMaximum === true ? value >= used(maximum, whole) : value > used(maximum, whole))
      report(should(value, `be less than ${exclusiveMaximum === true ? '' : 'or equal to '}${shown(maximum, whole)}`));
  }
}

export function sizeFailures(
  schema: JSONSchemaProps,
  what: 'items' | 'properties',
  size: number,
  report: (failure: Failure) => void,
): void {
  const least = what === 'items' ? schema.minItems : schema.minProperties;
  const most = what === 'items' ? schema.maxItems : schema.maxProperties;
  if (least !== undefined && size < least) report(should(size, `have at least ${least} ${what}`));
  if (most !== undefined && size > most) report((field) => tooMany(field, size, most));
}

export function enumFailure({ enum: allowed }: JSONSchemaProps, value: unknown): Failure | undefined {
  if (
    allowed === undefined ||
    (value !== null && (allowed.includes(value) || allowed.some((one) => isLike(value, one))))
  )
    return undefined;
  const texts = (): readonly string[] =>
    allowed.map((one) => (typeof one === 'string' ? one : JSON.stringify(sortedValue(one))));
  return (field) => notSupported(field, sortedValue(value), texts());
}

/** Upstream converts the value to the type of each entry, so 1.5 is like 1. */
function isLike(value: unknown, entry: unknown): boolean {
  return typeof value === 'number' && typeof entry === 'number' ? Math.trunc(value) === entry : deepEqual(value, entry);
}
