// Stories of the CronJob controller. The test finishes the Jobs.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { podSpec, WEB } from '../../../testing/stories/workloads.ts';
import { cronJobController } from './cron-job.ts';

const story = controllerStories(import.meta.dirname, cronJobController);
const CRON = 'cronjobs/web';
const jobTemplate = { metadata: { labels: WEB }, spec: { template: { spec: podSpec({ restartPolicy: 'Never' }) } } };
const cronJob = (spec: object = {}) => ({ spec: { schedule: '* * * * *', jobTemplate, ...spec } });

function finish(s: ControlPlaneStory, how: 'Complete' | 'Failed', job = s.names('jobs').at(-1) ?? ''): void {
  const types = how === 'Complete' ? ['SuccessCriteriaMet', how] : ['FailureTarget', how];
  const times = { startTime: s.timestamp, ...(how === 'Complete' && { completionTime: s.timestamp }) };
  s.step(`${job} is ${how}`, () =>
    s.setStatus(job, { ...times, conditions: types.map((type) => ({ type, status: 'True' })) }),
  );
}

story('history', 'a CronJob starts a Job each minute and keeps as many finished ones as its limits say', (s) => {
  s.create(CRON, cronJob({ successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 0, timeZone: 'Asia/Tokyo' }));
  s.reject(/POST .*jobs/, 'Forbidden');
  s.reject(/DELETE/);
  for (const how of ['Complete', 'Complete', 'Failed'] as const) {
    s.wait(60);
    finish(s, how);
  }
  s.delete(CRON);
  s.wait(120);
});

story('forbid', 'with the policy Forbid, a run waits for the one before, but not beyond its starting deadline', (s) => {
  s.create(CRON, cronJob({ concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 10 }));
  s.wait(140);
  s.reject(/GET .*\/jobs\//);
  s.delete(s.names('jobs')[0] ?? '', { propagationPolicy: 'Background' });
  s.wait(40);
});

story('replace', 'with the policy Replace, a run deletes the one before, and a lost status is written again', (s) => {
  s.create(CRON, cronJob({ concurrencyPolicy: 'Replace' }));
  s.reject(/PUT .*status/);
  s.wait(60);
  s.reject(/GET .*\/jobs\//);
  s.reject(/DELETE/);
  s.wait(60);
});

story(
  'suspend',
  'a resumed CronJob starts only its last missed run, and a new schedule starts none from the past',
  (s) => {
    s.create(CRON, cronJob({ suspend: true }));
    s.wait(101 * 60);
    s.patch(CRON, { spec: { suspend: false } });
    s.patch(CRON, { spec: { schedule: '50 * * * *' } });
    s.wait(600);
    s.patch(CRON, { metadata: { finalizers: ['example.com/keep'] } });
    s.delete(CRON);
    s.wait(3600);
  },
);

story('no-dates', 'a CronJob reports a schedule without dates, and a Job that it did not create', (s) => {
  s.create(CRON, cronJob({ schedule: '0 0 31 2 *' }));
  s.reject(/GET .*cronjobs\/web/);
  s.create('jobs/manual', { metadata: s.ownedBy(CRON), spec: jobTemplate.spec });
  finish(s, 'Complete');
});
