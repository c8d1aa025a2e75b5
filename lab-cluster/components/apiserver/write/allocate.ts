// Step of a write: for some kinds, the storage keeps or allocates values before validation, such as cluster IPs.
// Models BeginCreate and BeginUpdate of apiserver/pkg/registry/generic/registry/store.go.
import { services } from '../../../api/core/service/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { noteStep } from '../pipeline.ts';
import { serviceHooks } from '../services/hooks.ts';
import type { StorageHooks } from './storage-hooks.ts';
import type { Write } from './write.ts';

/** One line for each kind whose storage does more than writing the object. */
const hooks: ReadonlyMap<string, StorageHooks> = new Map([[services.resource, serviceHooks]]);

export function hooksOf(kind: Kind): StorageHooks | undefined {
  return hooks.get(kind.resource);
}

export function allocate(write: Write): Status | undefined {
  const { call, server, storedKind: kind, subresource, object, oldObject, dryRun } = write;
  if (kind.beginWrite === undefined || subresource !== undefined) return undefined;
  if (oldObject !== undefined) write.unassigned = cloneValue(object);
  const errors = kind.beginWrite(object, oldObject, server.release);
  if (errors.length > 0)
    return noteStep(call, 'schema and validation', invalidStatus(kind, object.metadata.name, errors));
  const begun = hooksOf(kind)?.begin(server, object, oldObject, dryRun);
  if (begun?.ok === false) return noteStep(call, 'schema and validation', begun.status);
  if (begun !== undefined) write.claim = begun.value;
  return undefined;
}
