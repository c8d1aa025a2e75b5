// A film is the record of what an application's pods, nodes and requests did over time. It's plain data, for a check or
// for steady traffic.
import type { Look } from '../diagram-types.ts';
import type { LiveState } from '../legend/states.ts';

export interface Film {
  /** In the order of time. */
  readonly acts: readonly FilmAct[];
  /** The HTML pages that customers got. A request names one by its index. */
  readonly pages: readonly string[];
  /** What a request creates, such as `order`, if the application's redirects have told us. */
  readonly noun: string | undefined;
}

/** One stretch of time in one namespace. */
export interface Footage {
  readonly fromUs: number;
  readonly toUs: number;
  /** The rows. */
  readonly nodes: readonly FilmNode[];
  /** The columns, in the order in which a request passes them. */
  readonly workloads: readonly FilmWorkload[];
  readonly entrance: FilmEntrance | undefined;
  readonly pods: readonly FilmPod[];
  /** In the order in which they ended. */
  readonly requests: readonly FilmRequest[];
}

export interface FilmAct extends Footage {
  readonly title: string;
  /** The title of the requirement that the act tests. It's empty if there is none. */
  readonly demand: string;
  readonly event: FilmEvent;
  /** The newest page that a customer got before the act. */
  readonly pageBefore: number | undefined;
  readonly kept?: KeptData | undefined;
  readonly verdict: ActVerdict;
}

/** What is done to the application. `workloads` are names of columns. */
export type FilmEvent =
  | { readonly type: 'start' | 'visit' | 'rush' | 'traffic' }
  | { readonly type: 'replace' | 'grow' | 'switchOff' | 'hang'; readonly workloads: readonly string[] }
  | {
      readonly type: 'release';
      readonly workloads: readonly string[];
      readonly tag: string;
      readonly isBroken: boolean;
    }
  /**
   * Nothing is done to it. The check has only looked at it, and found a fault. `workload` has that fault, if the check
   * names one.
   */
  | { readonly type: 'inspection'; readonly workload: string | undefined }
  /** `held` has the pods whose eviction a budget refused, with the time of the first refusal. */
  | { readonly type: 'drain'; readonly workloads: readonly string[]; readonly held: Readonly<Record<string, number>> };

export type ActVerdict =
  | { readonly type: 'met' | 'unjudged' }
  /**
   * `atUs` is the moment that shows the failure best. A fault in the `settings` doesn't show in the picture, so only
   * `text` tells it.
   */
  | {
      readonly type: 'failed';
      readonly text: string;
      readonly atUs: number;
      readonly blames: 'requests' | 'data' | 'settings' | 'other';
    };

/** Data that was confirmed to a customer before the disturbance, and looked up again afterwards. */
export interface KeptData {
  readonly confirmedUs: number;
  /** Undefined if the application never recovered. */
  readonly found: { readonly atUs: number; readonly isLost: boolean } | undefined;
}

export interface FilmNode {
  readonly name: string;
  /** Each lasts until the next one. */
  readonly states: readonly { readonly atUs: number; readonly state: NodeState }[];
}

export type NodeState = 'on' | 'cordoned' | 'off';

export interface FilmWorkload {
  readonly name: string;
  readonly look: Look;
  readonly service: string | undefined;
  readonly hasBudget: boolean;
  readonly claims: readonly string[];
  /** The workloads that requests have come from so far. An empty name stands for the customers. */
  readonly callers: readonly string[];
}

export interface FilmEntrance {
  readonly kind: 'Ingress' | 'HTTPRoute';
  readonly name: string;
  readonly host: string;
}

export interface FilmPod {
  readonly name: string;
  readonly workload: string;
  /** The tag of its first image. */
  readonly version: string;
  /** Each lasts until the next one. The pod appears when it gets a node, or when the scheduler finds none. */
  readonly states: readonly PodMoment[];
}

export interface PodMoment {
  readonly atUs: number;
  readonly state: LiveState | 'gone';
  /** It's empty while no node fits. */
  readonly node: string;
  /** Its place among the workload's pods on that node. It keeps that place in later acts. */
  readonly seat: number;
}

export interface FilmRequest {
  readonly startUs: number;
  readonly endUs: number;
  readonly isServed: boolean;
  /** One chain of pods that it was sent to: the chain that failed, or else the longest. */
  readonly way: readonly { readonly pod: string; readonly workload: string }[];
  /** The workload whose Service had no pod for it. */
  readonly missed?: string | undefined;
  /** `303 See Other`, or what happened in place of an answer. */
  readonly status: string;
  /** A short answer as plain text. */
  readonly text?: string | undefined;
  readonly page?: number | undefined;
  /** When the check got the answer. Its history leads back to the request from there. */
  readonly answeredUs?: number | undefined;
}
