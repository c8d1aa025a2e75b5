// Finds the CronJobs whose Job has failed when it was run once after the change.
import { titleOf } from '../../../manifests/application/object-names.ts';
import { isFailing } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import type { Restarted } from '../watch/restart.ts';
import { isWell } from '../watch/snapshot.ts';

/** The previous version has not run, so only a new CronJob or a changed field is to blame. A script may lack real data. */
export function failedRuns({ after, changes, hide }: Observed, { jobs, timeUs }: Restarted): readonly Finding[] {
  return [...jobs].flatMap(([id, job]): readonly Finding[] => {
    const { before, after: object, fields = [] } = changes.get(id) ?? {};
    if (object === undefined || job === undefined || !isFailing(job) || !isWell(after.rulings.get(id))) return [];
    const { cause, short, because } = job.why;
    const suspects = ['command', 'args', ...(cause?.field.slice(0, 1) ?? [])];
    const blamed = fields.filter((field) => suspects.some((step) => field.includes(step)));
    if (before !== undefined && blamed.length === 0) return [];
    const fails = cause?.origin === 'manifest';
    const text = `${titleOf(object)} ${fails ? 'fails' : 'may fail'} at its next run: ${hide(short?.because ?? because)}.`;
    const reason = job.ruling.mistake?.name ?? 'broken';
    return [{ kind: fails ? 'fails-at-restart' : 'may-fail', reason, object, fields: blamed, text, fails, timeUs }];
  });
}
