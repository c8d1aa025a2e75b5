// The data of the trace as it is drawn: lanes, bars, numbered steps and arrows. build-trace.ts creates it.
import type { Episode, Micros, SpanId, SpanRow } from '../../lab-cluster/index.ts';

export interface Lane {
  readonly key: string;
  readonly label: string;
  /** True for the API server and etcd, which have the same background. */
  readonly band: boolean;
}

/** What caused a step: the user, a request, a watch event, or the component before it. */
export type Trigger = 'start' | 'request' | 'watch' | 'local';

/** A piece of a component's work, with the requests that it sent. */
export interface Step {
  readonly number: number;
  readonly lane: string;
  /** Places in the picture that took part. Several if components did the same. */
  readonly places: readonly string[];
  readonly spans: readonly SpanRow[];
  /** Requests that the component sent, the first one first. */
  readonly requests: readonly SpanRow[];
  /** Watch events that caused it. */
  readonly deliveries: readonly SpanRow[];
  readonly trigger: Trigger;
  /** Number of the step that caused it, or 0 for the first one. */
  readonly parent: number;
  /** Text beside its port: the verb and the short name of the resource. */
  readonly action: string;
  /** The instant whose picture shows the result. Steps are numbered in this order. */
  readonly atUs: Micros;
  readonly startUs: Micros;
  /** -1 while the step has not ended. */
  readonly endUs: Micros;
  /** The revision that the step wrote, or 0. */
  readonly revision: number;
  readonly failed: boolean;
  /** Set for a commit whose entry went to followers of etcd. */
  readonly isReplicated?: true;
}

export interface Bar {
  readonly lane: string;
  readonly span: SpanId;
  readonly startUs: Micros;
  readonly endUs: Micros;
  /** Number of its step, or 0. */
  readonly step: number;
  /** The number of the step is beside this bar. */
  readonly numbered: boolean;
  /** The revision that was written, or 0. */
  readonly revision: number;
  readonly failed: boolean;
}

export interface Arrow {
  readonly fromLane: string;
  readonly fromUs: Micros;
  readonly toLane: string;
  readonly toUs: Micros;
  /** True for a watch event, which is dotted. Calls are solid. */
  readonly watch: boolean;
  readonly step: number;
}

export interface TraceModel {
  readonly root: SpanId;
  readonly title: string;
  readonly startUs: Micros;
  readonly endUs: Micros;
  readonly lanes: readonly Lane[];
  readonly steps: readonly Step[];
  readonly bars: readonly Bar[];
  readonly arrows: readonly Arrow[];
  readonly truncated: boolean;
  readonly writes?: Episode['writes'];
  readonly spanCount: number;
  /** True while one of the spans has not ended. */
  readonly open: boolean;
}

/** All objects that a step touched. */
export function objectsOf(step: Step): readonly string[] {
  return [...step.spans, ...step.requests, ...step.deliveries].map((span) => span.object);
}
