// Sets the condition of a PodDisruptionBudget that tells whether a pod can be evicted now.
// Models component-helpers/apps/poddisruptionbudget and apimachinery's SetStatusCondition.
import type { Condition } from '../../shared/object/object.ts';
import type { PodDisruptionBudgetStatus } from './kind.ts';

const TYPE = 'DisruptionAllowed';

/** Returns the status with the condition that matches its count. */
export function withDisruptionAllowed(status: PodDisruptionBudgetStatus, now: string): PodDisruptionBudgetStatus {
  const allowed = status.disruptionsAllowed > 0;
  return withCondition(status, allowed ? 'True' : 'False', allowed ? 'SufficientPods' : 'InsufficientPods', '', now);
}

/** For a failed count of pods. Allows no evictions, because the numbers are not reliable. */
export function withSyncFailed(
  status: PodDisruptionBudgetStatus,
  message: string,
  now: string,
): PodDisruptionBudgetStatus {
  return withCondition({ ...status, disruptionsAllowed: 0 }, 'False', 'SyncFailed', message, now);
}

/** Whether the condition matches the status. Models ConditionsAreUpToDate. */
export function isConditionCurrent({
  conditions,
  disruptionsAllowed,
  observedGeneration,
}: PodDisruptionBudgetStatus): boolean {
  const condition = conditions?.find(({ type }) => type === TYPE);
  if (condition === undefined || condition.observedGeneration !== observedGeneration) return false;
  return disruptionsAllowed > 0
    ? condition.status === 'True' && condition.reason === 'SufficientPods'
    : condition.status === 'False' && condition.reason === 'InsufficientPods';
}

function withCondition(
  status: PodDisruptionBudgetStatus,
  value: Condition['status'],
  reason: string,
  message: string,
  now: string,
): PodDisruptionBudgetStatus {
  const { conditions = [], observedGeneration } = status;
  const had = conditions.find(({ type }) => type === TYPE);
  const since = had?.status === value ? had.lastTransitionTime : undefined;
  const condition: Condition = {
    type: TYPE,
    status: value,
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    lastTransitionTime: since ?? now,
    reason,
    message,
  };
  const next =
    had === undefined ? [...conditions, condition] : conditions.map((one) => (one === had ? condition : one));
  return { ...status, conditions: next };
}
