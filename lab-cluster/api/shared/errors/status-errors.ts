// Builds the Status objects of the API server's errors, in Kubernetes' own words.
// Models staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go.
import type { Kind } from '../../kind.ts';
import { aggregate } from './aggregate.ts';
import { fieldErrorBody, goQuote, type FieldError } from './field-errors.ts';
import type { Status, StatusCause } from './status.ts';

/** The names of a kind that the messages need. */
export type Named = Pick<Kind, 'group' | 'kind' | 'plural' | 'resource'>;

interface Failure {
  readonly code: number;
  readonly reason: string;
  readonly message: string;
  readonly details?: NonNullable<Status['details']>;
}

function failure({ code, reason, message, details }: Failure): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason,
    ...(details === undefined ? {} : { details }),
    code,
  };
}

/** Removes empty texts, as Go does. */
function present(texts: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== ''));
}

/** The details that upstream prints. The field `kind` has the plural, and the core group is omitted. */
function resourceDetails(kind: Named, name: string): NonNullable<Status['details']> {
  return present({ name, group: kind.group, kind: kind.plural });
}

export function notFoundStatus(kind: Named, name: string): Status {
  return failure({
    code: 404,
    reason: 'NotFound',
    message: `${kind.resource} ${goQuote(name)} not found`,
    details: resourceDetails(kind, name),
  });
}

/** For a URL that the server does not serve. */
export function noSuchResource(): Status {
  return failure({
    code: 404,
    reason: 'NotFound',
    message: 'the server could not find the requested resource',
    details: {},
  });
}

export function alreadyExists(kind: Named, name: string): Status {
  return failure({
    code: 409,
    reason: 'AlreadyExists',
    message: `${kind.resource} ${goQuote(name)} already exists`,
    details: resourceDetails(kind, name),
  });
}

/** For a `generateName` whose random names were all taken. */
export function generateNameConflict(kind: Named, name: string, retryAfterSeconds: number): Status {
  return failure({
    code: 409,
    reason: 'AlreadyExists',
    message: `${kind.resource} ${goQuote(name)} already exists, the server was not able to generate a unique name for the object`,
    details: { ...resourceDetails(kind, name), retryAfterSeconds },
  });
}

const STALE_OBJECT = 'the object has been modified; please apply your changes to the latest version and try again';

export function conflict(kind: Named, name: string, why: string = STALE_OBJECT): Status {
  return failure({
    code: 409,
    reason: 'Conflict',
    message: `Operation cannot be fulfilled on ${kind.resource} ${goQuote(name)}: ${why}`,
    details: resourceDetails(kind, name),
  });
}

/** A 422 with each error as a cause. */
export function invalidStatus(kind: Pick<Kind, 'group' | 'kind'>, name: string, errors: readonly FieldError[]): Status {
  const qualified = kind.group === '' ? kind.kind : `${kind.kind}.${kind.group}`;
  const causes = causesOf(errors);
  return failure({
    code: 422,
    reason: 'Invalid',
    message: `${qualified} ${goQuote(name)} is invalid: ${aggregate(causes.map(({ field, message }) => `${field}: ${message}`))}`,
    details: { ...present({ name, group: kind.group, kind: kind.kind }), causes },
  });
}

/**
 * Simplified: reports only as many errors as fit into a megabyte. Some errors quote a whole list for each of its items,
 * so the response to a small request could exceed the server's memory.
 */
const MAX_CAUSES_CHARACTERS = 1024 * 1024;

function causesOf(errors: readonly FieldError[]): readonly StatusCause[] {
  const causes: StatusCause[] = [];
  let size = 0;
  for (const error of errors) {
    if (size > MAX_CAUSES_CHARACTERS) break;
    const message = fieldErrorBody(error);
    size += message.length + error.field.length;
    causes.push({ reason: error.type, message, field: error.field });
  }
  return causes;
}

/** A 500 that repeats the message as its only cause. */
export function internalError(why: string): Status {
  return failure({
    code: 500,
    reason: 'InternalError',
    message: `Internal error occurred: ${why}`,
    details: { causes: [{ message: why }] },
  });
}

/** A 500 without a reason, for errors that upstream does not convert to a Status. */
export function plainFailure(message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}

export function serviceUnavailable(message: string): Status {
  return failure({ code: 503, reason: 'ServiceUnavailable', message });
}

export function badRequest(message: string): Status {
  return failure({ code: 400, reason: 'BadRequest', message });
}

/** For a body that cannot be decoded: `Deployment in version "v1" cannot be handled as a Deployment: …`. */
export function cannotDecode(
  kind: Pick<Kind, 'kind' | 'version'>,
  why: string,
  writtenKind: string = kind.kind,
): Status {
  return badRequest(`${writtenKind} in version ${goQuote(kind.version)} cannot be handled as a ${kind.kind}: ${why}`);
}

/** `why` is the text after the colon, as in `pods "p" is forbidden: no PriorityClass with name x was found`. */
export function forbiddenStatus(kind: Named, name: string, why: string): Status {
  const subject = name === '' ? kind.resource : `${kind.resource} ${goQuote(name)}`;
  return failure({
    code: 403,
    reason: 'Forbidden',
    message: `${subject} is forbidden: ${why}`,
    details: resourceDetails(kind, name),
  });
}

/** A 429. `causes` has the reasons. */
export function tooManyRequests(message: string, retryAfterSeconds: number, causes: readonly StatusCause[]): Status {
  const details = { causes, ...(retryAfterSeconds === 0 ? {} : { retryAfterSeconds }) };
  return failure({ code: 429, reason: 'TooManyRequests', message, details });
}

export function unauthorized(): Status {
  return failure({ code: 401, reason: 'Unauthorized', message: 'Unauthorized' });
}

export function methodNotAllowed(kind: Named | undefined): Status {
  const message = 'the server does not allow this method on the requested resource';
  return failure({
    code: 405,
    reason: 'MethodNotAllowed',
    message,
    details: kind === undefined ? {} : resourceDetails(kind, ''),
  });
}

export function unsupportedMediaType(accepted: readonly string[]): Status {
  return failure({
    code: 415,
    reason: 'UnsupportedMediaType',
    message: `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`,
  });
}

/** For a watch or a page that starts at a compacted revision. */
export function expired(message: string): Status {
  return failure({ code: 410, reason: 'Expired', message });
}

export function requestTooLarge(limitBytes: number): Status {
  return failure({
    code: 413,
    reason: 'RequestEntityTooLarge',
    message: `Request entity too large: limit is ${limitBytes}`,
  });
}
