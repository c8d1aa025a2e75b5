// Tests CronJobs and the TTL of Jobs in a whole cluster. It starts at 2026-01-01T00:00:00Z.
import { beforeEach, describe, expect, test } from 'vitest';
import { cronJobs } from '../../../api/batch/cron-job/kind.ts';
import { parseSchedule } from '../../../api/batch/cron-job/schedule.ts';
import type { CronJob, CronJobSpec, CronJobStatus } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { controllerLab, type ControllerLab, jobsPath } from '../../../testing/fixtures/controller-lab.ts';
import { dueRun, nextPass } from './cron-job-due.ts';

const path = '/apis/batch/v1/namespaces/default/cronjobs';
/** Jobs are named after the minutes since 1970. */
const FIRST_MINUTE = Date.UTC(2026, 0, 1) / 60_000;

describe('a CronJob', () => {
  let lab: ControllerLab;
  beforeEach(() => {
    lab = controllerLab();
  });

  function create(name: string, spec: Partial<CronJobSpec>, script = 'sleep 1'): void {
    const container = { name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script] };
    const template = { spec: { restartPolicy: 'Never', terminationGracePeriodSeconds: 1, containers: [container] } };
    const whole = { schedule: '* * * * *', jobTemplate: { spec: { template, backoffLimit: 0 } }, ...spec };
    lab.ask('POST', path, { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name }, spec: whole });
  }

  const statusOf = (name: string): CronJobStatus | undefined =>
    (lab.cluster.objectAt(`${cronJobs.plural}/default/${name}`) as CronJob | undefined)?.status;
  /** The minutes of its Jobs, counted from the start of the cluster. */
  const minutesOf = (name: string): readonly number[] =>
    lab
      .list<Job>(jobsPath)
      .filter((job) => job.metadata.ownerReferences?.[0]?.name === name)
      .map((job) => Number(job.metadata.name.split('-').at(-1)) - FIRST_MINUTE);
  const runUntil = (seconds: number): void => lab.cluster.runUntil(seconds * 1_000_000);

  test('starts a Job each minute, and keeps as many finished ones as its limits say', () => {
    create('good', { successfulJobsHistoryLimit: 2 });
    create('bad', {}, 'exit 1');
    expect(lab.cluster.runToIdle(20_000_000)).toBe(true);
    runUntil(62);
    expect(minutesOf('good')).toEqual([1]);
    expect(statusOf('good')).toMatchObject({ lastScheduleTime: '2026-01-01T00:01:00Z', active: [{ kind: 'Job' }] });
    runUntil(230);
    expect(minutesOf('good')).toEqual([2, 3]);
    expect(minutesOf('bad')).toEqual([3]);
    expect(statusOf('good')?.active).toBeUndefined();
    expect(lab.events('good').slice(0, 3)).toEqual(['SuccessfulCreate', 'SawCompletedJob', 'SuccessfulCreate']);
    const [job] = lab.list<Job>(jobsPath);
    expect(job?.metadata.annotations).toEqual({
      'batch.kubernetes.io/cronjob-scheduled-timestamp': '2026-01-01T00:03:00Z',
    });

    // It is the reason why a pod of its Job runs, with the user who created it.
    const [pod] = lab.list('/api/v1/namespaces/default/pods');
    const { reasons } = lab.cluster.explain({ object: `pods/default/${pod?.metadata.name}` });
    const texts = reasons.map(({ text }) => text.replace(/(good|bad)-\d+/, 'NAME'));
    expect(texts.slice(-3)).toEqual([
      expect.stringMatching(/^The Job controller created pod NAME-\w+$/),
      'The CronJob controller created Job NAME, because it was due at 00:03 UTC',
      'kubectl sent your CronJob to the API server',
    ]);

    // It takes its Jobs with it when it is deleted.
    for (const name of ['good', 'bad']) lab.ask('DELETE', `${path}/${name}`, { propagationPolicy: 'Background' });
    lab.run(10);
    expect(lab.list(jobsPath)).toHaveLength(0);
  });

  test('starts a late run as soon as the one before has ended, if its policy is Forbid', () => {
    runUntil(5 * 60 + 10);
    create('slow', { concurrencyPolicy: 'Forbid' }, 'sleep 75');
    runUntil(7 * 60 + 10);
    expect(minutesOf('slow')).toEqual([6]);
    expect(lab.events('slow')).toEqual(['SuccessfulCreate', 'JobAlreadyActive']);
    runUntil(7 * 60 + 30);
    expect(minutesOf('slow')).toEqual([6, 7]);
  });

  test('replaces the Job that still runs, if its policy is Replace', () => {
    runUntil(7 * 60 + 30);
    create('fresh', { concurrencyPolicy: 'Replace' }, 'sleep 600');
    runUntil(9 * 60 + 10);
    expect(minutesOf('fresh')).toEqual([9]);
    expect(lab.events('fresh')).toEqual(['SuccessfulCreate', 'SuccessfulDelete', 'SuccessfulCreate']);
  });

  test('starts the last run that it missed, when it is resumed or the controller manager is back', () => {
    runUntil(9 * 60 + 10);
    create('late', { suspend: true });
    create('punctual', { startingDeadlineSeconds: 10 });
    runUntil(12 * 60 + 30);
    expect(minutesOf('late')).toEqual([]);
    lab.ask('PATCH', `${path}/late`, { spec: { suspend: false } });
    lab.run(2);
    expect(minutesOf('late')).toEqual([12]);
    lab.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    runUntil(16 * 60 + 30);
    lab.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    lab.run(5);
    expect(minutesOf('late')).toEqual([12, 16]);
    expect(minutesOf('punctual')).not.toContain(16);
    runUntil(17 * 60 + 5);
    expect(minutesOf('punctual')).toContain(17);
  });

  test('with a long interval runs on time after a jump of many hours', () => {
    create('daily', { schedule: '0 9 * * *', timeZone: 'Europe/Berlin' });
    runUntil(8 * 3600 + 2);
    expect(minutesOf('daily')).toEqual([8 * 60]);
    const [job] = lab.list<Job>(jobsPath);
    expect(Object.values(job?.metadata.annotations ?? {})).toEqual(['2026-01-01T09:00:00+01:00']);
  });
});

test('a finished Job with a TTL is deleted when its time is over', () => {
  const lab = controllerLab();
  lab.createJob('brief', { ttlSecondsAfterFinished: 30 }, 'true');
  lab.run(25);
  expect(lab.conditions('brief')).toHaveLength(2);
  lab.run(25);
  expect(lab.status('brief')).toBeUndefined();
  expect(lab.pods('brief')).toHaveLength(0);
});

describe('the runs that are due', () => {
  const cronJob = (status: CronJobStatus, startingDeadlineSeconds?: number): CronJob =>
    ({
      metadata: { name: 'c', creationTimestamp: '2026-01-01T00:00:30Z' },
      spec: startingDeadlineSeconds === undefined ? {} : { startingDeadlineSeconds },
      status,
    }) as unknown as CronJob;
  const at = (time: string): number => Date.parse(`2026-01-01T${time}Z`) / 1000;
  const schedule = (text: string) => {
    const parsed = parseSchedule(text);
    if ('problem' in parsed) throw new Error(parsed.problem);
    return parsed;
  };
  const last = { lastScheduleTime: '2026-01-01T00:10:00Z' };

  test.each([
    ['none yet', {}, '00:00:59', { missed: 'none' }, '00:01:00'],
    ['the first', {}, '00:01:00', { date: at('00:01:00'), missed: 'none' }, '00:02:00'],
    ['none after the last run', last, '00:10:30', { missed: 'none' }, '00:11:00'],
    ['the latest of three', last, '00:13:30', { date: at('00:13:00'), missed: 'few' }, '00:14:00'],
    ['the latest of too many', last, '03:00:30', { date: at('03:00:00'), missed: 'many' }, '03:01:00'],
  ])('each minute: %s', (_, status, now, expected, next) => {
    expect(dueRun(cronJob(status), schedule('* * * * *'), at(now), 'deadline')).toEqual(expected);
    expect(nextPass(cronJob(status), schedule('* * * * *'), at(now))).toBeCloseTo(at(next) + 0.1, 3);
  });

  test('are estimated, so some are not found on an irregular schedule', () => {
    const irregular = schedule('0,5,50 * * * *');
    expect(dueRun(cronJob(last), irregular, at('01:52:00'), 'deadline')).toEqual({
      date: at('01:50:00'),
      missed: 'few',
    });
    expect(dueRun(cronJob(last), irregular, at('02:20:00'), 'deadline')).toEqual({ missed: 'few' });
    expect(nextPass(cronJob(last), irregular, at('02:20:00'))).toBeCloseTo(at('02:50:00') + 0.1, 3);
  });

  test('are only those within the starting deadline', () => {
    expect(dueRun(cronJob(last, 20), schedule('*/5 * * * *'), at('00:17:00'), 'deadline')).toEqual({ missed: 'none' });
    expect(dueRun(cronJob(last, 200), schedule('*/5 * * * *'), at('00:17:00'), 'deadline')).toEqual({
      date: at('00:15:00'),
      missed: 'none',
    });
  });

  test('are a problem if the schedule has no dates', () => {
    expect(dueRun(cronJob({}), schedule('0 0 31 2 *'), at('00:17:00'), 'deadline')).toHaveProperty('problem');
  });
});
