// Calls the conversion webhook of a CustomResourceDefinition.
import type { Kind } from '../../api/kind.ts';
import { notImplemented } from '../../api/shared/errors/status-errors.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Context, Task } from '../../sim/sim.ts';
import { finished } from '../../sim/task.ts';
import type { Server } from '../server-state.ts';

/** Must not change `objects`. Returns private objects in the same order. */
export function convertObjects(
  _server: Server,
  _ctx: Context,
  kind: Kind,
  _objects: readonly KubeObject[],
  apiVersion: string,
): Task<Result<readonly KubeObject[]>> {
  return finished({ ok: false, status: notImplemented(`the conversion webhook of ${kind.resource} cannot be called for ${apiVersion}`) });
}
