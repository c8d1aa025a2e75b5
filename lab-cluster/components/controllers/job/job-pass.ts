// The data of one reconcile pass over a Job, and the conditions of its status.
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job, JobStatus } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Expectations } from '../../client/expectations.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import type { Backoff } from './job-backoff.ts';
import type { JobAct } from './job-decisions.ts';

/** Changes of pods and of the status wait this long, so that one pass covers many of them. */
export const BATCH_MS = 1000;

/** All maps are by the Job's key. */
export interface JobMemory {
  readonly expectations: Expectations;
  /** The uids of pods that are counted and lost their finalizer, while the informer still shows them with it. */
  readonly released: Map<string, Set<string>>;
  readonly backoffs: Map<string, Backoff>;
  /** The number of passes that failed in a row. */
  readonly failures: Map<string, number>;
}

export interface JobPass {
  readonly tools: Tools<JobMemory>;
  readonly ctx: Context;
  readonly key: string;
  /** The Job, with the changes of its status that this pass makes. */
  job: Job;
  readonly pods: readonly Pod[];
  readonly activePods: readonly Pod[];
  /** A copy, because it must not change during the pass. */
  readonly released: ReadonlySet<string>;
  /** The numbers of pods after the pass's own creations and deletions. */
  readonly counts: PodCounts;
  readonly acts: JobAct[];
}

export interface PodCounts {
  active: number;
  ready: number;
  terminating: number;
}

export function setStatus(pass: JobPass, changes: Partial<JobStatus>): void {
  pass.job = { ...pass.job, status: { ...pass.job.status, ...changes } };
}

/** Writes the status of this pass, and goes on with the version that the server returns. */
export function* writeStatus(pass: JobPass): Task<Status | undefined> {
  const written = yield* pass.tools.client.updateStatus(pass.ctx, jobs, {
    ...pass.job,
    status: withoutZeros(pass.job.status),
  });
  if (!written.ok) return written.status;
  pass.job = written.value;
  const { active = 0, succeeded = 0, failed = 0 } = written.value.status;
  pass.acts.push({ type: 'status', active, succeeded, failed });
  return undefined;
}

/** Go leaves out these fields when they are empty. */
function withoutZeros({
  active,
  succeeded,
  failed,
  completedIndexes,
  conditions,
  uncountedTerminatedPods,
  ...rest
}: JobStatus): JobStatus {
  const { succeeded: ended = [], failed: broken = [] } = uncountedTerminatedPods ?? {};
  return {
    ...rest,
    ...(active ? { active } : {}),
    ...(succeeded ? { succeeded } : {}),
    ...(failed ? { failed } : {}),
    ...(completedIndexes ? { completedIndexes } : {}),
    ...(conditions !== undefined && conditions.length > 0 ? { conditions } : {}),
    uncountedTerminatedPods: {
      ...(ended.length > 0 ? { succeeded: ended } : {}),
      ...(broken.length > 0 ? { failed: broken } : {}),
    },
  };
}

export function newCondition(
  { clock }: Sim,
  type: string,
  status: Condition['status'],
  { reason, message }: { readonly reason: string; readonly message: string },
): Condition {
  return { type, status, lastProbeTime: clock.timestamp, lastTransitionTime: clock.timestamp, reason, message };
}

/** Adds or replaces a condition. Returns false if the Job has it already. An absent condition counts as false. */
export function ensureCondition(pass: JobPass, condition: Condition): boolean {
  const { conditions = [] } = pass.job.status;
  const present = conditions.find((one) => one.type === condition.type);
  if (present === undefined) {
    if (condition.status === 'False') return false;
    setStatus(pass, { conditions: [...conditions, condition] });
    return true;
  }
  const { status, reason, message } = condition;
  if (present.status === status && present.reason === reason && present.message === message) return false;
  setStatus(pass, { conditions: conditions.map((one) => (one === present ? condition : one)) });
  return true;
}
