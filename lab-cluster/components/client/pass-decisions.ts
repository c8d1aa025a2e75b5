// Helpers for the decisions of controllers.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Decision, decisionType } from '../../base/sim/decision.ts';

/** An object other than the span's own. */
export interface NamedObject {
  readonly name: string;
  readonly uid: string;
}

export function namedObject({ metadata: { name, uid } }: KubeObject): NamedObject {
  return { name, uid };
}

/** A decision whose write failed. It says what the component wanted, and claims no result. */
export const attempted = decisionType<Decision>('routine.attempted', 'waits', ({ rule, facts }) => {
  const { saw, decided } = rule.words(facts);
  return { saw, decided };
});
