// Says how much a run proves about a workload.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Verdict } from '../../../manifests/application/model-types.ts';
import { hasFinding, type Why } from '../why-types.ts';
import { isUp, workloadState } from './workload-state.ts';

export type Result = Verdict | 'not-judged';

/** What the files and their installation add to the answer about an object. */
export interface Circumstances {
  readonly hasMistake: boolean;
  readonly hasWarning: boolean;
  readonly hasMadeUpValues: boolean;
  readonly needsLargeNode: boolean;
}

/** `object` is undefined if it was never created, and `why` also if it is gone. */
export function workloadResult(object: KubeObject | undefined, why: Why | undefined, given: Circumstances): Result {
  if (given.hasMistake) return 'broken';
  if (object === undefined || !isUp(object)) return 'not-judged';
  const isProven = why?.verdict === 'works' && (!hasFinding(why) || why.standing === 'idle');
  const isInDoubt =
    given.hasWarning || given.hasMadeUpValues || workloadState(object) === 'off' || given.needsLargeNode;
  return isProven && !isInDoubt ? 'works' : 'assumed';
}
