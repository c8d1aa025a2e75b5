// Creates and prints field errors in Kubernetes' words: `spec.replicas: Invalid value: -1: must be greater than or
// equal to 0`.
// Models staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go.
import { goQuote } from '../../../base/text/go-quote.ts';
import { goFloat } from '../go/go-float.ts';
import { aggregate } from './aggregate.ts';

const WORDS: Readonly<Record<FieldErrorType, string>> = {
  FieldValueRequired: 'Required value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueNotFound: 'Not found',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
};

const WITHOUT_VALUE: ReadonlySet<FieldErrorType> = new Set([
  'FieldValueRequired',
  'FieldValueForbidden',
  'FieldValueTooLong',
  'InternalError',
]);

export function required(field: string, detail = ''): FieldError {
  return { type: 'FieldValueRequired', field, detail };
}

/** For an error that is not about a single value. Models field.OmitValueType. */
export function invalidTogether(field: string, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field, detail };
}

export function invalid(field: string, value: unknown, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field, value, detail };
}

/** The message lists the supported values in the given order. */
export function notSupported(field: string, value: unknown, supported: readonly string[]): FieldError {
  const detail =
    supported.length === 0 ? '' : `supported values: ${supported.map((one) => JSON.stringify(one)).join(', ')}`;
  return { type: 'FieldValueNotSupported', field, value, detail };
}

/** An empty path stands for the whole object. Upstream prints it as `[]`. */
export function forbidden(field: string, detail: string): FieldError {
  return { type: 'FieldValueForbidden', field: field || '[]', detail };
}

export function duplicate(field: string, value: unknown): FieldError {
  return { type: 'FieldValueDuplicate', field, value, detail: '' };
}

export function notFound(field: string, value: unknown): FieldError {
  return { type: 'FieldValueNotFound', field, value, detail: '' };
}

export function tooLong(field: string, maxBytes: number): FieldError {
  return {
    type: 'FieldValueTooLong',
    field,
    detail: `may not be more than ${maxBytes} ${maxBytes === 1 ? 'byte' : 'bytes'}`,
  };
}

export function tooMany(field: string, count: number, max: number): FieldError {
  return {
    type: 'FieldValueTooMany',
    field,
    value: count,
    detail: `must have at most ${max} ${max === 1 ? 'item' : 'items'}`,
  };
}

/** The message without the field, for a cause in a Status. */
export function fieldErrorBody(error: FieldError): string {
  const word = WORDS[error.type];
  const head =
    WITHOUT_VALUE.has(error.type) || !Object.hasOwn(error, 'value') ? word : `${word}: ${printValue(error.value)}`;
  return error.detail === '' ? head : `${head}: ${error.detail}`;
}

/** Prints one error alone, or several in brackets without duplicates. Models utilerrors.Aggregate. */
export function printFieldErrors(errors: readonly FieldError[]): string {
  return aggregate(errors.map((error) => `${error.field}: ${fieldErrorBody(error)}`));
}

/** Go prints values as JSON with `<`, `>` and `&` escaped. */
function printValue(value: unknown): string {
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number' && Number.isFinite(value) && (!Number.isInteger(value) || Math.abs(value) >= 2 ** 63))
    return goFloat(value);
  return (JSON.stringify(value) ?? 'null').replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

export { goQuote };

/** Models Go's `%q` for a list. */
export function goList(list: readonly string[]): string {
  return `[${list.map(goQuote).join(' ')}]`;
}

export type FieldErrorType =
  | 'FieldValueRequired'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueDuplicate'
  | 'FieldValueNotFound'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueTypeInvalid'
  | 'InternalError';

export interface FieldError {
  readonly type: FieldErrorType;
  /** For example `spec.template.spec.containers[0].image`. Label keys are in brackets, as in upstream's field.Path. */
  readonly field: string;
  readonly value?: unknown;
  /** The message without the leading "Invalid value: …". */
  readonly detail: string;
  /** The rule behind the error, if releases word it differently and `detail` does not identify it. */
  readonly origin?: 'label value' | 'driver name';
}
