// What a component decided in a step, as a typed value. Its words are made only when someone reads them.

/**
 * `acted`: it changed something. `waits`: it must act, but cannot yet. `failed`: it refused, gave up, or reported a
 * failure.
 */
export type DecisionOutcome = 'acted' | 'unchanged' | 'waits' | 'failed';

/** Readers show each text whole, or leave it out. */
export interface Words {
  /** It follows the component's name: `created 3 pods`. Absent for routine. */
  readonly did?: string | undefined;
  /** The deciding fact. It follows `did` and "because": `3 were missing`. */
  readonly because?: string | undefined;
  readonly saw?: string | undefined;
  readonly decided?: string | undefined;
  readonly wrote?: string | undefined;
  /** A sentence on the general rule, for learners. */
  readonly note?: string | undefined;
  /** A sentence on what the simulation assumes or simplifies. */
  readonly caveat?: string | undefined;
  /** The label of its request in a diagram: `mark NotReady`. */
  readonly arrow?: string | undefined;
}

export interface Rule<Facts> {
  /** Unique, such as `replicaset.scale`. */
  readonly name: string;
  outcome(facts: Facts): DecisionOutcome;
  words(facts: Facts): Words;
  /**
   * `minor`: a long flow leaves it out. `report`: only the last one on the user's object is a step. `stage`: it is
   * never folded.
   */
  weight?(facts: Facts): 'minor' | 'report' | 'stage' | undefined;
}

export interface Decision<Facts = unknown> {
  readonly rule: Rule<Facts>;
  /** The trace keeps the reference, so they must be immutable and small. */
  readonly facts: Facts;
}

export interface DecisionType<Facts> {
  (facts: Facts): Decision<Facts>;
  /** Undefined for a decision of another type. */
  factsOf(decision: Partial<Decision> | undefined): Facts | undefined;
}

export function defineDecision<Facts>(rule: Rule<Facts>): DecisionType<Facts> {
  return Object.assign((facts: Facts) => ({ rule, facts }), {
    // Each bundle has its own copy of a rule, so the name identifies it.
    factsOf: (decision: Partial<Decision> | undefined) =>
      decision?.rule?.name === rule.name ? (decision.facts as Facts) : undefined,
  });
}

/** Defines a decision whose outcome does not depend on its facts. */
export function decisionType<Facts = void>(
  name: string,
  outcome: DecisionOutcome,
  words: (facts: Facts) => Words,
): DecisionType<Facts> {
  return defineDecision({ name, outcome: () => outcome, words });
}

export function outcomeOf({ rule, facts }: Partial<Decision>): DecisionOutcome | undefined {
  return rule?.outcome(facts);
}

export function wordsOf({ rule, facts }: Partial<Decision>): Words {
  return rule?.words(facts) ?? {};
}

/** For showing a text only once. Nothing else may depend on words. */
export function readsAlike(one: string | undefined, other: string | undefined): boolean {
  return one === other;
}
