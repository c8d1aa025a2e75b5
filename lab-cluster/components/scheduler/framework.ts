// Defines scheduler plugins: a plugin can check the pod once, reject nodes with a reason, and score the remaining ones.
// Models staging/src/k8s.io/kube-scheduler/framework.
import type { Release } from '../../api/shared/releases/release.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';
import type { PodClaims } from './claims.ts';
import type { PodDevices } from './devices/device-cache.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import type { Snapshot } from './snapshot.ts';
import type { PlacedCounts } from './placed-counts.ts';
import type { RejectionFact } from './rejection-types.ts';
import type { FilterCause } from './table-types.ts';

export const MAX_SCORE = 100;

/** All inputs of a decision. The trace keeps them, so that the decision can be explained later. */
export interface CycleInput {
  readonly snapshot: Snapshot;
  readonly pod: PodInfo;
  /**
   * Selects related pods: those of the same Services and owner. Without spread constraints, the pod is spread from
   * them.
   */
  readonly siblings: LabelSelector | undefined;
  /** The claims that the pod's volumes refer to. Undefined if there are none. */
  readonly claims: PodClaims | undefined;
  /** Absent if the pod needs no devices. */
  readonly devices?: PodDevices | undefined;
  /** Absent for a decision without the features of later releases. */
  readonly release?: Release;
  /**
   * The node where the search starts. It changes, so that all nodes are considered even if a search does not check all.
   */
  readonly startIndex: number;
  /** The node that is reserved for the pod since it evicted others there. Empty if there is none. */
  readonly nominatedNode: string;
  /** The labels of each namespace. */
  readonly namespaces: ReadonlyMap<string, Labels>;
  readonly budgets: readonly PodDisruptionBudget[];
  /** A random number in [0, 1) that chooses among equally good nodes. */
  readonly draw: number;
}

/** Why a node cannot run the pod. From `beforeFilter`, it applies to all nodes. */
export interface Refusal {
  readonly reasons: readonly string[];
  readonly cause?: FilterCause | undefined;
  /** Whether the eviction of other pods could help. */
  readonly resolvable: boolean;
  /** The end of upstream's message, if it is not the result of preemption. */
  readonly epilogue?: string;
  /** The filter has failed, so the pod gets no node at all. */
  readonly isError?: true;
}

/** `skip`: the plugin does not apply to this pod. `only`: no other nodes need to be checked. */
export type Prepared<State> =
  | { readonly state: State; readonly only?: ReadonlySet<string> }
  | { readonly skip: true }
  | { readonly refusal: Refusal };

export const SKIP = { skip: true } as const;

/** Changes of the cluster after which an unschedulable pod may fit. */
export type ClusterChange =
  | 'node-added'
  /** Changed labels, taints, resources, or whether the node is cordoned. */
  | 'node-changed'
  | 'node-removed'
  | 'pod-placed'
  | 'pod-removed'
  | 'pod-labels'
  /** Other requests of a pod on a node. */
  | 'pod-resized'
  /** A changed claim, volume, storage class or limit of volumes. */
  | 'claim-changed'
  /** Devices were published or freed, or a class, a taint or a shared ResourceClaim has changed. */
  | 'devices-changed';

/** The node or pod that changed, before and after. */
export interface ChangeDetail {
  readonly change: ClusterChange;
  readonly node?: { readonly before?: KubeNode; readonly after?: KubeNode };
  readonly pod?: { readonly before?: Pod; readonly after?: Pod };
}

/** All functions must be pure, because an explanation repeats the decision from its inputs. */
export interface PluginDefinition<FilterState, ScoreState> {
  readonly name: string;
  /** The weight of its scores. The default is 1. */
  readonly weight?: number;
  /** The changes after which a pod that this plugin rejected may fit. */
  readonly retriedAfter: readonly ClusterChange[];
  /**
   * Whether a pod that the plugin rejected may fit after one of these changes. If absent, each of them leads to a
   * retry.
   */
  readonly mayHelp?: (waiting: Pod, detail: ChangeDetail) => boolean;
  /**
   * Whether the plugin judges taints. All others cannot know whether a changed taint hid a node from them, so they
   * always retry then.
   * Models the event UpdateNodeTaint that upstream adds to such plugins.
   */
  readonly judgesTaints?: true;
  /**
   * Whether its filter and score depend only on the node and on the pod's requests, tolerations, nodeSelector and node
   * affinity.
   */
  readonly isLocal?: true;
  readonly beforeFilter?: (input: CycleInput) => Prepared<FilterState>;
  readonly filter?: (state: FilterState, node: NodeInfo) => Refusal | undefined;
  /** The facts behind a refusal of `filter`. Only explanations call it, so it may be slow. */
  readonly explain?: (state: FilterState, node: NodeInfo, input: CycleInput) => readonly RejectionFact[];
  /**
   * The state if the node had one pod more or less. Needed if the state counts pods. Models AddPod and RemovePod of
   * PreFilterExtensions.
   */
  readonly withPod?: (state: FilterState, node: NodeInfo, pod: PodInfo, change: 1 | -1) => FilterState;
  /** `placed` is present only while the snapshot has the present state. */
  readonly beforeScore?: (
    input: CycleInput,
    feasible: readonly NodeInfo[],
    placed?: PlacedCounts,
  ) => Prepared<ScoreState>;
  /**
   * A score from 0 to 100, or any number that `normalize` converts to this range. Called only if at least two nodes
   * remain.
   */
  readonly score?: (state: ScoreState, node: NodeInfo, input: CycleInput) => number;
  readonly normalize?: (scores: number[], state: ScoreState) => void;
}

/** A plugin with any types of state. */
export type SchedulerPlugin = PluginDefinition<unknown, unknown>;

export function definePlugin<FilterState = undefined, ScoreState = undefined>(
  definition: PluginDefinition<FilterState, ScoreState>,
): SchedulerPlugin {
  return definition as unknown as SchedulerPlugin;
}

/**
 * Scales scores to 0 … 100 relative to the highest. With `reverse`, lower scores are better. Models
 * helper.DefaultNormalizeScore.
 */
export function scaleByHighest(scores: number[], reverse: 'reverse' | 'straight'): void {
  let highest = 0;
  for (const score of scores) if (score > highest) highest = score;
  for (let i = 0; i < scores.length; i++) {
    const scaled = highest === 0 ? 0 : Math.floor((MAX_SCORE * (scores[i] as number)) / highest);
    scores[i] = reverse === 'reverse' ? MAX_SCORE - scaled : scaled;
  }
}
