// Helpers for the decisions of controllers.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Decision, type DecisionOutcome, type DecisionType, defineDecision, type Words } from '../../base/sim/decision.ts';

/** An object other than the span's own. */
export interface NamedObject {
  readonly name: string;
  readonly uid: string;
}

export function namedObject({ metadata: { name, uid } }: KubeObject): NamedObject {
  return { name, uid };
}

/** Defines a decision whose outcome does not depend on its facts. */
export function decisionType<Facts = void>(name: string, outcome: DecisionOutcome, words: (facts: Facts) => Words): DecisionType<Facts> {
  return defineDecision({ name, outcome: () => outcome, words });
}

/** A decision whose write failed. It says what the component wanted, and claims no result. */
export const attempted = decisionType<Decision>('routine.attempted', 'waits', ({ rule, facts }) => {
  const { saw, decided } = rule.words(facts);
  return { saw, decided };
});
