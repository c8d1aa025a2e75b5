// Steps of a write: set defaults, and the fields that the kind's strategy sets, keeps or drops, whatever the client
// sent.
import { prepareForCreate, prepareForUpdate } from '../../../api/prepare-object.ts';
import { warn } from '../pipeline.ts';
import { reuse } from './reuse.ts';
import type { Change, Write } from './write.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';

/** Fills the fields that the client left out. Subresources that write only a part of the object have no defaults. */
export function setDefaults({ server, storedKind: kind, subresource, object, oldObject }: Write): undefined {
  const isWhole =
    subresource === undefined || subresource === 'status' || kind.subresourceRules?.[subresource] !== undefined;
  const hasAll = object === oldObject || (kind.defaultsOnlySpec === true && specOf(object) === specOf(oldObject));
  if (isWhole && !hasAll) kind.setDefaults?.(object, server.release);
}

function specOf(object: (KubeObject & { readonly spec?: unknown }) | undefined): unknown {
  return object === undefined ? null : object.spec;
}

export function prepareNew({ call, storedKind: kind, object, user }: Write): undefined {
  for (const text of kind.arrivalWarnings?.(object, call.release) ?? []) warn(call, text);
  prepareForCreate(kind, object, call.release, user);
}

export function prepareChanged(write: Change): undefined {
  const { server, storedKind: kind, subresource, oldObject } = write;
  const now = server.sim.clock.timestamp;
  if (write.unassigned !== undefined) {
    prepareForUpdate(kind, write.unassigned, oldObject, subresource, now, server.release);
    write.unassigned = reuse(write.unassigned, oldObject);
  }
  prepareForUpdate(kind, write.object, oldObject, subresource, now, server.release);
  write.object = reuse(write.object, oldObject);
  server.siblings.shareConditions(write.object, oldObject);
}
