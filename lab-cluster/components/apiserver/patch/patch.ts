// Converts a PATCH request to a function that applies the patch to the current object. Models
// apiserver/pkg/endpoints/handlers/patch.go.
import { badRequest, invalidStatus, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { asServed, asStored } from '../../../api/stored-version.ts';
import { contentTypeOf, conform, type Decoded, readPatchBody } from '../encoding/decode.ts';
import { jsonTypeName, jsonValueProblem } from '../encoding/json-value.ts';
import type { FieldValidation } from '../rest/options.ts';
import { goValue } from './go-value.ts';
import { jsonPatch, operationsProblem, unknownOperationFields } from './json-patch.ts';
import { jsonPatchedText, mergePatchedText, type PatchOperation } from './lazy-document.ts';
import { mergePatch } from './merge-patch.ts';
import { strategicMergePatch } from './strategic-merge-patch.ts';

export type ApplyPatch = (existing: KubeObject) => Result<Decoded>;

const JSON_PATCH = 'application/json-patch+json';
const MERGE_PATCH = 'application/merge-patch+json';
const STRATEGIC_PATCH = 'application/strategic-merge-patch+json';
const MEDIA_TYPES = [JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH];

interface SentPatch {
  readonly type: string;
  readonly value: unknown;
  readonly level: FieldValidation;
  /** Strict errors in the text of the patch itself. */
  readonly problems: readonly string[];
}

/** The router rejects unknown patch types before anything else is checked. */
export function unknownPatchType(request: ApiRequest): Status | undefined {
  return MEDIA_TYPES.includes(patchTypeOf(request)) ? undefined : unsupported();
}

/**
 * Parses the patch once. The returned function can be called for every attempt, and also returns the errors of the
 * patch.
 */
export function readPatch(kind: Kind, request: ApiRequest, level: FieldValidation, release: Release): ApplyPatch {
  const patch = parsePatch(kind, request, patchTypeOf(request), level, release);
  // Errors of the patch are returned later, because the server first checks whether the object exists.
  if (!patch.ok) return () => patch;
  return inVersion(kind, release, (existing) => applyTo(kind, existing, patch.value, release));
}

export function patchTypeOf(request: ApiRequest): string {
  const type = contentTypeOf(request);
  return MEDIA_TYPES.includes(type) ? type : (type.split(';')[0]?.trim() ?? '');
}

function parsePatch(
  kind: Kind,
  request: ApiRequest,
  type: string,
  level: FieldValidation,
  release: Release,
): Result<SentPatch> {
  const refused = (why: string): Result<SentPatch> => ({
    ok: false,
    status: badRequest(type === STRATEGIC_PATCH ? why : `error decoding patch: ${why}`),
  });
  // Patches from inside the lab are not copied here. Their values are copied when they are added to an object.
  if (typeof request.body !== 'string' && !(request.body instanceof Uint8Array)) {
    const problem = jsonValueProblem(request.body) ?? typeProblem(type, request.body, level);
    return problem === undefined
      ? { ok: true, value: { type, value: request.body, level, problems: [] } }
      : refused(problem);
  }
  const unreadable = (why: string): Result<SentPatch> =>
    release.has('PatchErrorWording') ? { ok: false, status: badRequest('invalid JSON patch') } : refused(why);
  if (request.body.length === 0) return unreadable('unexpected end of JSON input');
  const body = readPatchBody(request, 'json', kind);
  if (!body.ok) return body.problem === undefined ? body : unreadable(body.problem);
  const { value, duplicates } = body.value;
  const problem = typeProblem(type, value, level);
  if (problem !== undefined) return refused(problem);
  if (level === 'Ignore') return { ok: true, value: { type, value, level, problems: [] } };
  const problems =
    type === JSON_PATCH
      ? [...duplicates, ...unknownOperationFields(value)].map((one) => `json patch ${one}`)
      : duplicates;
  return { ok: true, value: { type, value, level, problems } };
}

function typeProblem(type: string, value: unknown, level: FieldValidation): string | undefined {
  if (type === JSON_PATCH) return operationsProblem(value, level !== 'Ignore');
  return isPlainObject(value)
    ? undefined
    : `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type map[string]interface {}`;
}

/** Applies a patch in the version of the request, for which it was written. */
function inVersion(kind: Kind, release: Release, apply: ApplyPatch): ApplyPatch {
  if (kind.storedAs === undefined) return apply;
  return (existing) => {
    const shown = asServed(kind, existing);
    const patched = apply(shown);
    if (!patched.ok) return patched;
    const { object, warnings } = patched.value;
    return {
      ok: true,
      value: { object: object === shown ? existing : asStored(kind, cloneValue(object), release), warnings },
    };
  };
}

function applyTo(kind: Kind, existing: KubeObject, patch: SentPatch, release: Release): Result<Decoded> {
  const patched = patchedState(kind, existing, patch);
  if (!patched.ok) return patched;
  const { value } = patched;
  if (!isPlainObject(value)) return { ok: false, status: badRequest('the patched document is no object') };
  const { level, problems } = patch;
  // An unchanged object needs no check, because it was checked when it was stored.
  if (value === (existing as unknown) && problems.length === 0)
    return { ok: true, value: { object: existing, warnings: [] } };
  const isStrategic = patch.type === STRATEGIC_PATCH;
  const body = { duplicates: problems, isYaml: isStrategic, reader: isStrategic ? 'converter' : 'decoder' } as const;
  const decoded = conform(kind, value, release, level, body, existing);
  if (decoded.ok || decoded.failure === undefined) return decoded;
  const { step, why } = decoded.failure;
  // Upstream converts a merged object to its internal type after the step that blames the patch for errors.
  const isLater = step === 'conversion' && isStrategic;
  return { ok: false, status: isLater ? plainFailure(why) : patchInvalid(quoted(kind, existing, patch), why) };
}

function patchedState(kind: Kind, existing: KubeObject, { type, value }: SentPatch): Result<unknown> {
  const target = existing as unknown as Readonly<Record<string, unknown>>;
  if (type === JSON_PATCH) return jsonPatch(target, value);
  if (type === MERGE_PATCH) return { ok: true, value: mergePatch(target, value) };
  const merged = strategicMergePatch(kind, target, value);
  // Upstream ignores it if such a patch changes the kind.
  return merged.ok && merged.value['kind'] !== target['kind']
    ? { ok: true, value: { ...merged.value, kind: kind.kind } }
    : merged;
}

/** Errors quote a strategic patch as it was sent. For other patches they quote the patched object. */
function quoted(kind: Kind, existing: KubeObject, { type, value }: SentPatch): string {
  if (type === STRATEGIC_PATCH) return goValue(value);
  return type === JSON_PATCH
    ? jsonPatchedText(kind, existing, (value ?? []) as readonly PatchOperation[])
    : mergePatchedText(kind, existing, value);
}

/**
 * If the patched object is invalid, the error blames the patch. Models the field error `patch` of
 * applyPatchToCurrentObject.
 */
function patchInvalid(shown: string, why: string): Status {
  return invalidStatus({ group: '', kind: '' }, '', [invalid('patch', shown, why)]);
}

/** The error 415 of the patch handler has its own message. */
function unsupported(): Status {
  const message = '415: Unsupported Media Type';
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: 'UnsupportedMediaType',
    details: {},
    code: 415,
  };
}
