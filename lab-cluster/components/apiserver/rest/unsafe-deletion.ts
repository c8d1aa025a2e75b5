// Deletes an object that the server cannot read, such as one whose encryption key is lost. It skips admission and
// finalizers.
// Models corrupt_obj_deleter.go of apiserver/pkg/registry/generic/registry.
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { accessOf } from '../authz/access.ts';
import type { ResourceCall } from '../call.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Attempt, Written } from '../storage/storage.ts';
import { noteStorage } from '../write/store.ts';
import { type DeleteQuery, readDeleteOptions, UNSAFE } from './delete-options.ts';
import { invalidOptions } from './options.ts';
import { invalidStored } from './preconditions.ts';

const VERB = 'unsafe-delete-ignore-read-errors';
const DECODABLE = 'unsafe deletion is not allowed because the object is decodable from storage';

export function isUnsafe({ release, route }: ResourceCall, options: DeleteQuery): boolean {
  return (
    options.isUnsafe === true && route.subresource === undefined && release.has('AllowUnsafeMalformedObjectDeletion')
  );
}

export function ignoresReadErrors(call: ResourceCall): boolean {
  const options = call.route.verb === 'delete' ? readDeleteOptions(call) : undefined;
  return options?.ok === true && isUnsafe(call, options.value);
}

export function* removeUnreadable(
  call: ResourceCall,
  server: Server,
  name: string,
  options: DeleteQuery,
): Task<Result<Written>> {
  const { route } = call;
  const errors = (['propagationPolicy', 'gracePeriodSeconds', 'preconditions'] as const)
    .filter((field) => options[field] !== undefined)
    .map((field) => invalid(UNSAFE, true, `cannot be set together with .${field}`));
  if (errors.length > 0) return { ok: false, status: invalidOptions('DeleteOptions', errors) };
  const kind = storedKindOf(route.kind);
  const { decision, reason } = server.authorizers.authorize({
    ...accessOf(call.request, route, call.user),
    verb: VERB,
  });
  if (decision !== 'allow')
    return { ok: false, status: forbiddenStatus(kind, name, `not permitted to do "${VERB}", reason: ${reason}`) };
  const attempt = (object: KubeObject): Attempt =>
    server.encryption.canRead(kind, object)
      ? { type: 'fail', status: invalidStored(kind, object.metadata, DECODABLE) }
      : { type: 'delete', object };
  const written = yield* server.storage.update(call.ctx, kind, route.namespace, name, attempt, {
    dryRun: options.dryRun,
  });
  noteStorage(call, registryKey(kind, route.namespace, name), written);
  return written;
}
