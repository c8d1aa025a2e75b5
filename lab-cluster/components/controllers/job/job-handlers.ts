// Decides which changes of Jobs and pods need a pass of the Job controller, and when.
// Models the event handlers of pkg/controller/job/job_controller.go.
import { isJobFinished } from '../../../api/batch/job/finished.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import { BATCH_MS, type JobMemory } from './job-pass.ts';
import { isTracked } from './job-pods.ts';
import { ownedBy } from '../shared/owner-index.ts';

/** The queue also has pods whose Job is gone: `pods/namespace/name`. They only lose their finalizer. */
function podKey(pod: Pod): string {
  return `pods/${keyOf(pod)}`;
}

/** The key of such a pod in the informer, or undefined for the key of a Job. */
export function podOfKey(key: string): string | undefined {
  return key.split('/').length === 3 ? key.slice('pods/'.length) : undefined;
}

export function jobHandlers({ queue, memory, informer }: Tools<JobMemory>): InformerHandlers<Job> {
  const releasePods = (job: Job, ctx: Context): void => {
    for (const pod of ownedBy(informer(pods), job.metadata.uid)) if (isTracked(pod)) queue.add(podKey(pod), ctx);
  };
  const forget = (job: Job, ctx: Context): void => {
    const key = keyOf(job);
    for (const map of [memory.backoffs, memory.released, memory.failures]) map.delete(key);
    memory.expectations.forget(key);
    releasePods(job, ctx);
  };
  return {
    add: (job, ctx) => queue.add(keyOf(job), ctx),
    update(job, previous, ctx) {
      if (isJobFinished(job)) return forget(job, ctx);
      if (job.metadata.generation === previous.metadata.generation) queue.addAfter(keyOf(job), BATCH_MS, ctx);
      else queue.add(keyOf(job), ctx);
    },
    delete: forget,
  };
}

export function podHandlers({ queue, memory, informer }: Tools<JobMemory>): InformerHandlers<Pod> {
  const { expectations, released } = memory;
  const jobOf = (pod: Pod): Job | undefined => controllerIn(informer(jobs), jobs, pod);
  const passSoon = (job: Job, ctx: Context): void => queue.addAfter(keyOf(job), BATCH_MS, ctx);

  function offerToJobs(pod: Pod, ctx: Context): void {
    for (const job of informer(jobs).list()) {
      const { selector } = job.spec;
      const isSameNamespace = job.metadata.namespace === pod.metadata.namespace;
      if (isSameNamespace && selector !== undefined && matchesSelector(selector, pod.metadata.labels))
        passSoon(job, ctx);
    }
  }

  function deleted(pod: Pod, ctx: Context, isGone: boolean): void {
    const job = jobOf(pod);
    if (job === undefined || isJobFinished(job)) {
      if (!isGone && isTracked(pod)) queue.add(podKey(pod), ctx);
      return;
    }
    const key = keyOf(job);
    expectations.deletionObserved(key, keyOf(pod));
    if (isGone || !isTracked(pod)) released.get(key)?.delete(pod.metadata.uid);
    passSoon(job, ctx);
  }

  return {
    add(pod, ctx) {
      if (pod.metadata.deletionTimestamp !== undefined) return deleted(pod, ctx, false);
      if (controllerOf(pod) === undefined) {
        if (isTracked(pod)) queue.add(podKey(pod), ctx);
        return offerToJobs(pod, ctx);
      }
      const job = jobOf(pod);
      if (job === undefined) return;
      expectations.creationObserved(keyOf(job));
      passSoon(job, ctx);
    },
    update(pod, previous, ctx) {
      if (pod.metadata.deletionTimestamp !== undefined) return deleted(pod, ctx, false);
      const job = jobOf(pod);
      const before = controllerOf(previous)?.uid === controllerOf(pod)?.uid ? undefined : jobOf(previous);
      for (const one of [before, job]) {
        if (one === undefined) continue;
        if (!isTracked(pod)) released.get(keyOf(one))?.delete(pod.metadata.uid);
        passSoon(one, ctx);
      }
      if (controllerOf(pod) !== undefined) return;
      if (isTracked(pod)) queue.add(podKey(pod), ctx);
      if (before !== undefined || pod.metadata.labels !== previous.metadata.labels) offerToJobs(pod, ctx);
    },
    delete: (pod, ctx) => deleted(pod, ctx, true),
  };
}
