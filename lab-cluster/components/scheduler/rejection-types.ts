// The facts that made the scheduler's filters reject a node.
import type { Taint } from '../../api/core/node/types.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import type { PodAffinityTerm } from '../../api/core/pod/spec/affinity.ts';
import type { Pod } from '../../api/core/pod/types.ts';

/** `blocker` is the pod that is in the way. Amounts are thousandths. */
export type RejectionFact =
  | { readonly type: 'cordon' }
  | { readonly type: 'taint'; readonly taint: Taint }
  | { readonly type: 'node-labels'; readonly field: 'nodeSelector' | 'affinity' }
  | { readonly type: 'host-port'; readonly port: number; readonly blocker: Pod }
  | { readonly type: 'resource'; readonly resource: string; readonly requested: number; readonly free: number }
  | { readonly type: 'claim-in-use'; readonly claim: string; readonly blocker: Pod }
  | { readonly type: 'missing-claim' }
  | { readonly type: 'volume-out-of-reach'; readonly volume: PersistentVolume }
  /** `claims` are those of the pod that still need a volume. */
  | { readonly type: 'no-volume'; readonly claims: readonly PersistentVolumeClaim[] }
  | { readonly type: 'spread-label'; readonly topologyKey: string }
  | { readonly type: 'skew'; readonly topologyKey: string; readonly maxSkew: number }
  | { readonly type: 'pod-affinity'; readonly terms: readonly PodAffinityTerm[] }
  /** The term belongs to the waiting pod, and selects the blocker. */
  | { readonly type: 'own-anti-affinity'; readonly term: PodAffinityTerm; readonly blocker: Pod }
  /** The term belongs to the blocker, and selects the waiting pod. */
  | { readonly type: 'other-anti-affinity'; readonly term: PodAffinityTerm; readonly blocker: Pod }
  /** Only the scheduler's message says more. */
  | { readonly type: 'other' };

export interface RejectedNode {
  readonly name: string;
  /** The words of the first filter that refused. The scheduler's message counts these. */
  readonly reason: string;
  /** The facts of all filters that refuse, in the order of the filters. */
  readonly facts: readonly RejectionFact[];
  /** The facts that remain once the node's terminating pods are gone. */
  readonly lastingFacts: readonly RejectionFact[];
}
