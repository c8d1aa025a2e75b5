// The objects around a changed one, from which its effects on pods follow. Pure.
import { isPodActive } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { grouped } from '../../manifests/application/surroundings.ts';

export class Neighbours {
  readonly #list: (plural: string) => readonly KubeObject[];
  /** For each resource, its objects by namespace, by their own UID, and by that of their controller. */
  readonly #indexes = new Map<string, ReadonlyMap<string, readonly KubeObject[]>>();

  /** `list` is called at most once for each resource. */
  constructor(list: (plural: string) => readonly KubeObject[]) {
    this.#list = list;
  }

  beside({ metadata }: KubeObject, plural: string): readonly KubeObject[] {
    return this.#find(plural, `in ${metadata.namespace}`);
  }

  ownedBy({ metadata }: KubeObject, plural: string): readonly KubeObject[] {
    return this.#find(plural, `of ${metadata.uid}`);
  }

  podsBeside(object: KubeObject): readonly Pod[] {
    return (this.beside(object, 'pods') as readonly Pod[]).filter(isPodActive);
  }

  podsOf(owner: KubeObject): readonly Pod[] {
    return (this.ownedBy(owner, 'pods') as readonly Pod[]).filter(isPodActive);
  }

  /** The pod itself if it has no controller. */
  workloadOf(pod: Pod): { readonly kind: string; readonly name: string } {
    const owner = controllerOf(pod);
    const [set] = owner === undefined ? [] : this.#find('replicasets', owner.uid);
    const { kind, name } = (set && controllerOf(set)) ?? owner ?? { kind: 'Pod', name: pod.metadata.name };
    return { kind, name };
  }

  #find(plural: string, key: string): readonly KubeObject[] {
    const index =
      this.#indexes.get(plural) ??
      grouped(this.#list(plural), (each) => [
        each.metadata.uid,
        `in ${each.metadata.namespace}`,
        `of ${controllerOf(each)?.uid}`,
      ]);
    this.#indexes.set(plural, index);
    return index.get(key) ?? [];
  }
}
