// Deletes objects: immediately, after a grace period, or when the last finalizer is removed.
// Models apiserver/pkg/registry/generic/registry/store.go Delete and rest/delete.go BeforeDelete.
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import { conflict } from '../../../api/shared/errors/status-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import type { Now, Task } from '../../../base/sim/sim.ts';
import { type DeleteQuery, readDeleteOptions, shownOptions, UNSAFE } from './delete-options.ts';
import { admissionEnv, admissionOf, callPlugins } from '../admission/admit.ts';
import { noteSecret } from '../audit/audit.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import { registryKey } from '../storage/registry-key.ts';
import { storeDeletion } from '../webhooks/deletion.ts';
import { hooksOf } from '../write/allocate.ts';
import { noteStorage } from '../write/store.ts';
import { parseListQuery, invalidOptions } from './options.ts';
import { type Answer, listAnswer, refusal, select } from './read.ts';
import type { Server } from '../server-state.ts';
import type { Attempt, Written } from '../storage/storage.ts';
import { negotiate, representObject } from './tables.ts';
import { isUnsafe, removeUnreadable } from './unsafe-deletion.ts';
import { objectWritten, serveEnd } from '../decisions.ts';

const ORPHAN = 'orphan';
const FOREGROUND = 'foregroundDeletion';
type Meta = { -readonly [Key in keyof ObjectMeta]: ObjectMeta[Key] };

export function* remove(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, name = '' } = call.route;
  const form = negotiate(call.request);
  if (!form.ok) return refusal(call, form.status);
  const options = readDeleteOptions(call);
  if (!options.ok) return refusal(call, options.status);
  warnOfPropagation(call, options.value);
  const isUnread = isUnsafe(call, options.value);
  const written = yield* (isUnread ? removeUnreadable : removeObject)(call, server, name, options.value);
  if (!written.ok) return refusal(call, written.status);
  const { object, revision, deleted } = written.value;
  const result = options.value.dryRun ? 'dryRun' : deleted ? 'deleted' : 'marked';
  const shown = (): KubeObject => representObject(kind, object, form.value, server.sim.clock, server.release);
  const body =
    isUnread || (deleted && kind.showsDeleted !== true) ? deletedStatus(storedKindOf(kind), object) : shown();
  // With the deprecated option `orphanDependents: false`, the code tells that the deletion is not complete.
  const code = !deleted && options.value.deletesDependants ? 202 : 200;
  return { response: { code, body }, end: serveEnd(call, objectWritten(result), code, revision) };
}

/** Deletes all selected objects one by one, and returns them as they were before. */
export function* removeCollection(call: ResourceCall, server: Server): Task<Answer> {
  const { kind } = call.route;
  const form = negotiate(call.request, { kind, shape: 'list' });
  if (!form.ok) return refusal(call, form.status);
  const query = parseListQuery(kind, call.request.query, false, call.release);
  if (!query.ok) return refusal(call, query.status);
  const options = readDeleteOptions(call);
  if (!options.ok) return refusal(call, options.status);
  if (isUnsafe(call, options.value)) {
    const error = invalid(UNSAFE, true, 'is not allowed with DELETECOLLECTION, try again after removing the option');
    return refusal(call, invalidOptions('DeleteOptions', [error]));
  }
  warnOfPropagation(call, options.value);
  const selected = yield* select(call, server);
  if (!selected.ok) return refusal(call, selected.status);
  for (const { metadata } of selected.value.items) {
    const written = yield* removeObject(call, server, metadata.name, options.value);
    if (!written.ok && written.status.reason !== 'NotFound') return refusal(call, written.status);
  }
  return listAnswer(call, server, selected.value);
}

function warnOfPropagation(call: ResourceCall, { propagationPolicy }: DeleteQuery): void {
  const { propagationWarning } = call.route.kind;
  if (propagationPolicy === undefined && propagationWarning !== undefined) warn(call, propagationWarning);
}

export function* removeObject(
  call: ResourceCall,
  server: Server,
  name: string,
  options: DeleteQuery,
): Task<Result<Written>> {
  const { namespace } = call.route;
  const kind = storedKindOf(call.route.kind);
  const { nowUs, calendar } = server.sim.clock;
  const now = { nowUs, calendar };
  let finishing = false;
  const mark = (existing: KubeObject): Attempt => {
    const problem = checkPreconditions(kind, existing, options) ?? admitDelete(call, server, existing, options);
    if (problem !== undefined) return { type: 'fail', status: problem };
    const step = nextStep(kind, existing, options, now);
    finishing = step.type === 'finish';
    if (step.type === 'delete') return { type: 'delete', object: existing };
    return { type: 'write', object: step.object };
  };
  const key = registryKey(kind, namespace, name);
  const deletion = { call, server, name, options };
  const marked = yield* storeDeletion(deletion, mark, { dryRun: options.dryRun });
  noteStorage(call, key, marked);
  const hooks = hooksOf(kind);
  if (hooks !== undefined && marked.ok && marked.value.changed && marked.value.deleted)
    yield* hooks.afterDelete(server, call.ctx, marked.value.object);
  if (!marked.ok || !finishing || options.dryRun) return marked;
  // The end of the grace period is written before the object is deleted, so that watchers see both events.
  const last = marked.value.object;
  const sameAgain = (existing: KubeObject): Attempt =>
    existing.metadata.uid === last.metadata.uid
      ? { type: 'delete', object: existing }
      : { type: 'fail', status: gone(kind, existing, last) };
  const removed = yield* storeDeletion(deletion, sameAgain, { dryRun: false, from: last });
  noteStorage(call, key, removed);
  // If another request has deleted the object first, the deletion still succeeded.
  return !removed.ok && removed.status.reason === 'NotFound'
    ? { ok: true, value: { ...marked.value, deleted: true } }
    : removed;
}

/** What a delete without options makes of an object whose kind has no grace period. */
export function plainDeletion(kind: Kind, existing: KubeObject, now: Now): Attempt {
  const step = nextStep(kind, existing, {}, now);
  return step.type === 'delete' ? { type: 'delete', object: existing } : { type: 'write', object: step.object };
}

/** The options that decide the next step. */
type StepOptions = Partial<Pick<DeleteQuery, 'gracePeriodSeconds' | 'propagationPolicy'>>;

/** write: the object is marked and stays. finish: it is marked and then deleted. delete: it is deleted immediately. */
type Step = { readonly type: 'write' | 'finish'; readonly object: KubeObject } | { readonly type: 'delete' };

function nextStep(kind: Kind, existing: KubeObject, options: StepOptions, now: Now): Step {
  const { metadata } = existing;
  if (kind.emptiedFirst !== undefined) return emptyingStep(kind.emptiedFirst, existing, options, now);
  const terminating = metadata.deletionTimestamp !== undefined;
  if (kind.markedFirst !== undefined && !terminating)
    return { type: 'write', object: kind.markedFirst(existing, now.calendar.timestamp(now.nowUs)) };
  const pending = metadata.deletionGracePeriodSeconds ?? 0;
  const graceful = kind.deletionGraceSeconds !== undefined && !(terminating && pending === 0);
  const finalizers = finalizersFor(kind, metadata.finalizers ?? [], options);
  const hasFinalizers = finalizers.length > 0;
  if (!graceful) {
    if (!hasFinalizers) return { type: 'delete' };
    return { type: 'write', object: { ...existing, metadata: overdue(metadata, finalizers, now) } };
  }
  const requested = options.gracePeriodSeconds;
  // The grace period of a terminating object can only become shorter. Then the requested time counts, even if a
  // finished pod needs none.
  const seconds = terminating
    ? Math.max(requested ?? pending, requested === 0 ? 0 : 1)
    : (kind.deletionGraceSeconds?.(existing, requested) ?? 0);
  if (terminating && seconds >= pending) return { type: 'write', object: existing };
  const object = { ...existing, metadata: marked(metadata, finalizers, seconds, now) };
  return { type: seconds === 0 && !hasFinalizers ? 'finish' : 'write', object };
}

type Emptied = NonNullable<Kind['emptiedFirst']>;

function emptyingStep({ mark, isHeld }: Emptied, existing: KubeObject, options: StepOptions, now: Now): Step {
  const { metadata } = existing;
  const finalizers = finalizersFor(undefined, metadata.finalizers ?? [], options);
  if (metadata.deletionTimestamp === undefined) {
    return { type: 'write', object: { ...mark(existing), metadata: marked(metadata, finalizers, undefined, now) } };
  }
  return isHeld(existing) || finalizers.length > 0 ? { type: 'write', object: existing } : { type: 'delete' };
}

function marked(
  metadata: ObjectMeta,
  finalizers: readonly string[],
  seconds: number | undefined,
  now: Now,
): ObjectMeta {
  const { nowUs, calendar } = now;
  const next: Meta = { ...metadata };
  const had = metadata.deletionTimestamp;
  // A shorter grace period counts from the first request, but the deletion time cannot be in the past.
  const beganUs =
    had === undefined ? nowUs : calendar.instantOf(had) - (metadata.deletionGracePeriodSeconds ?? 0) * 1_000_000;
  const endUs = beganUs + (seconds ?? 0) * 1_000_000;
  next.deletionTimestamp =
    had !== undefined && seconds === undefined ? had : calendar.timestamp(Math.max(endUs, nowUs));
  if (seconds !== undefined) next.deletionGracePeriodSeconds = endUs < nowUs && seconds > 0 ? 1 : seconds;
  if (had === undefined && (metadata.generation ?? 0) > 0) next.generation = (metadata.generation ?? 0) + 1;
  if (finalizers.length > 0) next.finalizers = finalizers;
  else delete next.finalizers;
  return next;
}

/** Marks an object that only its finalizers still keep. Its deletion time is in the past. Models markAsDeleting. */
function overdue(metadata: ObjectMeta, finalizers: readonly string[], now: Now): ObjectMeta {
  const had = metadata.deletionTimestamp;
  const next = marked(metadata, finalizers, 0, now);
  return had !== undefined && now.calendar.instantOf(had) <= now.nowUs ? { ...next, deletionTimestamp: had } : next;
}

/** Finalizers tell the garbage collector what to do with dependants. Models deletionFinalizersForGarbageCollection. */
function finalizersFor(kind: Kind | undefined, present: readonly string[], options: StepOptions): readonly string[] {
  // Objects of this kind cannot be owners, so they have no dependants.
  const policy = kind?.defaultPropagation === 'Unsupported' ? 'Background' : options.propagationPolicy;
  const orphan =
    policy === undefined ? present.includes(ORPHAN) || kind?.defaultPropagation === 'Orphan' : policy === 'Orphan';
  const foreground = policy === undefined ? present.includes(FOREGROUND) : policy === 'Foreground';
  if (orphan === present.includes(ORPHAN) && foreground === present.includes(FOREGROUND)) return present;
  const others = present.filter((finalizer) => finalizer !== ORPHAN && finalizer !== FOREGROUND);
  return [...others, ...(orphan ? [ORPHAN] : []), ...(foreground ? [FOREGROUND] : [])];
}

function checkPreconditions(kind: Kind, existing: KubeObject, { preconditions }: DeleteQuery): Status | undefined {
  const { uid, resourceVersion } = preconditions ?? {};
  const { metadata } = existing;
  // Upstream deletes such kinds with separate code, which has its own messages.
  if (kind.emptiedFirst !== undefined || kind.markedFirst !== undefined) {
    const differs = (what: string, requested: string, actual: string): Status =>
      conflict(
        kind,
        metadata.name,
        `Precondition failed: ${what} in precondition: ${requested}, ${what} in object meta: ${actual}`,
      );
    if (uid !== undefined && uid !== metadata.uid) return differs('UID', uid, metadata.uid);
    if (resourceVersion === undefined || resourceVersion === metadata.resourceVersion) return undefined;
    return differs('ResourceVersion', resourceVersion, metadata.resourceVersion);
  }
  const named = { ...kind, resource: kind.group === '' ? kind.kind : `${kind.kind}.${kind.group}`, plural: kind.kind };
  const differs = (what: string, requested: string, actual: string, rest: string): Status =>
    conflict(
      named,
      metadata.name,
      `the ${what} in the precondition (${requested}) does not match the ${what} in record (${actual}). ${rest}`,
    );
  if (uid !== undefined && uid !== metadata.uid)
    return differs('UID', uid, metadata.uid, 'The object might have been deleted and then recreated');
  if (resourceVersion === undefined || resourceVersion === metadata.resourceVersion) return undefined;
  return differs('ResourceVersion', resourceVersion, metadata.resourceVersion, 'The object might have been modified');
}

/** Runs admission, because a deletion needs no validation. An eviction has already passed admission. */
function admitDelete(call: ResourceCall, server: Server, object: KubeObject, options: DeleteQuery): Status | undefined {
  if (call.route.verb === 'create') return undefined;
  noteSecret(call, object);
  const env = admissionEnv(server, call.ctx);
  // When a collection is deleted, plugins do not get the names. Their errors then say `Unknown`.
  const isOne = call.route.name !== undefined;
  const name = isOne ? object.metadata.name : 'Unknown';
  const requestName = isOne ? name : '';
  const subject = {
    operation: 'DELETE',
    name,
    requestName,
    object,
    oldObject: object,
    dryRun: options.dryRun,
  } as const;
  const request = admissionOf(call, subject, () => shownOptions(options));
  for (const phase of ['mutate', 'validate'] as const) {
    const outcome = callPlugins(request, env, phase);
    if (typeof outcome !== 'string') return outcome;
  }
  return undefined;
}

function gone(kind: Kind, existing: KubeObject, last: KubeObject): Status {
  return conflict(kind, existing.metadata.name, `the object with UID ${last.metadata.uid} is gone`);
}

function deletedStatus(kind: Kind, { metadata }: KubeObject): Status {
  const details = {
    name: metadata.name,
    ...(kind.group === '' ? {} : { group: kind.group }),
    kind: kind.plural,
    uid: metadata.uid,
  };
  // Upstream sets no code here.
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details } as Status;
}
