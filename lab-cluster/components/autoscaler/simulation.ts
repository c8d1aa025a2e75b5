// Tries out where pods would fit, with the rules of the scheduler. Nothing in the cluster changes.
// Simplified: all pods are judged with the default profile, and volumes only where they are bound.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { SchedulerCache } from '../scheduler/cache.ts';
import type { PodClaims } from '../scheduler/claims.ts';
import { type Decision, decide } from '../scheduler/cycle.ts';
import { defaultProfile } from '../scheduler/profile.ts';

export type ClaimsOf = (pod: Pod) => PodClaims | undefined;

export class Simulation {
  readonly #cache = new SchedulerCache();
  readonly #claimsOf: ClaimsOf;

  constructor(nodes: Iterable<KubeNode>, pods: Iterable<Pod>, claimsOf: ClaimsOf) {
    this.#claimsOf = claimsOf;
    for (const node of nodes) this.#cache.putNode(node);
    for (const pod of pods) if (pod.spec.nodeName) this.#cache.putPod(pod, pod.spec.nodeName);
  }

  addNode(node: KubeNode): void {
    this.#cache.putNode(node);
  }

  removeNode(name: string): void {
    this.#cache.removeNode(name);
  }

  /** Places the pod on the best node. Returns false if it fits nowhere. */
  place(pod: Pod): boolean {
    const { chosen } = this.judge(pod);
    if (chosen !== '') this.#cache.putPod(pod, chosen);
    return chosen !== '';
  }

  /** Simplified: devices are ignored, so a pod that waits for one gets no new node. */
  judge(pod: Pod): Decision {
    return decide(defaultProfile, {
      snapshot: this.#cache.snapshot(),
      pod: this.#cache.podInfo(pod),
      siblings: undefined,
      claims: this.#claimsOf(pod),
      startIndex: 0,
      nominatedNode: '',
      namespaces: new Map(),
      budgets: [],
      draw: 0,
    });
  }
}
