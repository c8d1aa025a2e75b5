// Finds the workload of a pod: its topmost owner, for example the Deployment that owns its ReplicaSet.
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { Job } from '../../api/batch/job/types.ts';
import { kindOf } from '../../api/registry.ts';
import {
  type KubeObject,
  type OwnerReference,
  controllerIn,
  controllerOf,
  keyOf,
} from '../../api/shared/object/object.ts';

/** The objects that own pods and may have an owner themselves, by kind, then by `namespace/name`. */
export interface OwnerIndex {
  readonly ReplicaSet: ReadonlyMap<string, ReplicaSet>;
  readonly Job: ReadonlyMap<string, Job>;
}

export function ownerIndex(replicaSets: Iterable<ReplicaSet>, jobs: Iterable<Job>): OwnerIndex {
  return { ReplicaSet: byKey(replicaSets), Job: byKey(jobs) };
}

function byKey<T extends KubeObject>(objects: Iterable<T>): ReadonlyMap<string, T> {
  const index = new Map<string, T>();
  for (const object of objects) index.set(keyOf(object), object);
  return index;
}

/** `plural/namespace/name`, or an empty text for a pod without an owner. */
export function workloadOf(object: KubeObject, owners: OwnerIndex): string {
  const owner = controllerOf(object);
  if (owner === undefined) return '';
  const namespace = object.metadata.namespace ?? '';
  if (owner.kind === 'ReplicaSet' || owner.kind === 'Job') {
    const found = controllerIn<KubeObject>(owners[owner.kind], owner, object);
    const above = found && controllerOf(found);
    if (above !== undefined) return `${pluralOf(above)}/${namespace}/${above.name}`;
  }
  return ownerOf(object);
}

/** The object's own controller, in the same form. */
export function ownerOf(object: KubeObject): string {
  const owner = controllerOf(object);
  return owner === undefined ? '' : `${pluralOf(owner)}/${object.metadata.namespace ?? ''}/${owner.name}`;
}

function pluralOf(owner: OwnerReference): string {
  return kindOf(owner.apiVersion, owner.kind)?.plural ?? `${owner.kind.toLowerCase()}s`;
}
