// Deletes finished Jobs when their ttlSecondsAfterFinished are over.
// Models pkg/controller/ttlafterfinished/ttlafterfinished_controller.go.
import { finishedCondition } from '../../../api/batch/job/finished.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Micros, Now, Task } from '../../../base/sim/sim.ts';
import { defineController, type Tools, watchWith } from '../define-controller.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { expiryAwaited, jobExpired } from './ttl-decisions.ts';

export const ttlAfterFinishedController = defineController({
  name: 'ttl-after-finished-controller',
  watches: [watchWith(jobs, handlers)],
  role: {
    plain: 'It deletes Jobs that have finished, when the time in their ttlSecondsAfterFinished is over.',
    port: 'Clears finished errands off the board after a while.',
    office: 'Shreds the notes of finished tasks once they are old enough.',
  },
  reconcile,
});

function handlers({ queue, sim }: Tools) {
  const see = (job: Job, ctx: Context): void => {
    if (expiryOf(job, sim.clock) !== undefined) queue.add(keyOf(job), ctx);
  };
  return { add: see, update: (job: Job, _: Job, ctx: Context): void => see(job, ctx) };
}

/** When the Job can be deleted. Undefined if it has not finished, has no time limit, or is being deleted. */
function expiryOf(job: Job, { calendar }: Now): Micros | undefined {
  const { ttlSecondsAfterFinished } = job.spec;
  const finishedAt = finishedCondition(job)?.lastTransitionTime;
  if (ttlSecondsAfterFinished === undefined || finishedAt === undefined || job.metadata.deletionTimestamp !== undefined)
    return undefined;
  return calendar.instantOf(finishedAt) + ttlSecondsAfterFinished * 1_000_000;
}

function* reconcile(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const { client, informer } = tools;
  const job = informer(jobs).get(key);
  if (job === undefined) return done(objectGone({ kind: 'Job', key }));
  if (!isExpired(tools, ctx, job)) return keep(tools, job);
  // The local copy may be stale, and a deleted Job cannot be restored.
  const { namespace, name } = job.metadata;
  const fresh = yield* client.get(ctx, jobs, namespace, name);
  if (!fresh.ok)
    return fresh.status.reason === 'NotFound' ? done(objectGone({ kind: 'Job', key })) : retry(fresh.status);
  if (!isExpired(tools, ctx, fresh.value)) return keep(tools, fresh.value);
  const { uid } = fresh.value.metadata;
  const deleted = yield* client.delete(ctx, jobs, namespace, name, {
    propagationPolicy: 'Foreground',
    preconditions: { uid },
  });
  if (!deleted.ok && deleted.status.reason !== 'NotFound') return retry(deleted.status);
  const seconds = fresh.value.spec.ttlSecondsAfterFinished ?? 0;
  return done({ ...jobExpired({ job: name, seconds }), reads: [Number(fresh.value.metadata.resourceVersion)] });
}

function keep({ sim }: Tools, job: Job): Outcome {
  if (expiryOf(job, sim.clock) === undefined) return done(nothingToDo);
  return done(expiryAwaited({ job: job.metadata.name, seconds: job.spec.ttlSecondsAfterFinished ?? 0 }));
}

/** If time is left, the Job gets another pass when it is over. */
function isExpired({ queue, sim }: Tools, ctx: Context, job: Job): boolean {
  const expiryUs = expiryOf(job, sim.clock);
  if (expiryUs === undefined) return false;
  const leftMs = (expiryUs - sim.clock.nowUs) / 1000;
  if (leftMs > 0) queue.addAfter(keyOf(job), leftMs, ctx, 'background');
  return leftMs <= 0;
}
