// PATCH with an apply configuration: merges what one manager wants with fields of others, and creates a missing object.
// Models apiserver/pkg/endpoints/handlers/patch.go applyPatcher.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { badRequest, conflict, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { checkShape } from '../../../api/shared/schema/schema.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { asServed, asStored, storedKindOf } from '../../../api/stored-version.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { ParsedText } from '../encoding/body-text.ts';
import { asWarnings, conform, type Decoded, type DecodeFailure, readPatchBody } from '../encoding/decode.ts';
import { jsonTypeName } from '../encoding/json-value.ts';
import { applyConflict } from '../fields/apply-conflict.ts';
import { applyConfiguration, type ApplyOutcome, type ApplyRequest } from '../fields/apply.ts';
import { applyToCustom, ownerVersionsOf } from '../fields/custom-owners.ts';
import { conflictsBeyondLastApplied, withLastApplied } from '../fields/last-applied.ts';
import { mergeTypeOf } from '../fields/kind-type.ts';
import { resetFieldsOf } from '../fields/reset-fields.ts';
import { fitsType, typedProblem } from '../fields/typed-problems.ts';
import { writerOf } from '../fields/write-owners.ts';
import { parseWriteQuery, type WriteQuery } from './options.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import type { Server } from '../server-state.ts';
import type { Written } from '../storage/storage.ts';
import { changeObject, createObject } from '../write/steps.ts';
import type { Wanted } from '../write/write.ts';
import { matchName, matchNamespace } from './match-url.ts';
import { patchedObject } from './patched-object.ts';
import { type Answer, refusal } from './read.ts';
import { dropRepeatedOwners } from './repeated-owners.ts';
import { negotiate, representObject } from './tables.ts';
import { objectWritten, serveEnd } from '../decisions.ts';

type Json = Readonly<Record<string, unknown>>;

/** Limits the attempts if others create and delete the object all the time. Upstream stops at the request's timeout. */
const ATTEMPT_LIMIT = 10;

interface Configuration {
  readonly value: Json;
  readonly warnings: readonly string[];
}

export function* apply(call: ResourceCall, server: Server): Task<Answer> {
  const { kind } = call.route;
  const form = negotiate(call.request);
  if (!form.ok) return refusal(call, form.status);
  const query = parseWriteQuery(call.request.query, 'PatchOptions', true);
  if (!query.ok) return refusal(call, query.status);
  const config = readConfiguration(kind, call.request, query.value, server.release);
  if (!config.ok) return refusal(call, config.status);
  const written = yield* applyAny(call, server, query.value, config.value);
  if (!written.ok) return refusal(call, written.status);
  const { object, revision, changed, created } = written.value;
  const code = created ? 201 : 200;
  const body = representObject(kind, object, form.value, server.sim.clock, server.release);
  const result = query.value.dryRun ? 'dryRun' : created ? 'created' : changed ? 'changed' : 'unchanged';
  return { response: { code, body }, end: serveEnd(call, objectWritten(result), code, revision) };
}

/** Changes the object if it exists, and creates it otherwise. Tries again if this changes in the meantime. */
function* applyAny(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  config: Configuration,
): Task<Result<Written & { readonly created: boolean }>> {
  const { kind, name = '', subresource } = call.route;
  for (let attempt = 1; ; attempt++) {
    const want = function* (existing: KubeObject): Task<Result<Wanted>> {
      const applied = yield* appliedState(call, server, query, config, existing);
      if (!applied.ok) return applied;
      const patched = patchedObject(call, existing, applied.value.object);
      return patched.ok ? { ok: true, value: { ...patched.value, owners: applied.value.owners } } : patched;
    };
    const changed = yield* changeObject(call, server, query, want);
    if (changed.ok) return { ok: true, value: { ...changed.value, created: false } };
    if (!isAbsence(changed.status, kind, name) || subresource !== undefined) return changed;
    const created = yield* createApplied(call, server, query, config);
    if (created.ok) return { ok: true, value: { ...created.value, created: true } };
    if (created.status.reason !== 'AlreadyExists' || attempt === ATTEMPT_LIMIT) return created;
  }
}

function isAbsence(status: Status, kind: Kind, name: string): boolean {
  return (
    status.reason === 'NotFound' && status.details?.name === name && status.details.kind === storedKindOf(kind).plural
  );
}

function* createApplied(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  config: Configuration,
): Task<Result<Written>> {
  const { kind, namespace, name = '' } = call.route;
  const applied = yield* appliedState(call, server, query, config, undefined);
  if (!applied.ok) return applied;
  const { object } = applied.value;
  const { uid = '' }: { readonly uid?: string } = object.metadata;
  if (uid !== '') {
    const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
    return { ok: false, status: conflict(storedKindOf(kind), name, why) };
  }
  const elsewhere = matchNamespace(kind, object, namespace) ?? matchName(object, name);
  if (elsewhere !== undefined) return { ok: false, status: elsewhere };
  dropRepeatedOwners(call, object, 'after admission');
  return yield* createObject(call, server, query, applied.value);
}

/** Parses the configuration. Repeated keys are reported after all other problems, like upstream. */
export function readConfiguration(
  kind: Kind,
  request: ApiRequest,
  query: WriteQuery,
  release: Release,
): Result<Configuration> {
  const body = readPatchBody(request, 'yaml', kind);
  const noun = release.has('PatchErrorWording') ? 'patch' : 'YAML';
  if (!body.ok) {
    const { problem, status } = body;
    const step = noun === 'patch' ? 'error encoding patch' : 'error decoding YAML: error converting YAML to JSON';
    return { ok: false, status: problem === undefined ? status : badRequest(`${step}: ${problem}`) };
  }
  const { value, duplicates } = body.value;
  if (value !== null && !isPlainObject(value)) {
    const why = `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type map[string]interface {}`;
    return {
      ok: false,
      status: badRequest(`error decoding ${noun}: error unmarshaling JSON: while decoding JSON: ${why}`),
    };
  }
  const config = value ?? {};
  const problem =
    checkConfiguration(kind, config) ?? checkTypes(kind, config, release) ?? strictProblem(duplicates, query, noun);
  if (problem !== undefined) return { ok: false, status: problem };
  return {
    ok: true,
    value: { value: config, warnings: query.fieldValidation === 'Warn' ? duplicates.flatMap(asWarnings) : [] },
  };
}

function strictProblem(
  duplicates: ParsedText['duplicates'],
  { fieldValidation }: WriteQuery,
  noun: string,
): Status | undefined {
  if (fieldValidation !== 'Strict' || duplicates.length === 0) return undefined;
  return badRequest(`error strict decoding ${noun}: error converting YAML to JSON: ${duplicates.join('\n')}`);
}

function checkConfiguration(kind: Kind, config: Json): Status | undefined {
  const { apiVersion, kind: name, metadata } = config;
  if (apiVersion !== kind.apiVersion || name !== kind.kind) {
    return badRequest(`invalid object type: ${groupVersionKind(apiVersion, name)}`);
  }
  const managed = isPlainObject(metadata) ? metadata['managedFields'] : undefined;
  return Array.isArray(managed) && areReadable(kind, managed)
    ? badRequest('metadata.managedFields must be nil')
    : undefined;
}

/** For upstream, a list with an unreadable entry is absent. Models GetManagedFields of an Unstructured. */
function areReadable(kind: Kind, managedFields: readonly unknown[]): boolean {
  if (!managedFields.every(isPlainObject)) return false;
  return checkShape(kind, { metadata: { managedFields } }).every(({ what }) => what === 'unknown');
}

function checkTypes(kind: Kind, config: Json, release: Release): Status | undefined {
  const problem = typedProblem(mergeTypeOf(kind, release), config);
  if (problem === undefined) return undefined;
  return plainFailure(`failed to create typed patch object (${subjectOf(kind, config)}): ${problem}`);
}

function subjectOf({ apiVersion, kind }: Kind, { metadata }: Json): string {
  const { name, namespace } = isPlainObject(metadata) ? metadata : {};
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  return `${text(namespace)}/${text(name)}; ${groupVersionKind(apiVersion, kind)}`;
}

/** Prints a GroupVersionKind like Go: `apps/v1, Kind=Deployment`, `/v1, Kind=Pod`. */
function groupVersionKind(apiVersion: unknown, kind: unknown): string {
  const version = typeof apiVersion === 'string' ? apiVersion : '';
  return `${version.includes('/') ? version : `/${version}`}, Kind=${typeof kind === 'string' ? kind : ''}`;
}

function* appliedState(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  config: Configuration,
  existing: KubeObject | undefined,
): Task<Result<Required<Pick<Wanted, 'object' | 'owners'>>>> {
  const { kind, subresource } = call.route;
  const writer = { ...writerOf(call, query, server.sim.clock.timestamp), operation: 'Apply' as const };
  const live = existing === undefined ? undefined : asServed(kind, existing);
  const type = mergeTypeOf(kind);
  if (!fitsType(type, live)) {
    const problem = typedProblem(type, live, 'stored');
    return {
      ok: false,
      status: plainFailure(`failed to create typed live object (${subjectOf(kind, { ...live })}): ${problem}`),
    };
  }
  const merge = (force: boolean): Task<ApplyOutcome | string> => {
    const request: ApplyRequest = {
      type,
      live,
      config: config.value,
      writer,
      reset: resetFieldsOf(kind, subresource, call.release),
      force,
    };
    return kind.custom === undefined
      ? finished(applyConfiguration(request))
      : applyToCustom(request, ownerVersionsOf(call, server, kind.custom));
  };
  let outcome = yield* merge(query.force);
  if (typeof outcome !== 'string' && outcome.type === 'conflicts' && live !== undefined) {
    const conflicts = conflictsBeyondLastApplied(type, live, writer.manager, outcome.conflicts);
    if (conflicts.length > 0) return { ok: false, status: applyConflict(conflicts) };
    outcome = yield* merge(true);
  }
  if (typeof outcome === 'string') return { ok: false, status: plainFailure(outcome) };
  if (outcome.type === 'conflicts') return { ok: false, status: applyConflict(outcome.conflicts) };
  const merged = withLastApplied(outcome.object, config.value, writer.manager);
  const decoded = decodeApplied(kind, merged, live, config.value, server.release);
  if (!decoded.ok) return decoded;
  for (const text of config.warnings) warn(call, text);
  const { object } = decoded.value;
  return {
    ok: true,
    value: {
      object:
        object === live
          ? (existing as KubeObject)
          : asStored(kind, kind.storedAs === undefined ? object : cloneValue(object), server.release),
      owners: outcome.owners ?? [],
    },
  };
}

export function decodeApplied(
  kind: Kind,
  merged: Json,
  live: KubeObject | undefined,
  config: Json,
  release: Release,
): Result<Decoded> {
  if (merged === (live as unknown)) return { ok: true, value: { object: live as KubeObject, warnings: [] } };
  // A new object must be a private copy, because later steps write into it. Decoding changes a custom one, whose nulls
  // are still needed.
  const value = live === undefined || kind.custom !== undefined ? (cloneValue(merged) as Json) : merged;
  const decoded = conform(kind, value, release, 'Ignore', { duplicates: [], isYaml: false, reader: 'converter' }, live);
  if (decoded.ok && kind.custom !== undefined)
    return { ok: true, value: { ...decoded.value, object: withNulls(decoded.value.object, merged) } };
  if (decoded.ok || decoded.failure === undefined) return decoded;
  return { ok: false, status: unreadableResult(kind, config, decoded.failure) };
}

/**
 * Decoding drops the nulls of a custom object. Upstream does not decode what an apply has merged, so its validation
 * rejects them.
 */
function withNulls<T>(decoded: T, merged: unknown): T {
  if (decoded === merged) return decoded;
  if (Array.isArray(decoded) && Array.isArray(merged))
    return decoded.map((item: unknown, at) => withNulls(item, merged[at])) as T;
  if (!isPlainObject(decoded) || !isPlainObject(merged)) return decoded;
  const result: Record<string, unknown> = { ...decoded };
  for (const [name, value] of Object.entries(merged)) {
    if (name === 'metadata' && 'apiVersion' in merged) continue;
    if (value === null) result[name] = null;
    else if (Object.hasOwn(decoded, name)) result[name] = withNulls(decoded[name], value);
  }
  return result as T;
}

/**
 * Upstream checks formats like times and quantities when it converts the merged object, and reports a failed conversion
 * as its own error.
 */
function unreadableResult(kind: Kind, config: Json, { step, why }: DecodeFailure): Status {
  const subject = subjectOf(kind, config);
  if (step === 'conversion') return plainFailure(`failed to convert to unversioned (${subject}): ${why}`);
  const type = groupVersionKind(kind.apiVersion, kind.kind);
  const cause = `unable to convert unstructured object to ${type}: ${why}`;
  return plainFailure(`failed to convert new object (${subject}) to proper version: ${cause}`);
}
