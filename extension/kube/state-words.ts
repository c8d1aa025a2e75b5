// Describes the state of an object in a few words, for kinds without their own summary. It uses fields that many kinds
// have. Pure.
import type { Condition, KubeObject } from '../../lab-cluster/index.ts';

interface AnyObject extends KubeObject {
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly Condition[];
  };
}

/** `Bound` or `Approved`, for example; empty for an object without a state, such as a Role. */
export function stateWords({ status }: AnyObject): string {
  return status?.phase ?? conditionWord(status?.conditions);
}

function conditionWord(conditions: readonly Condition[] | undefined): string {
  return conditions?.findLast((condition) => condition.status === 'True')?.type ?? '';
}
