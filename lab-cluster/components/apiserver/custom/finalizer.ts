// Deletes the objects of a CustomResourceDefinition that is being deleted, and then removes its finalizer.
// Models apiextensions-apiserver/pkg/controller/finalizer.
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { overlapsBuiltIn } from '../../../api/catalog.ts';
import { CLEANUP_FINALIZER, type Finding, hasCondition } from '../../../api/custom/conditions.ts';
import { storageKindOf } from '../../../api/custom/kinds.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { plainDeletion } from '../rest/delete.ts';
import type { Server } from '../server-state.ts';
import { everything } from '../storage/matcher.ts';
import { definitionNamed, writeStatus } from './write-status.ts';

const POLL_MS = 5000;
const POLLS = 12;

export function needsCleanup({ metadata }: CustomResourceDefinition): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(CLEANUP_FINALIZER) === true;
}

/**
 * Runs until the finalizer is gone. Objects can keep their own finalizers for ever, so only the first round is
 * foreground work.
 */
export function* cleanUp(server: Server, cause: Context, name: string): Task<void> {
  const pending = (): CustomResourceDefinition | undefined =>
    [definitionNamed(server, name)].find((one) => one && needsCleanup(one));
  for (let round = 0, definition = pending(); definition !== undefined; round++, definition = pending()) {
    const ctx = round < 2 ? cause : { span: cause.span, background: true };
    const begun = terminating('True', 'InstanceDeletionInProgress', 'CustomResource deletion is in progress');
    const isBegun = (yield* writeStatus(server, ctx, definition, { findings: [begun] })) === 200;
    const outcome = isBegun ? yield* deleteInstances(server, ctx, definition) : undefined;
    const latest = pending();
    if (latest === undefined) return;
    const finalizers =
      latest.metadata.finalizers?.filter(
        (finalizer) => outcome?.status === 'True' || finalizer !== CLEANUP_FINALIZER,
      ) ?? [];
    const code = outcome && (yield* writeStatus(server, ctx, latest, { findings: [outcome], finalizers }));
    if (code !== 200 || outcome?.status === 'True')
      yield* sleep(server.sim, Math.min(10 * 4 ** round, POLL_MS), ctx.background);
  }
}

/** The condition is false when no objects remain. As upstream, the deletions do not pass admission. */
function* deleteInstances(server: Server, ctx: Context, definition: CustomResourceDefinition): Task<Finding> {
  if (overlapsBuiltIn(definition))
    return terminating('False', 'OverlappingBuiltInResource', 'instances overlap with built-in resources in storage');
  const kind = hasCondition(definition, 'Established') ? storageKindOf(definition) : undefined;
  if (kind === undefined) return terminating('False', 'NeverEstablished', 'resource was never established');
  const objects = server.cache.of(kind);
  const listed = yield* server.versions.read(ctx, kind, objects.list(undefined, everything));
  if (!listed.ok)
    return terminating('True', 'InstanceDeletionFailed', `could not list instances: ${listed.status.message ?? ''}`);
  for (const object of listed.value) {
    const problem = yield* deleteInstance(server, ctx, kind, object);
    if (problem !== undefined)
      return terminating('True', 'InstanceDeletionFailed', `could not issue all deletes: ${problem}`);
  }
  yield* server.cache.waitUntilFresh(ctx);
  for (let poll = 0; poll < POLLS && objects.size > 0; poll++) yield* sleep(server.sim, POLL_MS, ctx.background);
  if (objects.size === 0) return terminating('False', 'InstanceDeletionCompleted', 'removed all instances');
  return terminating(
    'True',
    'InstanceDeletionCheck',
    'could not confirm zero CustomResources remaining: context deadline exceeded',
  );
}

function* deleteInstance(
  { storage, sim }: Server,
  ctx: Context,
  kind: Kind,
  { metadata }: KubeObject,
): Task<string | undefined> {
  const remove = (existing: KubeObject) => plainDeletion(kind, existing, sim.clock);
  const removed = yield* storage.update(ctx, kind, metadata.namespace, metadata.name, remove, { dryRun: false });
  return removed.ok || removed.status.reason === 'NotFound' ? undefined : (removed.status.message ?? '');
}

function terminating(status: Finding['status'], reason: string, message: string): Finding {
  return { type: 'Terminating', status, reason, message };
}
