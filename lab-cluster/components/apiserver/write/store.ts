// Last step of a write: store the object in etcd.
import type { Kind } from '../../../api/kind.ts';
import { plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Call } from '../call.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Written } from '../storage/storage.ts';
import { hooksOf } from './allocate.ts';
import type { Change, Write } from './write.ts';
import { noteStep } from '../pipeline.ts';

export function* storeNew(write: Write): Task<Status | undefined> {
  const { call, server, storedKind: kind, object, claim } = write;
  if (write.isVersioned) return plainFailure('resourceVersion should not be set on objects to be created');
  const recorded = claim.isEmpty ? undefined : yield* claim.record(call.ctx, object);
  if (recorded?.ok === false) {
    write.stored = { type: 'settled', result: recorded };
    return undefined;
  }
  server.siblings.shareParts(object);
  const result = yield* server.storage.create(
    call.ctx,
    kind,
    object,
    claim.isEmpty ? write : { dryRun: write.dryRun, guard: claim.guard },
  );
  write.stored = { type: 'settled', result };
  noteStorage(call, registryKey(kind, object.metadata.namespace, object.metadata.name), result);
  if (claim.isEmpty) return undefined;
  if (!result.ok) yield* claim.withdraw(call.ctx);
  // The allocator learns from the cache which addresses are used. Until then, the claim stays, and others must wait.
  yield* server.cache.waitUntilFresh(call.ctx);
  return undefined;
}

export function* storeChange(write: Change): Task<undefined> {
  const { call, server, storedKind: kind, object, oldObject, claim, dryRun } = write;
  const type = isFinished(kind, object) ? 'delete' : 'write';
  const { guard } = claim;
  const recorded = guard === undefined ? undefined : yield* claim.record(call.ctx, object);
  if (recorded?.ok === false) {
    write.stored = { type: 'settled', result: recorded };
    return;
  }
  write.stored = yield* server.storage.replace(call.ctx, kind, oldObject, { type, object }, { dryRun, guard });
  if (write.stored.type !== 'settled' || !write.stored.result.ok) {
    if (guard === undefined) return;
    yield* claim.withdraw(call.ctx);
    yield* server.cache.waitUntilFresh(call.ctx);
    return;
  }
  const { object: now, changed, deleted } = write.stored.result.value;
  const hooks = changed ? hooksOf(kind) : undefined;
  if (hooks !== undefined)
    yield* deleted
      ? hooks.afterDelete(server, call.ctx, oldObject)
      : hooks.afterUpdate(server, call.ctx, oldObject, now);
  if (!claim.isEmpty) yield* server.cache.waitUntilFresh(call.ctx);
}

/** Whether a terminating object has lost its last finalizer. Models ShouldDeleteDuringUpdate. */
function isFinished(kind: Kind, next: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = next.metadata;
  if (deletionTimestamp === undefined || (deletionGracePeriodSeconds ?? 0) > 0 || (finalizers?.length ?? 0) > 0)
    return false;
  return kind.emptiedFirst?.isHeld(next) !== true;
}

export function noteStorage(call: Call, key: string, stored: Result<Written>): void {
  const { detail } = call;
  if (!stored.ok) return void noteStep(call, 'storage', stored.status);
  detail.pass('storage', stored.value.key ?? key);
  if (stored.value.changed) detail.revision = stored.value.revision;
}
