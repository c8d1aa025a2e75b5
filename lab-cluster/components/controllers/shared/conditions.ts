// Reads and updates the list of conditions in a status. It has one entry for each type, with the time of its last
// change.
import type { Condition } from '../../../api/shared/object/object.ts';

export function conditionOf(conditions: readonly Condition[] | undefined, type: string): Condition | undefined {
  return conditions?.find((condition) => condition.type === type);
}

/** Returns the list with `condition` in it, or the same list if status and reason did not change. */
export function withCondition(
  conditions: readonly Condition[] | undefined,
  condition: Condition,
): readonly Condition[] {
  const present = conditionOf(conditions, condition.type);
  if (present !== undefined && present.status === condition.status && present.reason === condition.reason)
    return conditions ?? [];
  const sameStatus =
    present !== undefined && present.status === condition.status && present.lastTransitionTime !== undefined;
  const entry = sameStatus ? { ...condition, lastTransitionTime: present.lastTransitionTime } : condition;
  return [...withoutCondition(conditions, condition.type), entry as Condition];
}

export function withoutCondition(conditions: readonly Condition[] | undefined, type: string): readonly Condition[] {
  return conditions?.filter((condition) => condition.type !== type) ?? [];
}
