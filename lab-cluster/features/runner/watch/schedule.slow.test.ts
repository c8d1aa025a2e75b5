// Tests that a run goes on until nothing is left to happen, and no longer.
import { describe, expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { flowManifest, flowService, flowWorkload } from '../../../manifests/project/needs/testing.ts';
import { readProject } from '../../../manifests/project/read-project.ts';
import { reportOf } from '../../../testing/rehearsals/weak-applications.ts';
import { triedChange } from '../../change/testing.ts';
import { triedFiles } from '../../try/testing.ts';
import { tryProject } from '../../try/try-project.ts';
import type { TryReport } from '../../try/try-types.ts';

const web = (container = ''): string => `${flowWorkload('web', { container })}\n---\n${flowService('web')}`;
const probed = (path: string, seconds: number): string =>
  web(`livenessProbe: { httpGet: { path: ${path}, port: 80 }, initialDelaySeconds: ${seconds} }`);
const script = (text: string, more = ''): string =>
  `${web()}\n---\n${flowWorkload('worker', { image: 'busybox:1.36', container: `command: [sh, -c, "${text}"]${more}` })}`;

function cronJob(text: string, { settings = '', restartPolicy = 'Never', jobSettings = '' } = {}): string {
  const pod = `{ restartPolicy: ${restartPolicy}, containers: [{ name: main, image: "busybox:1.36", command: [sh, -c, "${text}"] }] }`;
  const spec = `spec: { ${settings} schedule: "0 3 * * *", jobTemplate: { spec: { ${jobSettings} template: { spec: ${pod} } } } }`;
  return `${web()}\n---\n${flowManifest('CronJob', 'backup', spec)}`;
}

const tried = (text: string): Promise<TryReport> => triedFiles({ 'app.yaml': [text] });

async function secondsOfTry(text: string): Promise<number> {
  const project = readProject({ paths: ['/app'], findsNamespace: true }, filesInMemory({ '/app/app.yaml': text }));
  const result = await tryProject({
    project,
    cluster: {},
    ignored: [],
    showPath: (path) => path,
    progress: () => undefined,
  });
  if (result.type === 'refused') throw new Error(result.errors.join());
  return result.cluster.nowUs / 1e6;
}

describe('probes', () => {
  test('a liveness probe that begins late fails if its page is missing', async () => {
    const { outcome, causes } = await tried(probed('/healthz', 400));
    expect(outcome).toBe('failed');
    expect(causes[0]?.text).toMatch(/liveness probe.*404/);
  });

  test('a liveness probe that begins late passes if its page exists', async () => {
    expect(await tried(probed('/', 400))).toMatchObject({ outcome: 'passed', title: 'It runs' });
  });

  test('a change that adds a late, failing probe fails', async () => {
    const { outcome } = await triedChange({ 'app.yaml': web() }, { 'app.yaml': probed('/nope', 400) }, { cluster: {} });
    expect(outcome).toBe('failed');
  });

  test('a probe beyond the limit is an open question, for try and for test', async () => {
    const text = probed('/', 99_999);
    expect(await tried(text)).toMatchObject({
      outcome: 'not-judged',
      questions: [{ type: 'pending', name: 'probe-not-run' }],
    });
    expect(await reportOf(text, { only: ['start'] })).toMatchObject({
      outcome: 'not-judged',
      notJudged: [{ cause: 'probe-not-run' }],
    });
  });

  test('a failing probe whose threshold lies beyond the limit does not pass', async () => {
    const { outcome } = await tried(
      web('livenessProbe: { httpGet: { path: /nope, port: 80 }, failureThreshold: 5000 }'),
    );
    expect(outcome).not.toBe('passed');
  });

  test('a probe runs again after a script has removed what it checks', async () => {
    const probe = ', livenessProbe: { exec: { command: [cat, /tmp/ok] } }';
    expect((await tried(script('touch /tmp/ok; sleep 200; rm /tmp/ok; sleep infinity', probe))).outcome).toBe('failed');
  });
});

describe('exits', () => {
  test.each(['sleep 200; exit 1', 'for i in $(seq 40); do sleep 5; done; exit 1'])(
    'a container fails with %s',
    async (text) => {
      expect((await tried(script(text))).outcome).toBe('failed');
    },
  );

  test('a container that finishes after a long run is one open question, for try and for test', async () => {
    const text = script('sleep 700');
    const { outcome, questions } = await tried(text);
    expect(outcome).toBe('not-judged');
    expect(questions.map((each) => each.text)).toEqual([
      'Deployment worker may fail: container main exits after 12 minutes, and Kubernetes restarts it each time.',
    ]);
    expect(await reportOf(text, { only: ['start'] })).toMatchObject({
      findings: [],
      notJudged: [{ cause: 'late-exit' }],
    });
  });

  test('a sleep beyond the limit is an open question that the user can accept', async () => {
    const files = { 'app.yaml': [script('sleep 86400')] };
    expect((await triedFiles(files)).questions).toMatchObject([
      { type: 'pending', name: 'late-exit', places: [{ file: 'app.yaml' }] },
    ]);
    expect((await triedFiles(files, { ignored: ['late-exit:worker'] })).outcome).toBe('passed');
  });

  test('a Job that sleeps for a quarter of an hour completes', async () => {
    const job = flowWorkload('import', { kind: 'Job', image: 'busybox:1.36', container: 'command: [sleep, "900"]' });
    expect(await tried(job)).toMatchObject({ outcome: 'passed', workloads: [{ state: 'completed' }] });
  });
});

describe('CronJobs', () => {
  test.each(['Never', 'OnFailure'])('one that always fails is broken, with restartPolicy %s', async (restartPolicy) => {
    const text = cronJob('cp /etc/hostname /backup/copy', { restartPolicy });
    expect(await tried(text)).toMatchObject({ outcome: 'failed', causes: [{ objects: [{ kind: 'CronJob' }] }] });
    expect((await reportOf(text, { only: ['start'] })).outcome).toBe('failed');
  });

  test.each(['', 'successfulJobsHistoryLimit: 0,'])(
    'one that succeeds passes, with the settings "%s"',
    async (settings) => {
      expect(await tried(cronJob('cp /etc/hostname /tmp/copy', { settings }))).toMatchObject({
        title: 'It runs',
        notRun: [],
      });
    },
  );

  test('one that deletes its failed Job at once does not pass', async () => {
    const text = cronJob('exit 1', { settings: 'failedJobsHistoryLimit: 0,', jobSettings: 'backoffLimit: 0,' });
    expect((await tried(text)).outcome).not.toBe('passed');
  });

  test('a suspended one gets no Job', async () => {
    expect(await tried(cronJob('exit 1', { settings: 'suspend: true,' }))).toMatchObject({
      outcome: 'passed',
      notRun: [{ name: 'backup' }],
    });
  });
});

test.each([
  ['a server', web()],
  ['a sleep without an end', script('sleep infinity')],
  ['an endless loop', script('while true; do date; sleep 3600; done')],
  ['a sleep beyond the limit', script('sleep 86400')],
  [
    'a late probe that repeats a passed check',
    web(
      'readinessProbe: { tcpSocket: { port: 80 } }, livenessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 900 }',
    ),
  ],
])('no idle time is simulated for %s', async (_, text) => {
  expect(await secondsOfTry(text)).toBeLessThan(120);
});
