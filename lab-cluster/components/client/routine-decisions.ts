// The decisions that most controllers share: a pass that finds nothing to do.
import { defineDecision } from '../../base/sim/decision.ts';

interface Subject {
  /** Such as `ReplicaSet` or `node`. */
  readonly kind: string;
  /** `default/web`, or the name alone. */
  readonly key: string;
}

export const NOTHING_TO_DO = 'nothing to do';

function routine(name: string, state: string) {
  return defineDecision<Subject>({
    name: `routine.${name}`,
    outcome: () => 'unchanged',
    words: ({ kind, key }) => ({ saw: `${kind} ${key} ${state}`, decided: NOTHING_TO_DO }),
  });
}

export const objectGone = routine('gone', 'is gone');
export const objectLeaving = routine('leaving', 'is deleted or being deleted');
export const upToDate = routine('up-to-date', 'is up to date');

export const nothingToDo = defineDecision<undefined>({
  name: 'routine.nothing',
  outcome: () => 'unchanged',
  words: () => ({ decided: NOTHING_TO_DO }),
})(undefined);
