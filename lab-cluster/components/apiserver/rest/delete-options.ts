// Reads and checks the options of a delete, from the body or the query. Models metav1/validation ValidateDeleteOptions.
import { invalid, notSupported, type FieldError } from '../../../api/shared/errors/field-errors.ts';
import { badRequest, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Call } from '../call.ts';
import { mediaTypeOf } from '../encoding/body-text.ts';
import { contentTypeOf, readBody, TYPE_META } from '../encoding/decode.ts';
import { jsonTypeName } from '../encoding/json-value.ts';
import { hasQuery, invalidOptions, isSet, META_VERSION, queryText, queryTexts, wholeNumber } from './options.ts';

export interface DeleteQuery {
  readonly dryRun: boolean;
  readonly gracePeriodSeconds: number | undefined;
  readonly propagationPolicy: 'Orphan' | 'Background' | 'Foreground' | undefined;
  /** True for `orphanDependents: false`, the deprecated way to delete dependants too. */
  readonly deletesDependants: boolean;
  /** The client wants to delete an object that the server cannot decode. */
  readonly isUnsafe?: true;
  readonly preconditions: { readonly uid?: string; readonly resourceVersion?: string } | undefined;
}

const FIELDS = [
  'kind',
  'apiVersion',
  'gracePeriodSeconds',
  'preconditions',
  'orphanDependents',
  'propagationPolicy',
  'dryRun',
] as const;
export const UNSAFE = 'ignoreStoreReadErrorWithClusterBreakingPotential';
const POLICIES = ['Foreground', 'Background', 'Orphan'];

/** The scheme of the decoder, as its error names it. It only knows DeleteOptions, in the version of any group. */
const SCHEME = 'pkg/apis/meta/internalversion/scheme/register.go:27';

export function readDeleteOptions(call: Call): Result<DeleteQuery> {
  const options = decodeOptions(call);
  if (options.ok || options.status.code !== 500 || !call.release.has('BadDeleteOptionsAre400')) return options;
  return { ok: false, status: badRequest(options.status.message ?? '') };
}

/** Errors of the decoder have the code 500, as in the oldest release. */
function decodeOptions(call: Call): Result<DeleteQuery> {
  const { request } = call;
  const body = readBody(request, { kind: 'DeleteOptions' });
  if (!body.ok) return body.problem === undefined ? body : { ok: false, status: unreadable(request, body.problem) };
  const { value } = body.value;
  // Options in the query only count if there is no body.
  if (value === null) return fromQuery(request);
  if (!isPlainObject(value))
    return {
      ok: false,
      status: unknownKind(`json: cannot unmarshal ${jsonTypeName(value)} into Go value of type ${TYPE_META}`),
    };
  const { kind = '', apiVersion = 'v1' } = value;
  if (kind !== '' && kind !== 'DeleteOptions') {
    const why = `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme ${JSON.stringify(SCHEME)}`;
    return { ok: false, status: plainFailure(why) };
  }
  const options = deleteOptionsOf(value);
  if (options.ok || options.status.code === 422)
    noteOptions(call, { apiVersion: META_VERSION, ...value, kind: 'DeleteOptions' });
  return options.ok || options.status.code !== 400
    ? options
    : { ok: false, status: plainFailure(options.status.message ?? '') };
}

/** Stores the known options for the audit log. */
function noteOptions({ audit }: Call, given: Readonly<Record<string, unknown>>): void {
  if (audit === undefined) return;
  const known = FIELDS.filter((field) => given[field] !== undefined && given[field] !== null);
  audit.requestObject = Object.fromEntries(known.map((field) => [field, given[field]])) as unknown as KubeObject;
}

function unreadable(request: ApiRequest, problem: string): Status {
  const isYaml = mediaTypeOf(contentTypeOf(request)) === 'application/yaml';
  return isYaml ? plainFailure(problem) : unknownKind(problem);
}

/** Upstream converts YAML to JSON before it reads the kind, so errors about the kind mention JSON. */
function unknownKind(problem: string): Status {
  return plainFailure(`couldn't get version/kind; json parse error: ${problem}`);
}

function fromQuery({ query }: ApiRequest): Result<DeleteQuery> {
  const grace = wholeNumber(query, 'gracePeriodSeconds');
  if (!grace.ok) return grace;
  const policy = queryText(query, 'propagationPolicy');
  const dryRun = queryTexts(query, 'dryRun');
  return deleteOptionsOf({
    ...(grace.value === undefined ? {} : { gracePeriodSeconds: grace.value }),
    ...(hasQuery(query, 'propagationPolicy') ? { propagationPolicy: policy } : {}),
    dryRun,
    [UNSAFE]: isSet(query, UNSAFE),
    ...(hasQuery(query, 'orphanDependents') ? { orphanDependents: isSet(query, 'orphanDependents') } : {}),
  });
}

/** Reads options that are part of another object. Wrong types are then a client error (400). */
export function deleteOptionsOf(given: Readonly<Record<string, unknown>>): Result<DeleteQuery> {
  const { gracePeriodSeconds: grace, propagationPolicy: policy, dryRun, preconditions, orphanDependents } = given;
  if (grace !== undefined && grace !== null && !Number.isInteger(grace))
    return { ok: false, status: wrongType('gracePeriodSeconds', 'int64', grace) };
  if (policy !== undefined && policy !== null && typeof policy !== 'string')
    return { ok: false, status: wrongType('propagationPolicy', 'v1.DeletionPropagation', policy) };
  if (preconditions !== undefined && preconditions !== null && !isPlainObject(preconditions)) {
    return { ok: false, status: wrongType('preconditions', 'v1.Preconditions', preconditions) };
  }
  const errors: FieldError[] = [];
  if (typeof policy === 'string' && typeof orphanDependents === 'boolean')
    errors.push(invalid('propagationPolicy', policy, 'orphanDependents and deletionPropagation cannot be both set'));
  if (typeof policy === 'string' && !POLICIES.includes(policy))
    errors.push(notSupported('propagationPolicy', policy, [...POLICIES, 'nil']));
  const wanted = Array.isArray(dryRun) ? dryRun : [];
  if (wanted.some((item) => item !== 'All')) errors.push(notSupported('dryRun', wanted, ['All']));
  if (errors.length > 0) return { ok: false, status: invalidOptions('DeleteOptions', errors) };
  const orphan = typeof orphanDependents === 'boolean' ? (orphanDependents ? 'Orphan' : 'Background') : undefined;
  const value: DeleteQuery = {
    dryRun: wanted.length > 0,
    gracePeriodSeconds: typeof grace === 'number' ? grace : undefined,
    propagationPolicy: typeof policy === 'string' ? (policy as DeleteQuery['propagationPolicy']) : orphan,
    deletesDependants: orphanDependents === false,
    preconditions: preconditionsOf(preconditions),
    ...(given[UNSAFE] === true && { isUnsafe: true }),
  };
  return { ok: true, value };
}

/** The options as policies see them. */
export function shownOptions(options: DeleteQuery): Readonly<Record<string, unknown>> {
  const { dryRun, gracePeriodSeconds, propagationPolicy, preconditions, deletesDependants } = options;
  return {
    kind: 'DeleteOptions',
    apiVersion: META_VERSION,
    ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
    ...(preconditions === undefined ? {} : { preconditions }),
    ...(deletesDependants ? { orphanDependents: false } : propagationPolicy === undefined ? {} : { propagationPolicy }),
    ...(dryRun ? { dryRun: ['All'] } : {}),
  };
}

function preconditionsOf(given: unknown): DeleteQuery['preconditions'] {
  if (!isPlainObject(given)) return undefined;
  const { uid, resourceVersion } = given;
  return {
    ...(typeof uid === 'string' ? { uid } : {}),
    ...(typeof resourceVersion === 'string' ? { resourceVersion } : {}),
  };
}

function wrongType(field: string, type: string, value: unknown): ReturnType<typeof badRequest> {
  return badRequest(
    `json: cannot unmarshal ${jsonTypeName(value)} into Go struct field DeleteOptions.${field} of type ${type}`,
  );
}
