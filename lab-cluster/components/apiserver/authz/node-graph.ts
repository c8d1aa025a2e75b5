// The objects that each node may read, because pods bound to it use them: Secrets, ConfigMaps, claims and service
// accounts. They are counted per node as pods change. Models plugin/pkg/auth/authorizer/node/graph.go.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { MIRROR } from '../../../api/core/pod/validate/annotations.ts';
import { resourceClaimKeys } from '../../../api/resource/pod-claims.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { type ReferencedResource, visitReferences } from './pod-references.ts';

export class NodeGraph {
  /** The number of pods on a node that use an object, by node, then by `plural/namespace/name`. */
  readonly #byNode = new Map<string, Map<string, number>>();

  constructor(cache: WatchCache) {
    cache.of(pods).observe(({ previous: before, object: after }) => {
      // Once a pod has a node, only ephemeral containers and generated ResourceClaims can still add references.
      const same =
        before?.spec.nodeName === after?.spec.nodeName &&
        before?.spec.ephemeralContainers === after?.spec.ephemeralContainers;
      if (same && before?.status.resourceClaimStatuses === after?.status.resourceClaimStatuses) return;
      if (before?.spec.nodeName) this.#count(before, -1);
      if (after?.spec.nodeName) this.#count(after, 1);
    });
  }

  uses(node: string, resource: ReferencedResource, namespace: string, name: string): boolean {
    return this.#byNode.get(node)?.has(`${resource}/${namespace}/${name}`) ?? false;
  }

  /** Names of the claims that pods of this node use, as `namespace/name`. */
  claims(node: string): readonly string[] {
    const prefix = 'persistentvolumeclaims/';
    const found: string[] = [];
    for (const key of this.#byNode.get(node)?.keys() ?? [])
      if (key.startsWith(prefix)) found.push(key.slice(prefix.length));
    return found;
  }

  #count(pod: Pod, change: 1 | -1): void {
    const node = pod.spec.nodeName ?? '';
    const counts = this.#byNode.get(node) ?? new Map<string, number>();
    this.#byNode.set(node, counts);
    for (const key of objectsUsedBy(pod)) {
      const count = (counts.get(key) ?? 0) + change;
      if (count > 0) counts.set(key, count);
      else counts.delete(key);
    }
    if (counts.size === 0) this.#byNode.delete(node);
  }
}

/**
 * The objects that a pod uses, each once. The mirror of a static pod counts as using none, because its node wrote it
 * itself.
 */
function objectsUsedBy(pod: Pod): ReadonlySet<string> {
  const { namespace = '', name, annotations } = pod.metadata;
  const used = new Set<string>([`pods/${namespace}/${name}`]);
  if (annotations?.[MIRROR] !== undefined) return used;
  for (const key of resourceClaimKeys(pod)) used.add(`resourceclaims/${key}`);
  visitReferences(pod, (resource, target) => void used.add(`${resource}/${namespace}/${target}`));
  return used;
}
