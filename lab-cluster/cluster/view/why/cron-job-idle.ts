// Why does a CronJob not run? It is suspended, its last Job still runs, or that Job failed.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { creationFailure } from './creation-failure.ts';
import { ownedBy } from './owned-pods.ts';
import { defineQuestion } from './question.ts';
import { inNamespace } from './words.ts';

export const cronJobIdle = defineQuestion<CronJob>({
  kinds: ['CronJob'],
  cause: 'paused',
  answer(cronJob, source, ask) {
    const { metadata, spec, status } = cronJob;
    const state = 'starts no Job';
    if (spec.suspend === true) {
      const next = `kubectl patch cronjob ${metadata.name}${inNamespace(metadata)} -p '{"spec":{"suspend":false}}'`;
      return { state, because: 'it is suspended', next };
    }
    const jobs = ownedBy<Job>(source, 'jobs', cronJob);
    const [active] = status.active ?? [];
    if (active !== undefined && spec.concurrencyPolicy === 'Forbid') {
      const blocking = jobs.find(({ metadata: { uid } }) => uid === active.uid);
      const found = blocking && ask(blocking);
      const why = found === undefined ? '' : `, which ${found.state}: ${found.because}`;
      const because = `concurrencyPolicy is Forbid, and it is waiting for its Job ${active.name}${why}`;
      const next = found?.next ?? 'Wait for the Job, or set concurrencyPolicy to Allow or Replace';
      return { ...found, state, because, next, ...((found === undefined || found.cause === 'starting') && { isHarmless: true }) };
    }
    const [newest, earlier] = jobs.toSorted((left, right) => (left.metadata.creationTimestamp < right.metadata.creationTimestamp ? 1 : -1));
    // A Job whose pod is just starting has no result yet.
    const last = newest !== undefined && ask(newest)?.cause === 'starting' ? earlier : newest;
    const found = last && ask(last);
    // An init container may only be slow. If it hangs, that of the earlier Job does too.
    if (found?.cause === 'init-container-waits' && found.mistake === undefined && (earlier === undefined || ask(earlier) === undefined))
      return {
        ...found,
        state: 'has no result yet',
        because: `Job ${newest?.metadata.name} ${found.state}: ${found.because}`,
        isHarmless: true,
      };
    if (found !== undefined)
      return { ...found, state: 'did not succeed last time', because: `Job ${last?.metadata.name} ${found.state}: ${found.because}` };
    const refused = newest === undefined ? creationFailure(cronJob, source) : undefined;
    return refused && { state, ...refused };
  },
});
