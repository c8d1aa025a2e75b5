// Finds the rule of a Job's successPolicy that its succeeded indexes meet. Models pkg/controller/job/success_policy.go.
import type { Job } from '../../../api/batch/job/types.ts';
import { countCommon, countIndexes, type Indexes, readIndexes } from './job-indexes.ts';

/** The message for the Job's condition, or undefined if no rule is met. */
export function metSuccessRule({ spec }: Job, succeeded: Indexes): string | undefined {
  if (succeeded.length === 0) return undefined;
  const position = (spec.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined)
      return succeededCount !== undefined && countIndexes(succeeded) >= succeededCount;
    const required = readIndexes(succeededIndexes, spec.completions ?? 0);
    const met = countCommon(required, succeeded);
    return (
      required.length > 0 && (met === countIndexes(required) || (succeededCount !== undefined && met >= succeededCount))
    );
  });
  return position === -1 ? undefined : `Matched rules at index ${position}`;
}
