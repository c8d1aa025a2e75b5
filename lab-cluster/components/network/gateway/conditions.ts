// Builds the conditions of the Gateway API.
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';

/** Why a condition is false. */
export interface Problem {
  readonly reason: string;
  readonly message: string;
}

/** True with its type as the reason, unless there is a problem. */
export function conditionOf(type: string, problem: Problem | undefined, message: string): Condition {
  return problem === undefined
    ? { type, status: 'True', reason: type, message }
    : { type, status: 'False', ...problem };
}

/** Adds the generation and the time. A condition keeps its time while its status stays the same. */
export function stamped(
  conditions: readonly Condition[],
  previous: readonly Condition[] | undefined,
  { metadata }: KubeObject,
  now: string,
): readonly Condition[] {
  return conditions.map((condition) => {
    const before = previous?.find(({ type, status }) => type === condition.type && status === condition.status);
    return {
      ...condition,
      observedGeneration: metadata.generation ?? 1,
      lastTransitionTime: before?.lastTransitionTime ?? now,
    };
  });
}
