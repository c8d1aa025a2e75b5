// What the architecture diagram shows, without positions. Lists of texts are wordings, the longest first.
import type { Look } from '../diagram-types.ts';
import type { Flow, PartKind } from '../flow-types.ts';
import type { Measure } from '../layout-types.ts';
import type { Tile } from '../legend/pod-tile.ts';
import type { Construction } from './subjects/construction-types.ts';

export interface Version {
  readonly names: readonly string[];
  /** Others are older. */
  readonly isNewest: boolean;
}

export interface Process {
  /** The value of `data-component`. */
  readonly key: string;
  readonly machine: string;
  readonly state: 'up' | 'down' | 'absent';
  /** What is wrong, in one or two words, or empty. A process that is up can have a trouble too. */
  readonly trouble: string;
  /** For the tooltip and for screen readers. */
  readonly detail: string;
  /** Only while the versions in the cluster differ. */
  readonly version?: Version | undefined;
  readonly standing?: 'leader' | 'standby' | 'follower' | 'candidate' | 'learner' | 'ready' | 'not ready' | undefined;
}

/** All instances of a part of the control plane. Its own fields describe them together. */
export interface Component extends Process {
  readonly instances: readonly Process[];
  /** Replaces the job: `3 of 3 answer`. */
  readonly summary: readonly string[];
}

export interface ShownPod {
  /** `pods/namespace/name` */
  readonly key: string;
  readonly workload: string;
  /** The object that controls it. A pod without one is its own owner. */
  readonly owner: string;
  /** Its state in the words of the legend. */
  readonly words: readonly string[];
  /** Its state, or else its address. */
  readonly notes: readonly string[];
  readonly label: string;
  readonly tile: Tile;
  /** Its machine is off, or its node is not ready. */
  readonly isLost: boolean;
  /** Only while its workload has pods of two templates. */
  readonly version: 'old' | 'new' | undefined;
  /** It is drawn only while it acts, is selected, or its node is opened. */
  readonly isHidden: boolean;
}

export interface ShownMachine {
  readonly name: string;
  /** It has a Node object. */
  readonly isNode: boolean;
  /** False for the control plane of a provider. */
  readonly hasKubelet: boolean;
  readonly status: readonly string[];
  readonly tone: 'ok' | 'warn' | 'bad' | 'absent';
  /** What has happened to it, or to its link to the control plane. */
  readonly outage: 'off' | 'cut' | 'weak' | undefined;
  /** No other machine reaches it. */
  readonly isIsolated: boolean;
  readonly kubelet: Process;
  readonly runtime: Process;
  readonly proxy: Process;
  /** Failing pods come first. */
  readonly pods: readonly ShownPod[];
  /** How much is left of what a waiting pod lacks. Empty while no pod lacks CPU or memory. */
  readonly free: readonly string[];
  readonly requestedPercent: { readonly cpu: number; readonly memory: number };
}

/**
 * What stands beside the name of a machine. `ok` has a green dot, `absent` is plain, and `chosen` also lights up the
 * frame.
 */
export interface Status {
  readonly status: readonly string[];
  readonly tone: ShownMachine['tone'] | 'good' | 'chosen';
}

export interface Countdown {
  readonly kind: 'not-ready' | 'eviction' | 'election' | 'retry' | 'schedule' | 'repair';
  readonly title: string;
  readonly effect: string;
  readonly sinceUs: number;
  readonly atUs: number;
  readonly node?: string;
  readonly objects: readonly string[];
}

export interface Architecture {
  readonly planes: readonly ShownMachine[];
  readonly workers: readonly ShownMachine[];
  readonly kubectl: Process;
  readonly api: Component;
  readonly etcd: Component;
  readonly controllers: Component;
  readonly scheduler: Component;
  readonly cloud: Component | undefined;
  readonly apiBalancer: Process | undefined;
  readonly isEtcdExternal: boolean;
  /** The cloud's load balancer, or the router of the user's network. */
  readonly balancer: Process & {
    readonly name: string;
    readonly addresses: readonly string[];
    readonly origin: readonly string[];
  };
  /** Pods without a node. */
  readonly waiting: readonly ShownPod[];
  /** Faults of the link between two machines. */
  readonly links: readonly { readonly machines: readonly string[]; readonly isCut: boolean; readonly title: string }[];
  readonly outsideFaults: readonly { readonly title: string; readonly badge: string }[];
  /** The earliest first. */
  readonly countdowns: readonly Countdown[];
  /** By workload. */
  readonly looks: ReadonlyMap<string, Look | undefined>;
  readonly construction: Construction | undefined;
  /** Replaces the remark beside the title of the control plane. */
  readonly remark?: readonly string[];
}

export interface ArchitectureScene {
  readonly cluster: Architecture;
  readonly width: number;
  readonly height: number;
  readonly measure: Measure;
  readonly nowUs: number;
  readonly flow?: Flow | undefined;
  /** From 1. Without it, the flow is not drawn. */
  readonly step?: number | undefined;
  /** An object or a component. */
  readonly selected?: string | undefined;
  /** The node that shows all its pods. */
  readonly opened?: string | undefined;
  /** The user has unfolded the strips that a subject folds the parts of the nodes into. */
  readonly isUnfolded?: boolean | undefined;
  /** All other parts are faint. */
  readonly taught?: readonly PartKind[] | undefined;
  readonly canSkip?: boolean | undefined;
}
