// Checks that a Job counts each of its pods at most once, and all of them in the end, whichever processes are killed.
import { isJobFinished } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { type CheckerFactory, objectsOf } from './checker.ts';

export const jobCounts: CheckerFactory = () => {
  /** The pods that have succeeded, by the uid of their Job. Some are deleted already. */
  const succeeded = new Map<string, Set<string>>();

  function notePod(pod: Pod): void {
    const owner = controllerOf(pod);
    if (owner?.kind !== 'Job' || pod.status.phase !== 'Succeeded') return;
    const known = succeeded.get(owner.uid) ?? new Set();
    succeeded.set(owner.uid, known.add(pod.metadata.uid));
  }

  function check({ metadata, status }: Job): readonly string[] {
    const counted = (status.succeeded ?? 0) + (status.uncountedTerminatedPods?.succeeded ?? []).length;
    const real = succeeded.get(metadata.uid)?.size ?? 0;
    return counted <= real ? [] : [`job ${metadata.name}: counts ${counted} pods, but ${real} have succeeded`];
  }

  return {
    name: 'a Job counts each pod once',
    onChange({ plural, next }: { readonly plural: string; readonly next: KubeObject | undefined }) {
      if (plural === 'pods' && next !== undefined) notePod(next as Pod);
      return plural === 'jobs' && next !== undefined ? check(next as Job) : [];
    },
    // More pods than needed may succeed: after an outage the watch of pods can return before that of Jobs, and the
    // controller then plans with an old count. Upstream does the same, and reports it as TooManySucceededPods.
    onSettled: (world) =>
      objectsOf<Job>(world, 'jobs')
        .filter((job) => !isJobFinished(job) || (job.status.succeeded ?? 0) < (job.spec.completions ?? 1))
        .map(({ metadata, status }) => `job ${metadata.name}: has ${JSON.stringify(status)}`),
  };
};
