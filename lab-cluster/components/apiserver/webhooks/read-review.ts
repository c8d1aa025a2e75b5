// Decodes the answer of a webhook, with the errors of upstream's decoder. Models Result of client-go/rest/request.go.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { firstIllegalByte, isBase64 } from '../../../base/text/base64.ts';
import { parseJson, parseText } from '../encoding/body-text.ts';
import { TYPE_META, typeMetaProblem } from '../encoding/decode.ts';
import { jsonTypeName } from '../encoding/json-value.ts';

/** A Go type. A text is the name of a plain type. */
export type GoType =
  | string
  | { readonly struct: string; readonly name: string; readonly fields: Readonly<Record<string, GoType>> }
  | { readonly list: GoType; readonly name: string }
  | { readonly map: GoType; readonly name: string };

export interface ReviewType {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly response: GoType;
}

/** The types of the fields of `response` have been checked. */
export interface Review<Response> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly response: Response | undefined;
}

export function struct(version: string, name: string, fields: Readonly<Record<string, GoType>>): GoType {
  return { struct: name, name: `${version}.${name}`, fields };
}

const CAUSE = struct('v1', 'StatusCause', { reason: 'v1.CauseType', message: 'string', field: 'string' });
const DETAILS = struct('v1', 'StatusDetails', {
  ...{ name: 'string', group: 'string', kind: 'string', uid: 'types.UID' },
  ...{ causes: { list: CAUSE, name: '[]v1.StatusCause' }, retryAfterSeconds: 'int32' },
});
export const STATUS = struct('v1', 'Status', {
  ...{ status: 'string', message: 'string', reason: 'v1.StatusReason' },
  ...{ details: DETAILS, code: 'int32' },
});

const UNKNOWN_KIND = "couldn't get version/kind; json parse error: ";
const NAMED = { kind: 'Review' };

/** Returns the review without unknown fields and nulls, or Go's error. */
export function readReview<Response>(answer: string, type: ReviewType): Review<Response> | string {
  // Upstream reads a text that begins with a byte order mark as YAML, which skips the mark.
  const text = answer.replace(/^\ufeff/, '');
  const isJson = text.trimStart().startsWith('{');
  const body = isJson ? parseJson(text, NAMED) : parseText(text, 'yaml', NAMED);
  if (!body.ok) return `${isJson ? UNKNOWN_KIND : ''}${body.problem ?? body.status.message ?? ''}`;
  const sent = body.value.value ?? {};
  if (!isPlainObject(sent))
    return `${UNKNOWN_KIND}json: cannot unmarshal ${jsonTypeName(sent)} into Go value of type ${TYPE_META}`;
  const untyped = typeMetaProblem(sent);
  if (untyped !== undefined) return `${UNKNOWN_KIND}${untyped}`;
  const [apiVersion, kind] = [(sent['apiVersion'] ?? '') as string, (sent['kind'] ?? '') as string];
  const problems: string[] = [];
  const response = decode(sent['response'], type.response, [type.kind, 'response'], problems) as Response | undefined;
  return otherType(apiVersion, kind, type) ?? problems[0] ?? { apiVersion, kind, response };
}

/** Only the review's own version has to state its type, and that is checked later. */
export function typeProblem({ apiVersion, kind }: Review<unknown>, type: ReviewType): string | undefined {
  const expected = `${type.group}/${type.version}`;
  if (apiVersion === expected && kind === type.kind) return undefined;
  const got = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  return `expected webhook response of ${expected}, Kind=${type.kind}, got ${got}, Kind=${kind}`;
}

function otherType(sentVersion: string, sentKind: string, { group, version, kind }: ReviewType): string | undefined {
  const [apiVersion, name] = [sentVersion || `${group}/${version}`, sentKind || kind];
  if (apiVersion === `${group}/${version}` && name === kind) return undefined;
  const other = ['v1', 'v1beta1'].find((each) => apiVersion === `${group}/${each}` && name === kind);
  if (other !== undefined || (apiVersion === 'v1' && name === 'Status'))
    return `converting (${other ?? 'v1'}.${name}) to (${version}.${kind}): unknown conversion`;
  return `no kind ${goQuote(name)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/util/webhook/client.go:71"`;
}

/** `at`: the struct that has the field, and the path of the field. */
function decode(value: unknown, type: GoType, at: readonly [string, string], problems: string[]): unknown {
  if (value === undefined || value === null) return undefined;
  const wrong = (name: string, shown = jsonTypeName(value)): undefined =>
    void problems.push(`json: cannot unmarshal ${shown} into Go struct field ${at.join('.')} of type ${name}`);
  if (type === 'any') return value;
  if (type === 'bool') return typeof value === 'boolean' ? value : wrong(type);
  if (type === 'int32' && typeof value === 'number')
    return (value | 0) === value ? value : wrong(type, `number ${value}`);
  if (type === '[]uint8' && Array.isArray(value) && value.length > 0) return wrong('uint8', jsonTypeName(value[0]));
  if (type === '[]uint8' && Array.isArray(value)) return '';
  if (type === '[]uint8' && typeof value === 'string' && !isBase64(value))
    return void problems.push(`illegal base64 data at input byte ${firstIllegalByte(value)}`);
  if (typeof type === 'string') return typeof value === 'string' && type !== 'int32' ? value : wrong(type);
  if ('list' in type)
    return Array.isArray(value) ? value.map((item) => decode(item, type.list, at, problems)) : wrong(type.name);
  if (!isPlainObject(value)) return wrong(type.name);
  const fields = Object.entries(value).map(([name, field]) => {
    if ('map' in type) return [name, decode(field, type.map, at, problems) ?? ''];
    const known = Object.hasOwn(type.fields, name) ? type.fields[name] : undefined;
    return [name, known && decode(field, known, [type.struct, `${at[1]}.${name}`], problems)];
  });
  return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
};
const MAX_QUOTED = 2048;

/** The error for an answer whose HTTP status is no success. Models NewGenericServerResponse. */
export function statusProblem(code: number, contentType: string, text: string): string {
  const body = parseJson(text, NAMED);
  const status = body.ok && isPlainObject(body.value.value) ? body.value.value : {};
  const { kind, apiVersion = 'v1', message = '' } = status;
  if (kind === 'Status' && apiVersion === 'v1' && status['status'] === 'Failure' && typeof message === 'string')
    return message;
  const said = contentType === '' || /^text\//i.test(contentType) ? text.slice(0, MAX_QUOTED).trim() : 'unknown';
  if (code === 406 && (said === '' || said === 'unknown'))
    return 'the server was unable to respond with a content type that the client supports';
  if (code === 403 || code === 406 || code === 415) return said;
  if (STATUS_TEXTS[code] !== undefined) return STATUS_TEXTS[code];
  if (code >= 500) return `an error on the server (${goQuote(said)}) has prevented the request from succeeding`;
  return `the server responded with the status code ${code} but did not return more information`;
}
