// The request flow: the numbered steps of one action or packet. Plain data, which the lab derives from spans.
// The architecture diagram, the sequence diagram, the card and the timeline all draw the same steps.
import type { MapSubject } from './architecture/subjects/subject-types.ts';
import type { PartKind, Phrase } from './flow-terms.ts';
import type { PathPlace, RequestPath } from './request/request-types.ts';

export type { PartKind, Phrase };

export interface Actor {
  readonly part: PartKind;
  /** `ReplicaSet controller`, `helm`, `CoreDNS`. Absent if the name of the part says it all. */
  readonly name?: string;
  /** For all that runs on a node or another machine of the cluster. */
  readonly machine?: string;
  /** `pods/namespace/name` */
  readonly pod?: string;
  /** The control loop of a `pod` that has a box of its own, such as `csi-attacher`. */
  readonly controller?: string;
}

/** One arrow. Work inside a component has the same actor at both ends. */
export interface Message {
  /** The span that it stands for: the first one, if repeats are folded. */
  readonly span: number;
  readonly timeUs: number;
  readonly kind: 'request' | 'reply' | 'watch' | 'traffic';
  readonly from: Actor;
  readonly to: Actor;
  /** Wordings, the longest first: `bind pod to node-2`, `bind`. */
  readonly labels: readonly string[];
  /** What etcd stored it as. The arrow then goes on from the API server to etcd. */
  readonly revision?: number;
  readonly isFailed?: true;
}

export interface Gate {
  readonly name: 'authenticate' | 'authorize' | 'admit' | 'validate';
  readonly result: 'passed' | 'refused' | 'not reached';
}

export interface EvidenceCell {
  readonly title: string;
  readonly value: Phrase;
  /** A large number before the value. */
  readonly count?: number;
  readonly mark?: 'passed' | 'failed' | 'skipped';
}

export interface EvidenceRow {
  /** `share`, from 0 to 1, is drawn as a bar. */
  readonly cells: readonly { readonly value: Phrase; readonly mark?: 'passed' | 'failed'; readonly share?: number }[];
  readonly isChosen?: true;
}

/** At most four cells, or three rows. */
export type Evidence =
  | { readonly cells: readonly EvidenceCell[] }
  | { readonly columns: readonly string[]; readonly rows: readonly EvidenceRow[] };

export interface FlowStep {
  /** From 1. */
  readonly number: number;
  /** The span that "Why?" explains. */
  readonly span: number;
  /** All spans that are folded into the step. */
  readonly spans: readonly number[];
  /** The instant whose picture shows the result. It never decreases from step to step. */
  readonly atUs: number;
  /** When it happened, if that was before `atUs`: it is told after a step that ended later. */
  readonly ownUs?: number;
  /** The first one carries the number. */
  readonly actors: readonly [Actor, ...Actor[]];
  /** One or two words, for the timeline. */
  readonly name: string;
  readonly sentence: Phrase;
  /** Replaces a sentence about the first of several pods, where the step is shown without its note. */
  readonly summary?: Phrase;
  readonly evidence: Evidence;
  readonly note?: string;
  /** What is assumed or inferred. Unlike the note, it stays on a card that is short of room. */
  readonly caveat?: string;
  /** What the picture draws ahead of this step. Only a card beside the picture shows it. */
  readonly pictureCaveat?: string;
  /** In the order of time. Steps that ran in parallel overlap. */
  readonly messages: readonly Message[];
  /** As `plural/namespace/name`, the most important first. */
  readonly objects: readonly string[];
  /** The address that the load balancer gets in this step. Earlier steps draw it as pending. */
  readonly address?: string;
  readonly gates?: readonly Gate[];
  /** An opening step that decided nothing, and so is the same in most flows. */
  readonly isRoutine?: true;
  /** What etcd shows. `titles` are wordings, the longest first. */
  readonly stored?: { readonly revision: number; readonly titles: readonly string[] };
  /** The scheduler's result. A node that a filter rejected has no score, and neither has the only candidate. */
  readonly scores?: readonly { readonly node: string; readonly score?: number; readonly isChosen?: true }[];
  /** What the architecture diagram gives room to. */
  readonly subject?: MapSubject;
  readonly isFailed?: true;
  /** The last step, which says how the action ended. No component acts in it. */
  readonly isVerdict?: true;
  /** Where it happens in the flow's `path`. */
  readonly place?: PathPlace;
}

/** One difference between the cluster before and after an action. `future`: what later pods or requests will meet. */
export interface FlowChange {
  readonly about: 'pods' | 'reach' | 'permissions' | 'data' | 'future' | 'nodes' | 'objects' | 'request' | 'health';
  readonly type:
    | PodChangeType
    | 'endpoints'
    | 'gained'
    | 'lost'
    | 'kept'
    | 'bound'
    | 'rule'
    | 'config'
    | 'unused'
    | 'edited'
    | 'unchanged'
    | 'refused'
    | ProblemType;
  readonly objects: readonly string[];
  readonly sentence: Phrase;
  /** The number of pods or ready endpoints. */
  readonly before?: number;
  readonly after?: number;
  readonly isInHeadline?: true;
}

type PodChangeType =
  | 'created'
  | 'removed'
  | 'scaled'
  | 'replaced'
  | 'moved'
  | 'ran'
  | 'released'
  | 'adopted'
  | 'placed'
  | 'recovered'
  | 'restarted'
  | 'unready';
type ProblemType = 'stuck' | 'waiting' | 'idle';

export interface Flow {
  readonly kind: 'action' | 'packet';
  readonly root: number;
  /** `apply first-app.yaml`, `a request to web` */
  readonly title: string;
  readonly startUs: number;
  /** What has changed, in one line. Absent until the flow has its verdict, and in a drill. */
  readonly headline?: Pick<FlowStep, 'sentence' | 'caveat' | 'isFailed'>;
  /** The most important first. */
  readonly changes?: readonly FlowChange[];
  readonly steps: readonly FlowStep[];
  /** Stands for the routine steps from the first to its own number, until the user unfolds them. */
  readonly opening?: FlowStep;
  /** It creates the sample, which shows the way of a request step by step. */
  readonly isSample?: true;
  /**
   * The replay opens the box of this workload. It plays from the first step of a controller, or stands at the deciding
   * step.
   */
  readonly workload?: { readonly object: string; readonly firstStep: number; readonly decidingStep: number };
  /** Of a request. */
  readonly path?: RequestPath;
  /**
   * In the order of time, with nothing folded. Only on request. `step` is 0 for a message outside the numbered steps.
   */
  readonly everyMessage?: readonly (Message & { readonly step: number })[];
  /** The trace has dropped the action, or `everyMessage` has only the first messages. Steps are never cut. */
  readonly isTruncated: boolean;
}
