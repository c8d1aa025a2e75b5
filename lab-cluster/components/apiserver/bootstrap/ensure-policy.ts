// Creates the default roles and bindings when the server starts, and restores what is missing in changed ones. Models
// pkg/registry/rbac/rest PolicyData.EnsureRBACPolicy and component-helpers/auth/rbac/reconciliation.
// Simplified: writes many objects at once directly into the store, while upstream sends a request for each.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { BindingParts, PolicyRule, Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Server } from '../server-state.ts';
import { bootstrapPolicy } from '../authz/bootstrap-policy.ts';
import { uncovered } from '../authz/covers.ts';
import { withIdentity } from './with-identity.ts';

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';
/**
 * A new API server skips this many uids. With other random numbers, a seed would put the add-ons on other nodes, and a
 * teacher's lesson that drains a node could fail.
 */
const SKIPPED_UIDS = 2;

type RbacObject = KubeObject &
  Partial<BindingParts> & { readonly rules?: readonly PolicyRule[] | null; readonly aggregationRule?: unknown };

/** Returns an error if a write failed, so that the caller can try again. Needs a complete watch cache. */
export function* ensurePolicy(server: Server, ctx: Context): Task<Result<undefined>> {
  const missing: KubeObject[] = [];
  const changed: KubeObject[] = [];
  const policy = bootstrapPolicy(server.release);
  for (const wanted of policy) {
    const { namespace, name } = wanted.object.metadata;
    const found: RbacObject | undefined = server.cache.get(wanted.kind, registryKey(wanted.kind, namespace, name));
    if (found === undefined) missing.push(withIdentity(server.sim, wanted.object));
    else {
      const next = reconciled(found, wanted.object as unknown as RbacObject);
      if (next !== found) changed.push(next);
    }
  }
  if (missing.length === policy.length) for (let drawn = 0; drawn < SKIPPED_UIDS; drawn++) server.sim.rng.uuid();
  return missing.length === 0 && changed.length === 0
    ? { ok: true, value: undefined }
    : yield* server.storage.writeMany(ctx, missing, changed);
}

/** Adds what is missing in an existing object, and keeps everything else. An annotation opts out of this. */
function reconciled(found: RbacObject, wanted: RbacObject): RbacObject {
  if (found.metadata.annotations?.[AUTOUPDATE] === 'false') return found;
  const labels = { ...wanted.metadata.labels, ...found.metadata.labels };
  const annotations = { ...wanted.metadata.annotations, ...found.metadata.annotations };
  const parts = wanted.roleRef === undefined ? reconciledRules(found, wanted) : reconciledSubjects(found, wanted);
  const complete =
    deepEqual(labels, found.metadata.labels ?? {}) &&
    deepEqual(annotations, found.metadata.annotations ?? {}) &&
    parts === undefined;
  return complete ? found : { ...found, ...parts, metadata: { ...found.metadata, labels, annotations } };
}

/** A controller writes the rules of aggregated roles, so only their aggregationRule is restored. */
function reconciledRules(found: RbacObject, wanted: RbacObject): Partial<RbacObject> | undefined {
  if (wanted.aggregationRule !== undefined) {
    return found.aggregationRule === undefined ? { aggregationRule: wanted.aggregationRule } : undefined;
  }
  // Comparing each verb of each resource takes much longer.
  if (deepEqual(found.rules, wanted.rules)) return undefined;
  const missing = uncovered(found.rules ?? [], wanted.rules ?? []);
  return missing.length === 0 ? undefined : { rules: [...(found.rules ?? []), ...missing] };
}

function reconciledSubjects(found: RbacObject, wanted: RbacObject): Partial<RbacObject> | undefined {
  const present = found.subjects ?? [];
  const missing = (wanted.subjects ?? []).filter((subject) => !present.some((one) => sameSubject(one, subject)));
  return missing.length === 0 ? undefined : { subjects: [...present, ...missing] };
}

function sameSubject(left: Subject, right: Subject): boolean {
  return left.kind === right.kind && left.name === right.name && (left.namespace ?? '') === (right.namespace ?? '');
}
