// The rows of Jobs and CronJobs.
import { counted } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row } from '../field-types.ts';
import type { Field } from '../field.ts';
import { duration, times } from '../words/amounts.ts';
import { scheduleWords } from '../words/schedule.ts';
import { below, byValue, row, rowsOf } from './define.ts';

const JOB: readonly Actor[] = ['job-controller'];
const CRON_JOB: readonly Actor[] = ['cronjob-controller'];

function job(f: Field): string {
  return f.kind === 'Job' ? f.owner : `A Job of ${f.owner}`;
}

const jobSpecRows = below('spec', [
  row('template', JOB, 'pods', (f) => [
    'Each pod is made from what follows.',
    `${job(f)} makes each of its pods from this template.`,
  ]),
  row('completions', JOB, 'pods', (f) => {
    if (f.at('successPolicy') !== undefined)
      return [
        `Run ${counted(f.number, 'numbered pod')}. The successPolicy can end the Job before all have succeeded.`,
        `${job(f)} runs ${counted(f.number, 'numbered pod')}, but is done as soon as it meets its successPolicy.`,
      ];
    return f.number === 0
      ? ['The Job is done at once, without running a pod.', `${job(f)} needs no pod to succeed, so it runs none.`]
      : [
          `The Job is done when ${counted(f.number, 'pod')} ${f.number === 1 ? 'has' : 'have'} succeeded.`,
          `${job(f)} starts pods until ${f.number} ${f.number === 1 ? 'has' : 'have'} succeeded, unless it gives up first.`,
        ];
  }),
  row('parallelism', JOB, 'pods', (f) =>
    f.number === 0
      ? ['Run no pods until you raise this number.', `${job(f)} is on hold, because it may run no pods.`]
      : [
          `Run at most ${counted(f.number, 'pod')} at a time.`,
          `${job(f)} runs at most ${counted(f.number, 'pod')} at a time.`,
        ],
  ),
  row('backoffLimit', JOB, 'card', (f) => {
    const policy = f.at('podFailurePolicy') === undefined ? '' : ' The podFailurePolicy can make exceptions.';
    return f.number === 0
      ? [`Give up at the first failure.${policy}`, `${job(f)} doesn’t retry. One failure marks it as failed.${policy}`]
      : [
          `Retry at most ${times(f.number)} for the whole Job, and then give up.${policy}`,
          `${job(f)} allows up to ${f.number} ${f.number === 1 ? 'retry' : 'retries'} before it’s marked as failed.${policy}`,
        ];
  }),
  row('activeDeadlineSeconds', JOB, 'card', (f) => [
    `Stop the Job and mark it as failed if it runs for more than ${duration(f.number)}.`,
    `${job(f)} has ${duration(f.number)} in all, including retries. Then its pods are stopped, and it fails.`,
  ]),
  row('ttlSecondsAfterFinished', ['ttl-after-finished-controller'], 'card', (f) => {
    const when = f.number === 0 ? 'as soon as' : `${duration(f.number)} after`;
    return [
      `Delete the Job and its pods ${when} it finishes.`,
      `${job(f)} is deleted ${when} it succeeds or fails, together with its pods and their logs.`,
    ];
  }),
  row(
    'completionMode',
    JOB,
    'pods',
    byValue((f) => ({
      Indexed: [
        'Give each pod a number, so that it knows its part of the work.',
        `${job(f)} numbers its pods from 0, and needs one success for each number.`,
      ],
      NonIndexed: [
        'All pods are alike, and any success counts.',
        `${job(f)} counts its successful pods, without numbering them.`,
      ],
    })),
  ),
  row(
    'suspend',
    JOB,
    'card',
    byValue((f) => ({
      true: ['Put the Job on hold for now.', `${job(f)} is suspended. It starts no pods, and stops any that run.`],
      false: ['The Job isn’t on hold.', `${job(f)} isn’t suspended, so it may start its pods.`],
    })),
  ),
]);

const cronJobRows = below('spec', [
  row('schedule', CRON_JOB, 'facts', (f) => {
    const when = scheduleWords(String(f.value));
    const zone = f.textAt('timeZone') || 'of the controller manager, which is usually UTC';
    const isSuspended = f.at('suspend') === true;
    return when === undefined
      ? undefined
      : [
          `${isSuspended ? 'Once it’s resumed, start' : 'Start'} a Job ${when}.`,
          `${f.owner} ${isSuspended ? 'is suspended, or it would start' : 'starts'} a Job ${when}. It uses the time zone ${zone}.`,
        ];
  }),
  row('timeZone', CRON_JOB, 'facts', (f) => [
    `Read the schedule in the time zone ${f.text}.`,
    `${f.owner} reads the times in its schedule as local times in ${f.text}.`,
  ]),
  row(
    'concurrencyPolicy',
    CRON_JOB,
    'card',
    byValue((f) => ({
      Allow: ['Start the next Job even if the last one is still running.', `The Jobs of ${f.owner} may overlap.`],
      Forbid: [
        'Don’t start a Job while the last one is still running.',
        `${f.owner} starts no Job while its last one still runs.`,
      ],
      Replace: [
        'If the last Job is still running, delete it and start the new one.',
        `When the next Job of ${f.owner} is due, it replaces one that is still running.`,
      ],
    })),
  ),
  row('startingDeadlineSeconds', CRON_JOB, 'card', (f) => {
    const risk = f.number < 10 ? ' With less than 10 seconds, runs can be missed.' : '';
    return [
      `Skip a run that can’t start within ${duration(f.number)} of its scheduled time.${risk}`,
      `If ${f.owner} is more than ${duration(f.number)} late for a run, it skips that run.${risk}`,
    ];
  }),
  row('{successfulJobsHistoryLimit,failedJobsHistoryLimit}', CRON_JOB, 'card', (f) => {
    const noun = f.key.startsWith('failed') ? 'failed Job' : 'successful Job';
    const kept = f.number === 0 ? `no ${noun}s` : `the last ${counted(f.number, noun).replace(/^1 /, '')}`;
    return [`Keep ${kept}.`, `${f.owner} keeps ${kept}. When it deletes a Job, the pods and their logs go too.`];
  }),
  row(
    'suspend',
    CRON_JOB,
    'card',
    byValue((f) => ({
      true: ['Start no new Jobs for now.', `${f.owner} starts no new Jobs. Those that have started carry on.`],
      false: ['The schedule is switched on.', `${f.owner} isn’t suspended, so it follows its schedule.`],
    })),
  ),
  row('jobTemplate', CRON_JOB, 'pods', (f) => [
    'Each Job is made from what follows.',
    `Each time ${f.owner} is due, it creates a Job from this template.`,
  ]),
]);

export const jobRows: readonly Row[] = [...rowsOf(['Job'], jobSpecRows), ...rowsOf(['CronJob'], cronJobRows)];
