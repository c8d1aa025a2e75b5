// Adds and removes finalizers with a patch, as the sidecars do. A patch for an outdated version is rejected.
import type { Kind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Client } from '../../client/client.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';

export function* addFinalizer<T extends KubeObject>(
  client: Client,
  ctx: Context,
  kind: Kind<T>,
  object: T,
  finalizer: string,
): Task<Result<T>> {
  const { finalizers = [] } = object.metadata;
  if (finalizers.includes(finalizer)) return { ok: true, value: object };
  return yield* patch(client, ctx, kind, object, [...finalizers, finalizer]);
}

export function* removeFinalizer<T extends KubeObject>(
  client: Client,
  ctx: Context,
  kind: Kind<T>,
  object: T,
  finalizer: string,
): Task<Result<T>> {
  const { finalizers = [] } = object.metadata;
  if (!finalizers.includes(finalizer)) return { ok: true, value: object };
  const left = finalizers.filter((one) => one !== finalizer);
  return yield* patch(client, ctx, kind, object, left.length === 0 ? null : left);
}

function patch<T extends KubeObject>(
  client: Client,
  ctx: Context,
  kind: Kind<T>,
  { metadata }: T,
  finalizers: readonly string[] | null,
): Task<Result<T>> {
  const { name, namespace, resourceVersion } = metadata;
  return client.patch(ctx, kind, namespace, name, { metadata: { resourceVersion, finalizers } }, 'merge');
}
