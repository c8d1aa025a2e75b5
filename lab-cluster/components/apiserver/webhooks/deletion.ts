// Calls the admission webhooks for each step of a deletion. Models AdmissionToValidateObjectDeleteFunc of
// apiserver/pkg/registry/rest.
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { admissionOf } from '../admission/admit.ts';
import type { ResourceCall } from '../call.ts';
import { type DeleteQuery, shownOptions } from '../rest/delete-options.ts';
import type { Server } from '../server-state.ts';
import type { Attempt, Stored, WriteOptions, Written } from '../storage/storage.ts';
import { hasWebhooks, passWebhooks } from './other-requests.ts';

export interface Deletion {
  readonly call: ResourceCall;
  readonly server: Server;
  readonly name: string;
  readonly options: DeleteQuery;
}

/**
 * Like `Storage.update`, but webhooks can refuse each attempt. They are asked about an eviction, and not about its
 * deletion.
 */
export function storeDeletion(
  deletion: Deletion,
  attempt: (existing: KubeObject) => Attempt,
  how: WriteOptions,
): Task<Result<Written>> {
  const { call, server, name } = deletion;
  const [kind, namespace] = [storedKindOf(call.route.kind), call.route.namespace];
  if (call.route.verb === 'create' || !hasWebhooks(call, server, 'DELETE'))
    return server.storage.update(call.ctx, kind, namespace, name, attempt, how);
  const store = function* (existing: KubeObject): Task<Stored> {
    const next = attempt(existing);
    if (next.type === 'fail') return { type: 'refused', status: next.status };
    // Upstream answers before admission if the deletion has begun already and this request changes nothing.
    const isRepeated = next.type === 'write' && next.object === existing;
    const passed = isRepeated ? undefined : yield* askAbout(deletion, existing, next.object);
    return passed?.ok === false
      ? { type: 'refused', status: passed.status }
      : yield* server.storage.replace(call.ctx, kind, existing, next, how);
  };
  return server.storage.retry(call.ctx, kind, namespace, name, store, how.from);
}

function askAbout(
  { call, server, name, options }: Deletion,
  object: KubeObject,
  next: KubeObject,
): Task<Result<KubeObject>> {
  const isGraceful = call.route.kind.deletionGraceSeconds !== undefined;
  const gracePeriodSeconds = isGraceful ? next.metadata.deletionGracePeriodSeconds : options.gracePeriodSeconds;
  // Upstream adds the uid for kinds that it deletes with code of their own.
  const { emptiedFirst, markedFirst } = call.route.kind;
  const preconditions =
    (emptiedFirst ?? markedFirst) === undefined
      ? options.preconditions
      : { uid: object.metadata.uid, ...options.preconditions };
  const subject = {
    operation: 'DELETE',
    name,
    requestName: call.route.name ?? '',
    object,
    oldObject: object,
    dryRun: options.dryRun,
  } as const;
  return passWebhooks({
    call,
    server,
    request: admissionOf(call, subject, () => shownOptions({ ...options, gracePeriodSeconds, preconditions })),
  });
}
