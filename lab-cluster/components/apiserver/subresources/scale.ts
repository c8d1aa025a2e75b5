// …/scale of workloads with replicas: reads and changes only their number. Models pkg/registry/apps/*/storage
// ScaleREST.
import {
  badRequest,
  conflict,
  internalError,
  invalidStatus,
  type Named,
  notFoundStatus,
} from '../../../api/shared/errors/status-errors.ts';
import { fieldsOfPath, replicasAt, type ScalePaths, withReplicas } from '../../../api/custom/scale.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { validateCreate } from '../../../api/validate-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { noteRequestObject } from '../audit/audit.ts';
import { contentTypeOf, decodeObject } from '../encoding/decode.ts';
import { applyConflict } from '../fields/apply-conflict.ts';
import { applyConfiguration } from '../fields/apply.ts';
import { mergeTypeOf } from '../fields/kind-type.ts';
import { ownersAfterUpdate, type Writer } from '../fields/ownership.ts';
import { ownersOfScale, ownersOfScaled } from '../fields/scale-owners.ts';
import { writerOf } from '../fields/write-owners.ts';
import { readPatch, unknownPatchType } from '../patch/patch.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import { decodeApplied, readConfiguration } from '../rest/apply.ts';
import { matchName, matchNamespace } from '../rest/match-url.ts';
import { parseWriteQuery, type WriteQuery } from '../rest/options.ts';
import { APPLY } from '../rest/patch.ts';
import { otherUid } from '../rest/preconditions.ts';
import { type Answer, find, refusal } from '../rest/read.ts';
import { negotiate, type Representation, representObject } from '../rest/tables.ts';
import type { Server } from '../server-state.ts';
import { changeObject } from '../write/steps.ts';
import type { Wanted } from '../write/write.ts';
import { customScaleKind, customScaleOf, type Scalable, scaleKind, scaleOf } from './scale-object.ts';
import { defineSubresource } from './subresource.ts';
import { fieldWritten, serveEnd, objectWritten } from '../decisions.ts';

export const scale = defineSubresource({
  name: 'scale',
  bodyKind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
  get: readScale,
  update: writeScale,
  patch: writeScale,
});

/** Stands for absent replicas while a patch is applied, to find out whether it sets them. */
const UNSET = -(2 ** 31);

/** A changed scale, and the owners of its fields. */
interface ChangedScale {
  readonly scale: KubeObject;
  readonly owners: readonly ManagedFieldsEntry[] | undefined;
  readonly warnings: readonly string[];
}

/** Computes the changed scale that a request asks for. */
type ChangeScale = (present: KubeObject, writer: Writer) => Result<ChangedScale>;

/** Undefined for built-in kinds, which all have their replicas at the same place. */
function pathsOf({ custom }: Kind): ScalePaths | undefined {
  return custom?.version.subresources?.scale;
}

function scaleFor(kind: Kind, object: KubeObject, owners?: readonly ManagedFieldsEntry[]): KubeObject {
  const paths = pathsOf(kind);
  return paths === undefined ? scaleOf(object as Scalable, owners) : customScaleOf(object, paths, owners);
}

/** The path of a custom object's replicas, if it has none. */
function missingReplicas(kind: Kind, object: KubeObject): string | undefined {
  const path = pathsOf(kind)?.specReplicasPath;
  return path !== undefined && replicasAt(object, path).value === undefined ? path : undefined;
}

function shownScale({ route }: ResourceCall, server: Server, object: KubeObject, form: Representation): KubeObject {
  return representObject(
    route.kind.custom === undefined ? scaleKind : customScaleKind,
    scaleFor(route.kind, object),
    form,
    server.sim.clock,
    server.release,
  );
}

function* readScale(call: ResourceCall, server: Server): Task<Answer> {
  const form = negotiate(call.request, { kind: scaleKind, shape: 'object' });
  if (!form.ok) return refusal(call, form.status);
  const found = yield* find(call, server);
  if (!found.ok) return refusal(call, found.status);
  const missing = missingReplicas(call.route.kind, found.value);
  if (missing !== undefined) return refusal(call, internalError(`the spec replicas field "${missing}" does not exist`));
  const body = shownScale(call, server, found.value, form.value);
  return { response: { code: 200, body }, end: { code: 200, detail: call.detail } };
}

function* writeScale(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, verb, name = '', namespace } = call.route;
  const form = negotiate(call.request, { kind: scaleKind, shape: 'object' });
  if (!form.ok) return refusal(call, form.status);
  const isApply = verb === 'patch' && contentTypeOf(call.request).split(';')[0]?.trim() === APPLY;
  const query = parseWriteQuery(call.request.query, verb === 'update' ? 'UpdateOptions' : 'PatchOptions', isApply);
  if (!query.ok) return refusal(call, query.status);
  const read =
    verb === 'update'
      ? replacing(call, query.value)
      : isApply
        ? applying(call, query.value)
        : patching(call, query.value);
  if (!read.ok) return refusal(call, read.status);
  const writer = { ...writerOf(call, query.value, server.sim.clock.timestamp), apiVersion: scaleKind.apiVersion };
  const replicasPath = fieldsOfPath(pathsOf(kind)?.specReplicasPath ?? '.spec.replicas');
  const want = (existing: KubeObject): Result<Wanted> => {
    const { managedFields } = existing.metadata;
    const present = scaleFor(kind, existing, ownersOfScale(managedFields, kind));
    const missing = missingReplicas(kind, existing);
    const changed = read.value(
      missing === undefined ? present : ({ ...present, spec: { replicas: UNSET } } as KubeObject),
      writer,
    );
    if (!changed.ok) return changed;
    if (missing !== undefined && (changed.value.scale as Scalable).spec.replicas === UNSET)
      return { ok: false, status: badRequest(`the spec replicas field "${missing}" cannot be empty`) };
    const problem =
      matchNamespace(kind, changed.value.scale, namespace) ??
      matchName(changed.value.scale, name) ??
      (kind.custom === undefined ? checkScale(kind, changed.value.scale, existing, call.release) : undefined);
    if (problem !== undefined) return { ok: false, status: problem };
    for (const text of changed.value.warnings) warn(call, text);
    const owners = ownersOfScaled(managedFields, changed.value.owners, kind) ?? [];
    const whole = (one: KubeObject): KubeObject => scaled(kind, existing, one as Scalable, replicasPath);
    const toWhole = (one: KubeObject): Result<KubeObject> => {
      const status = kind.custom === undefined ? checkScale(kind, one, existing, call.release) : undefined;
      return status === undefined ? { ok: true, value: whole(one) } : { ok: false, status };
    };
    const part = { kind: scaleKind, sent: changed.value.scale, owners: changed.value.owners, present, toWhole };
    return { ok: true, value: { object: whole(changed.value.scale), owners, part } };
  };
  const shownAs = (object: KubeObject): KubeObject => scaleFor(kind, object);
  const written = yield* changeObject(call, server, query.value, want, shownAs);
  if (!written.ok) return refusal(call, withoutParent(kind, name, written.status));
  const { object, revision } = written.value;
  const { replicas = 0 } = (scaleFor(kind, object) as Scalable).spec;
  const decision = query.value.dryRun
    ? objectWritten('dryRun')
    : written.value.changed
      ? fieldWritten({ field: replicasPath.join('.'), value: replicas, kind: object.kind, name, revision })
      : objectWritten('unchanged');
  const body = shownScale(call, server, object, form.value);
  return { response: { code: 200, body }, end: serveEnd(call, decision, 200, revision) };
}

function replacing(call: ResourceCall, query: WriteQuery): Result<ChangeScale> {
  const { kind, namespace, name = '' } = call.route;
  const decoded = decodeObject(scaleKind, call.request, query.fieldValidation, call.release);
  if (!decoded.ok) return decoded;
  const { object, warnings } = decoded.value;
  noteRequestObject(call, scaleKind, object);
  const elsewhere = matchNamespace(kind, object, namespace) ?? matchName(object, name);
  if (elsewhere !== undefined) return { ok: false, status: elsewhere };
  const { uid = '' }: { uid?: string } = object.metadata;
  return {
    ok: true,
    value: (present, writer) => {
      // A replacement with a uid only applies to the object with this uid.
      if (uid !== '' && uid !== present.metadata.uid)
        return { ok: false, status: otherUid(kind, present.metadata, uid) };
      return updated(present, cloneValue(object), writer, warnings);
    },
  };
}

function patching(call: ResourceCall, query: WriteQuery): Result<ChangeScale> {
  const unknown = unknownPatchType(call.request);
  if (unknown !== undefined) return { ok: false, status: unknown };
  const patch = readPatch(scaleKind, call.request, query.fieldValidation, call.release);
  return {
    ok: true,
    value: (present, writer) => {
      const patched = patch(present);
      return patched.ok ? updated(present, patched.value.object, writer, patched.value.warnings) : patched;
    },
  };
}

function updated(
  present: KubeObject,
  next: KubeObject,
  writer: Writer,
  warnings: readonly string[],
): Result<ChangedScale> {
  const owners = ownersAfterUpdate(mergeTypeOf(scaleKind), present, next, undefined, writer);
  return { ok: true, value: { scale: next, owners, warnings } };
}

function applying(call: ResourceCall, query: WriteQuery): Result<ChangeScale> {
  const config = readConfiguration(scaleKind, call.request, query, call.release);
  if (!config.ok) return config;
  const type = mergeTypeOf(scaleKind);
  return {
    ok: true,
    value: (live, client) => {
      const writer = { ...client, operation: 'Apply' as const };
      const outcome = applyConfiguration({
        type,
        live,
        config: config.value.value,
        writer,
        reset: undefined,
        force: query.force,
      });
      if (outcome.type === 'conflicts') return { ok: false, status: applyConflict(outcome.conflicts) };
      const merged = decodeApplied(scaleKind, outcome.object, live, config.value.value, call.release);
      if (!merged.ok) return merged;
      return {
        ok: true,
        value: { scale: merged.value.object, owners: outcome.owners, warnings: config.value.warnings },
      };
    },
  };
}

function checkScale(kind: Kind, changed: KubeObject, { metadata }: KubeObject, release: Release): Status | undefined {
  const errors = validateCreate(scaleKind, changed, release);
  if (errors.length > 0) return invalidStatus(scaleKind, metadata.name, errors);
  const { uid = '' }: { uid?: string } = changed.metadata;
  if (uid === '' || uid === metadata.uid) return undefined;
  const why = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid}`;
  return conflict(ofScale(kind), metadata.name, why);
}

/** Copies only the number of replicas and the version. A custom object needs a version, but its Scale does not. */
function scaled(
  kind: Kind,
  existing: KubeObject,
  { spec, metadata }: Scalable,
  replicasPath: readonly string[],
): KubeObject {
  const resourceVersion =
    metadata.resourceVersion || (kind.custom === undefined ? '' : existing.metadata.resourceVersion);
  return withReplicas(
    { ...existing, metadata: { ...existing.metadata, resourceVersion } },
    replicasPath,
    spec.replicas ?? 0,
  ) as KubeObject;
}

/** If the workload is missing, the error names its scale. */
function withoutParent(kind: Kind, name: string, status: Status): Status {
  const isMissing =
    kind.custom === undefined &&
    status.reason === 'NotFound' &&
    status.details?.kind === kind.plural &&
    status.details.name === name;
  return isMissing ? notFoundStatus(ofScale(kind), name) : status;
}

function ofScale({ plural, group, kind }: Kind): Named {
  return {
    plural: `${plural}/scale`,
    group,
    kind,
    resource: group === '' ? `${plural}/scale` : `${plural}/scale.${group}`,
  };
}
