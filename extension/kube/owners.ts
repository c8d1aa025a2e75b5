// Finds the owners of an object, nearest first: for a pod its ReplicaSet, then its Deployment. Pure.
import { controllerOf, type KubeObject } from '../../lab-cluster/index.ts';
import { type ObjectRef, resourceByKind } from '../../lab-cluster/clients/kubectl/resources.ts';

export interface ObjectSource {
  get(plural: string, key: string): KubeObject | undefined;
}

/** Real objects have fewer owners. The limit ends the search if objects own each other. */
const maxOwners = 5;

/** Ends at the first owner that is not in `source`. */
export function ownersOf(object: KubeObject, source: ObjectSource): readonly ObjectRef[] {
  const owners: ObjectRef[] = [];
  for (let below: KubeObject | undefined = object; below !== undefined && owners.length < maxOwners;) {
    const ref = ownerOf(below);
    if (ref === undefined) break;
    owners.push(ref);
    below = source.get(ref.plural, keyText(ref));
  }
  return owners;
}

/**
 * The controller of an object. Undefined if its kind is not built in or has no namespace, because the explorer shows no
 * row for it.
 */
export function ownerOf(object: KubeObject): ObjectRef | undefined {
  const { namespace } = object.metadata;
  const owner = controllerOf(object);
  const resource = owner && resourceByKind(owner.apiVersion, owner.kind);
  if (owner === undefined || resource?.namespaced !== true || namespace === undefined) return undefined;
  return { plural: resource.plural, namespace, name: owner.name };
}

export function refOf(plural: string, object: KubeObject): ObjectRef {
  const { namespace, name } = object.metadata;
  return namespace === undefined ? { plural, name } : { plural, namespace, name };
}

/** The key of an object in the live store: `namespace/name`, or the name of a cluster-wide object. */
export function keyText({ namespace, name }: { readonly namespace?: string; readonly name: string }): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}
