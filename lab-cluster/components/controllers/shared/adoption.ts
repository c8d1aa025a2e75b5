// Updates owner references: adopts orphans that a controller's selector matches, and releases objects that it no longer
// matches.
// Models pkg/controller/controller_ref_manager.go.
import type { Kind } from '../../../api/kind.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject, OwnerReference } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Client } from '../../client/client.ts';
import type { Informer } from '../../client/informer-types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { orphansIn, ownedBy } from './owner-index.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import type { OwnerChange } from './workload-decisions.ts';

/** The informer needs `indexByController`. */
export interface Claim<Owner extends KubeObject, Owned extends KubeObject> {
  readonly client: Client;
  readonly ownerKind: Kind<Owner>;
  readonly owner: Owner;
  readonly selector: LabelSelector;
  readonly ownedKind: Kind<Owned>;
  readonly owned: Informer<Owned>;
  /** Returns false for objects that stay as they are, for example finished pods. */
  filter?(object: Owned): boolean;
  /** Added to adopted objects, and removed from released ones. */
  readonly finalizer?: string;
  /** Receives each adoption and release, for the trace. */
  readonly acts?: { push(change: OwnerChange): unknown };
}

export interface Claimed<T> {
  readonly objects: readonly T[];
  /** A write that failed, if any. `objects` then has all objects that could still be claimed. */
  readonly problem?: Status;
}

/** Adopts and releases objects, and returns those that belong to `owner` now. */
export function* claim<Owner extends KubeObject, Owned extends KubeObject>(
  ctx: Context,
  request: Claim<Owner, Owned>,
): Task<Claimed<Owned>> {
  const { owner, selector, owned } = request;
  const wanted = (object: Owned): boolean => request.filter?.(object) ?? true;
  const objects: Owned[] = [];
  let problem: Status | undefined;
  for (const object of ownedBy(owned, owner.metadata.uid)) {
    if (!wanted(object)) continue;
    if (matchesSelector(selector, object.metadata.labels)) objects.push(object);
    else if (owner.metadata.deletionTimestamp === undefined)
      problem = (yield* release(ctx, request, object)) ?? problem;
  }
  if (owner.metadata.deletionTimestamp !== undefined) return { objects };
  for (const object of orphansIn(owned, owner.metadata.namespace)) {
    if (
      object.metadata.deletionTimestamp !== undefined ||
      !wanted(object) ||
      !matchesSelector(selector, object.metadata.labels)
    )
      continue;
    const refused = yield* adopt(ctx, request, object);
    if (refused === undefined) objects.push(object);
    else if (refused.reason !== 'NotFound') problem = refused;
  }
  return problem === undefined ? { objects } : { objects, problem };
}

/** The reference in an object that makes `owner` its controller. */
export function controllerReference(owner: KubeObject): OwnerReference {
  const { apiVersion, kind } = owner;
  const { name, uid } = owner.metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

function* adopt<Owner extends KubeObject, Owned extends KubeObject>(
  ctx: Context,
  { client, ownerKind, owner, ownedKind, finalizer, selector, acts }: Claim<Owner, Owned>,
  object: Owned,
): Task<Status | undefined> {
  // The informer's data may be stale, so this asks the server. Only an existing owner that is not being deleted can
  // adopt.
  const fresh = yield* client.get(ctx, ownerKind, owner.metadata.namespace, owner.metadata.name);
  if (!fresh.ok) return fresh.status;
  if (fresh.value.metadata.uid !== owner.metadata.uid || fresh.value.metadata.deletionTimestamp !== undefined) {
    return failure(`${owner.kind} ${owner.metadata.name} is deleted or being deleted, so it adopts no objects`);
  }
  const { namespace, name, uid } = object.metadata;
  const finalizers = finalizer === undefined ? {} : { finalizers: [finalizer] };
  const change = { metadata: { ownerReferences: [controllerReference(owner)], uid, ...finalizers } };
  const patched = yield* client.patch(ctx, ownedKind, namespace, name, change, 'strategic');
  if (patched.ok) acts?.push({ type: 'adopt', kind: ownedKind.kind, object: namedObject(object), selector });
  return patched.ok ? undefined : patched.status;
}

function* release<Owner extends KubeObject, Owned extends KubeObject>(
  ctx: Context,
  { client, owner, ownedKind, finalizer, selector, acts }: Claim<Owner, Owned>,
  object: Owned,
): Task<Status | undefined> {
  const { namespace, name, uid } = object.metadata;
  const change = ownerRemoval(uid, [owner.metadata.uid], finalizer);
  const patched = yield* client.patch(ctx, ownedKind, namespace, name, change, 'strategic');
  if (patched.ok) acts?.push({ type: 'release', kind: ownedKind.kind, object: namedObject(object), selector });
  // NotFound and Invalid mean that the object was deleted or has no such owner any more. Both are fine.
  if (patched.ok || patched.status.reason === 'NotFound' || patched.status.reason === 'Invalid') return undefined;
  return patched.status;
}

/**
 * A strategic merge patch that removes owners, and a finalizer if given, from an object. It fails if another object has
 * the name now.
 */
export function ownerRemoval(uid: string, owners: readonly string[], finalizer?: string): unknown {
  const ownerReferences = owners.map((owner) => ({ $patch: 'delete', uid: owner }));
  return { metadata: { uid, ownerReferences, ...(finalizer === undefined ? {} : finalizerRemoval(finalizer)) } };
}

/** The part of a strategic merge patch's `metadata` that removes a finalizer. */
export function finalizerRemoval(finalizer: string): object {
  return { '$deleteFromPrimitiveList/finalizers': [finalizer] };
}

function failure(message: string): Status {
  return { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', reason: 'Conflict', message, code: 409 };
}
