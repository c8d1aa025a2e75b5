// What the CronJob controller decided in a pass.
import { defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';
import { passWords } from '../shared/workload-decisions.ts';

const VERDICTS = {
  due: 'start the run that is due',
  'not-due': 'start no Job, because none is due',
  deleting: 'start no Job, because the CronJob is being deleted',
  suspended: 'start no Job, because the CronJob is suspended',
  'invalid-zone': 'start no Job, because its time zone is invalid',
  'invalid-schedule': 'start no Job, because its schedule is invalid',
  'no-dates': 'start no Job, because its schedule has no dates',
  'too-late': 'start no Job, because its starting deadline is over',
  forbidden: 'start no Job yet, because the one before still runs',
};
export type CronVerdict = keyof typeof VERDICTS;

/** The field that demands the deletion of a Job. */
export type CronSetting =
  | { readonly field: 'successfulJobsHistoryLimit' | 'failedJobsHistoryLimit'; readonly value: number }
  | { readonly field: 'concurrencyPolicy'; readonly value: 'Replace' };

export type CronAct =
  /** `date` is in seconds since 1970. `running` counts the earlier Jobs that are still active. */
  | { readonly type: 'create'; readonly job: NamedObject; readonly date: number; readonly running: number }
  | { readonly type: 'delete'; readonly job: NamedObject; readonly setting: CronSetting };

export interface CronFacts {
  readonly key: string;
  readonly schedule: string;
  readonly timeZone: string | undefined;
  readonly keptSuccessful: number;
  readonly keptFailed: number;
  readonly jobs: number;
  readonly active: number;
  readonly verdict: CronVerdict;
  readonly wroteStatus: boolean;
  readonly acts: readonly CronAct[];
}

export const cronJobSynced = defineDecision<CronFacts>({
  name: 'cronjob.sync',
  outcome: ({ acts, verdict }) => (acts.length > 0 ? 'acted' : verdict === 'forbidden' ? 'waits' : 'unchanged'),
  words: ({ key, jobs, active, verdict, wroteStatus, acts }) => ({
    ...passWords(acts.map(actWords), `${counted(jobs, 'Job')}, ${active} active`, VERDICTS[verdict]),
    wrote: wroteStatus ? `status of cronjobs/${key}` : undefined,
  }),
});

export function dueText(date: number): string {
  return `it was due at ${new Date(date * 1000).toISOString().slice(11, 16)} UTC`;
}

function actWords(act: CronAct): Words {
  return { did: `${act.type}d Job ${act.job.name}`, because: act.type === 'create' ? dueText(act.date) : undefined };
}
