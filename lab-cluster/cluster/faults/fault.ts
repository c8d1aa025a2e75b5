// Defines a kind of fault: its targets, parameters, effect, reverse and forecast. Its file in `kinds/` stands in
// `registry.ts`.
import type { NetworkSources } from '../wiring/cluster-network.ts';
import type { Switches } from './switches.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import type { Context, Micros } from '../../base/sim/sim.ts';
import type { Concern } from '../../explain/judge/question.ts';

export interface World extends NetworkSources {
  readonly store: StoreObserver;
  readonly switches: Switches;
}

export interface FaultKind {
  /** For `kubelab fault` and lessons: `cut-link`. */
  readonly name: string;
  /** For menus: `Cut a link`. */
  readonly title: string;
  /** One sentence. */
  readonly summary: string;
  /** What a target is. Menus of processes, machines and etcd offer the faults by it. */
  readonly target: 'process' | 'machine' | 'member' | 'etcd' | 'backup' | 'service' | 'container';
  /** All targets that the cluster has, also those that have the fault already. */
  readonly targets: (world: World) => readonly string[];
  /** The target for which a shorter name stands. */
  readonly fullTarget?: (given: string, targets: readonly string[]) => string | undefined;
  readonly parameters?: readonly Parameter[];
  /** Only reads the cluster. Returns a sentence if the fault is impossible now. `memory`: that of a saved plan. */
  readonly plan: (world: World, target: string, values: Values, memory?: readonly string[]) => Plan | string;
}

/** Checked texts, by the names of the parameters. */
export type Values = Readonly<Record<string, string>>;

export interface Parameter {
  readonly name: string;
  readonly summary: string;
  readonly default: string;
  /** Values that menus offer. Without `rule`, no others are valid. */
  readonly choices: (world: World, target: string) => readonly string[];
  readonly rule?: { readonly words: string; readonly holds: (text: string) => boolean };
}

/** A fault with its target and parameters. */
export interface Plan {
  /** The state, as a clause: `node-1 is switched off`. */
  readonly title: string;
  /** One or two words for the picture and the tree: `off`. */
  readonly badge: string;
  /** The reverse, as an order: `Switch node-1 on`. */
  readonly repair: string;
  /** Verb and object of the inputs in the trace. */
  readonly action: readonly [verb: string, object: string];
  readonly reverse?: readonly [verb: string, object: string];
  /** Where the picture shows the fault. */
  readonly machines?: readonly string[];
  readonly processes?: readonly string[];
  /** Processes that stay down until the repair. */
  readonly ends?: readonly string[];
  /** Tells faults of one kind and target apart that can be active together. */
  readonly variant?: string;
  /** What the plan has chosen. With it, a saved fault continues instead of choosing again. */
  readonly memory?: readonly string[];
  readonly forecast: () => readonly Prediction[];
  /** Returns the reverse. */
  readonly begin: (ctx: Context) => (ctx: Context) => void;
  /** For a fault that can end without its repair, such as the kill of a container's process: when it ended. */
  readonly endedUs?: () => Micros | undefined;
  /** What only this kind of fault leaves in the store or the trace. */
  readonly observe?: (window: Window) => readonly Observation[];
}

/** The sorts of consequences. A report compares its observations with the forecast by them. */
export type Sign =
  | 'nodeNotReady'
  | 'nodeReady'
  | 'diskPressure'
  | 'diskRelief'
  | 'podNotReady'
  | 'evicted'
  | 'rejected'
  | 'created'
  | 'podReady'
  | 'unscheduled'
  | 'containerRestarted'
  | 'jobStarted'
  | 'pullFailed'
  | 'leaderChanged'
  | 'etcdLeaderChanged'
  | 'processStarted'
  | 'requestsFailed'
  | 'throttled'
  | 'certificateRejected'
  | 'slower'
  | 'packetsLost'
  | 'lookupsFailed'
  | 'wrongTime'
  | 'logged'
  | 'restored';

export interface Prediction {
  /** Whole sentences. */
  readonly text: string;
  /** What a report will show. Absent if it depends on what users and programs do next. */
  readonly sign?: Sign;
  readonly names?: readonly string[];
  /** When it happens, in seconds after the fault began. An earlier repair prevents it. */
  readonly afterS?: number;
  /** The objects whose problems "Why?" explains with the fault. */
  readonly concerns?: readonly Concern[];
}

export interface Observation {
  readonly sign: Sign;
  readonly atUs: Micros;
  readonly names: readonly string[];
  /** A clause. */
  readonly text: string;
}

/** The part of the history that a report covers. `endedUs` is `untilUs` while the fault is active. */
export interface Window {
  readonly beganUs: Micros;
  readonly endedUs: Micros;
  readonly untilUs: Micros;
}

export function defineFault(kind: FaultKind): FaultKind {
  return kind;
}
