// A step rule makes one kind of step. It recognises the spans that matter, and describes those that are folded
// together.
import type { Micros } from '../../base/sim/sim.ts';
import type { FlowStep } from '../../pictures/flow-types.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { SpanTree, Write } from './span-tree.ts';
import type { StepChange } from './changes/change.ts';

/** One thing that a component did. */
export interface Act {
  readonly span: SpanRow;
  /** Acts of one step rule with the same topic fold into one step. */
  readonly topic: string;
  /** A repetition takes in an act only if the first round has one with the same value. Default: the topic. */
  readonly round?: string;
  readonly writes: readonly Write[];
  /** When its result shows. Default: when its last write was stored, or the end of its span. */
  readonly atUs?: Micros;
  /** A flow with too many steps leaves it out. */
  readonly isMinor?: boolean;
  /** It is a later round of an earlier act, even if that is not among its causes. */
  readonly isRepeated?: boolean;
  /** The repetition also takes in those of its effects that already have a step from a later round than the first. */
  readonly repeatsEffects?: boolean;
  /** A failure that ends nothing, because the client went on with its other requests. It stays at its time. */
  readonly keepsPlace?: boolean;
  /** A controller has stopped or given up. The failures that end the flow come first, because they explain that. */
  readonly followsFailures?: boolean;
}

export type Acts = readonly [Act, ...Act[]];

export type StepDraft = Omit<FlowStep, 'number' | 'note'> & {
  readonly note?: string | undefined;
  /** When the picture first shows a part of its result. */
  readonly shownUs?: Micros;
  /** What the headline can take from this step. */
  readonly change?: StepChange;
  /** It starts a program that the simulation does not know. */
  readonly isAssumed?: true;
};

export interface StepRule {
  /**
   * - `loop`: an act that follows from one with the same topic begins a repetition, as in a rollout.
   * - `follower`: it tracks the pods. After repetitions, one step shows its last state.
   * - `aside`: it runs beside the start of the pods, and does not interrupt their steps.
   * - `failure`: it ends the flow.
   */
  readonly role?: 'loop' | 'follower' | 'aside' | 'failure';
  /** Undefined leaves an ended span to the next step rule. An empty list says that the span is no step. */
  find(span: SpanRow, tree: SpanTree): readonly Act[] | undefined;
  /**
   * Effects without a span of their own, such as one that learners expect in vain. Each act borrows the span that it
   * follows.
   */
  expected?(tree: SpanTree): readonly Act[];
  /** Fields that it leaves out come from the acts. */
  describe(acts: Acts, tree: SpanTree): Pick<StepDraft, 'sentence' | 'evidence' | 'messages'> & Partial<StepDraft>;
}

export function defineStepRule(stepRule: StepRule): StepRule {
  return stepRule;
}

export function writtenObjects(acts: readonly Act[]): readonly string[] {
  return [...new Set(acts.flatMap(({ writes }) => writes.map(({ object }) => object)))];
}

export function lastOf(acts: Acts): Act {
  return acts.at(-1) ?? acts[0];
}

export function resultUs({ atUs, writes, span }: Act): Micros {
  return (
    atUs ??
    (writes.length === 0 ? span.endUs : writes.reduce((latest, { commit }) => Math.max(latest, commit.endUs), 0))
  );
}

export function latestUs(acts: Acts): number {
  return acts.reduce((latest, act) => Math.max(latest, resultUs(act)), 0);
}
