// What the Job controller decided in a pass.
import { type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import { NOTHING_TO_DO } from '../../client/routine-decisions.ts';
import {
  batchOutcome,
  batchWords,
  KEEP_PODS,
  missingText,
  type OwnerChange,
  ownerWords,
  passOutcome,
  passWords,
  type PodBatch,
} from '../shared/workload-decisions.ts';

/**
 * A Job gets SuccessCriteriaMet or FailureTarget as soon as its end is certain, and Complete or Failed when all its
 * pods have ended. `isNew` is false if the Job has the first condition already.
 */
export interface JobEnd {
  readonly outcome: 'success' | 'failure';
  readonly isNew: boolean;
  readonly reason: string;
  readonly message: string;
}

export type JobDeletion =
  | { readonly rule: 'suspended' }
  | { readonly rule: 'surplus'; readonly needed: number }
  | { readonly rule: 'ended'; readonly end: JobEnd };

export type JobAct =
  | OwnerChange
  | { readonly type: 'create'; readonly pods: PodBatch; readonly missing: number }
  | { readonly type: 'delete'; readonly pods: PodBatch; readonly why: JobDeletion }
  | { readonly type: 'back-off'; readonly seconds: number }
  | { readonly type: 'suspend' | 'resume' }
  | { readonly type: 'status'; readonly active: number; readonly succeeded: number; readonly failed: number }
  | { readonly type: 'end'; readonly end: JobEnd };

/** The counts are those at the start of the pass. */
export interface JobFacts {
  readonly active: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly completions: number | undefined;
  readonly parallelism: number;
  readonly backoffLimit: number;
  readonly backoffLimitPerIndex: number | undefined;
  readonly activeDeadlineSeconds: number | undefined;
  readonly isIndexed: boolean;
  readonly restartsInPlace: boolean;
  /** The UID of its controller, such as a CronJob. */
  readonly owner: string | undefined;
  readonly acts: readonly JobAct[];
  readonly retry?: { readonly seconds: number; readonly message: string | undefined };
}

export const jobSynced = defineDecision<JobFacts>({
  name: 'job.sync',
  outcome: ({ acts }) => passOutcome(acts.map(actOutcome)),
  words({ active, succeeded, failed, acts, retry }) {
    const words = passWords(
      acts.map(actWords),
      `${counted(active, 'active pod')}, ${succeeded} succeeded, ${failed} failed`,
      KEEP_PODS,
    );
    return retry === undefined
      ? words
      : { ...words, decided: `${words.decided}; try again in ${retry.seconds} s, because ${retry.message}` };
  },
});

/** Without `managedBy`, the Job has finished. */
export const jobIgnored = defineDecision<{ readonly key: string; readonly managedBy?: string | undefined }>({
  name: 'job.ignore',
  outcome: () => 'unchanged',
  words: ({ key, managedBy }) =>
    managedBy === undefined
      ? { saw: `Job ${key} has finished`, decided: NOTHING_TO_DO }
      : { saw: `Job ${key} is managed by ${managedBy}`, decided: 'leave it alone' },
});

export const orphanChecked = defineDecision<{
  readonly key: string;
  readonly finalizer: 'absent' | 'needed' | 'removed' | 'stuck';
}>({
  name: 'job.orphan',
  outcome: ({ finalizer }) =>
    (({ absent: 'unchanged', needed: 'unchanged', removed: 'acted', stuck: 'waits' }) as const)[finalizer],
  words({ key, finalizer }) {
    if (finalizer === 'absent') return { saw: `pod ${key} has no finalizer of a Job`, decided: NOTHING_TO_DO };
    if (finalizer === 'needed') return { saw: `pod ${key} has a controller`, decided: 'keep its finalizer' };
    return {
      saw: `pod ${key} has no Job that would count it`,
      decided: 'remove its finalizer',
      wrote: finalizer === 'removed' ? `pods/${key}` : undefined,
    };
  },
});

function actOutcome(act: JobAct): DecisionOutcome {
  if ('pods' in act) return batchOutcome(act.pods);
  if (act.type === 'end' && act.end.outcome === 'failure') return 'failed';
  return act.type === 'back-off' ? 'waits' : act.type === 'status' ? 'unchanged' : 'acted';
}

function actWords(act: JobAct): Words {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerWords(act);
    case 'create':
      return batchWords('create', act.pods, missingText(act.missing));
    case 'delete':
      return batchWords('delete', act.pods, deletionText(act.why));
    case 'back-off':
      return { decided: `wait ${act.seconds} s before it replaces failed pods` };
    case 'suspend':
      return { decided: 'mark the Job as suspended' };
    case 'resume':
      return { decided: 'mark the Job as resumed' };
    case 'status':
      return { wrote: `status: ${act.active} active, ${act.succeeded} succeeded, ${act.failed} failed` };
    case 'end':
      return {
        did:
          act.end.outcome === 'success' ? 'marked the Job as complete' : `marked the Job as failed: ${act.end.message}`,
      };
  }
}

export function deletionText(why: JobDeletion): string {
  if (why.rule === 'ended') return `the Job has ${why.end.outcome === 'success' ? 'succeeded' : 'failed'}`;
  return why.rule === 'suspended' ? 'the Job is suspended' : `the Job needs only ${why.needed}`;
}
