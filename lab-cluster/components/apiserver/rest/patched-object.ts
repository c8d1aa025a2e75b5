// Checks the object that results from a patch or an apply, and makes it private to its write.
import type { Result } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ResourceCall } from '../call.ts';
import { matchName, matchNamespace } from './match-url.ts';
import { dropRepeatedOwners } from './repeated-owners.ts';

/** A patch cannot rename an object. For a subresource that writes only a part of the object, the rest stays shared. */
export function patchedObject(
  call: ResourceCall,
  existing: KubeObject,
  object: KubeObject,
): Result<{ readonly object: KubeObject }> {
  const { kind, subresource } = call.route;
  const renamed =
    matchNamespace(kind, object, existing.metadata.namespace) ?? matchName(object, existing.metadata.name);
  if (renamed !== undefined) return { ok: false, status: renamed };
  const isPart = subresource !== undefined && kind.subresourceRules?.[subresource] === undefined;
  // A converted custom object lacks the defaults of its new version, and setting them would change the shared parts.
  const mayLackDefaults = kind.custom !== undefined && kind.custom.spec.versions.length > 1;
  if ((object === existing || isPart) && !mayLackDefaults) return { ok: true, value: { object } };
  const copy = cloneValue(object);
  dropRepeatedOwners(call, copy, 'after admission');
  return { ok: true, value: { object: copy } };
}
