// Which pods on which nodes use which claims. Only pods with claims are kept, so all others cost one look at their
// volumes.
import { claimNameOf } from '../../api/core/pod/claim-name.ts';
import type { Pod } from '../../api/core/pod/types.ts';

export interface ClaimReference {
  /** `namespace/name` */
  readonly key: string;
  readonly name: string;
  /** The claim is created for this pod. */
  readonly isEphemeral: boolean;
}

const none: readonly never[] = [];

/** The claims that the pod's volumes refer to. */
export function claimReferences(pod: Pod): readonly ClaimReference[] {
  let found: ClaimReference[] | undefined;
  for (const volume of pod.spec.volumes ?? none) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    found ??= [];
    found.push({
      key: `${pod.metadata.namespace ?? ''}/${name}`,
      name,
      isEphemeral: volume['ephemeral'] !== undefined,
    });
  }
  return found ?? none;
}

interface Placed {
  readonly nodeName: string;
  readonly claims: readonly ClaimReference[];
}

export class VolumeUse {
  readonly #placed = new Map<string, Placed>();
  readonly #podsByClaim = new Map<string, Set<string>>();

  put(pod: Pod, nodeName: string): void {
    const claims = claimReferences(pod);
    if (claims.length === 0) return;
    const { uid } = pod.metadata;
    this.#placed.set(uid, { nodeName, claims });
    for (const { key } of claims) {
      const pods = this.#podsByClaim.get(key);
      if (pods === undefined) this.#podsByClaim.set(key, new Set([uid]));
      else pods.add(uid);
    }
  }

  remove(uid: string): void {
    const placed = this.#placed.get(uid);
    if (placed === undefined) return;
    this.#placed.delete(uid);
    for (const { key } of placed.claims) {
      const pods = this.#podsByClaim.get(key);
      pods?.delete(uid);
      if (pods?.size === 0) this.#podsByClaim.delete(key);
    }
  }

  /** The uids of the pods on nodes that use a claim. */
  podsWith(claimKey: string): Iterable<string> {
    return this.#podsByClaim.get(claimKey) ?? none;
  }

  /** The claims in use on each node that `isWanted` accepts. */
  claimsOnNodes(isWanted: (claimKey: string) => boolean): ReadonlyMap<string, ReadonlySet<string>> {
    const found = new Map<string, Set<string>>();
    for (const [key, pods] of this.#podsByClaim) {
      if (!isWanted(key)) continue;
      for (const uid of pods) {
        const nodeName = this.#placed.get(uid)?.nodeName ?? '';
        const claims = found.get(nodeName) ?? new Set();
        found.set(nodeName, claims.add(key));
      }
    }
    return found;
  }
}
