// Tests `kubectl logs` with containers that print, end and start again.
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findAnyKubectl, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

const binary = findAnyKubectl();
const isMissing = binary === undefined;

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  const shell = (name: string, script: string): object => ({ name, image: 'busybox', command: ['sh', '-c', script] });
  const create = (resource: string, name: string, spec: object): Promise<unknown> =>
    lab.request('POST', `${resource}`, { body: { metadata: { name }, spec } });
  const ticks = (word: string): object =>
    shell(word, `i=0; while true; do i=$((i+1)); echo "${word} $i"; sleep 1; done`);
  const template = { metadata: { labels: { app: 'ticks' } }, spec: { containers: [ticks('left'), ticks('right')] } };
  await create('/apis/apps/v1/namespaces/default/deployments', 'ticks', {
    replicas: 3,
    selector: { matchLabels: { app: 'ticks' } },
    template,
  });
  const script =
    'if [ -e /data/first ]; then echo second; sleep 100000; fi; touch /data/first; echo first; sleep 20; echo end; exit 1';
  await create('/api/v1/namespaces/default/pods', 'restarts', {
    containers: [{ ...shell('c', script), volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', emptyDir: {} }],
  });
  await lab.call('skip', { ms: 10_000 });
});
afterAll(() => lab.stop());

const logs = (args: string, enough?: (out: string) => boolean): Promise<Ran> =>
  runKubectl(binary ?? '', ['logs', ...args.split(' ')], {
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, 'cache'),
    ...(enough && { enough }),
  });

test('follows a container until it ends, and then shows the next one', needs({ kubectl: !isMissing }), async () => {
  expect((await logs('restarts --previous')).err).toBe(
    'Error from server (BadRequest): previous terminated container "c" in pod "restarts" not found\n',
  );
  const followed = logs('-f restarts', (out) => {
    if (out === 'first\n') void lab.call('skip', { ms: 15_000 });
    return false;
  });
  expect(await followed).toEqual({ code: 0, out: 'first\nend\n', err: '' });
  await lab.call('skip', { ms: 10_000 });
  expect((await logs('restarts')).out).toBe('second\n');
  expect((await logs('restarts --previous')).out).toBe('first\nend\n');
});

test('selects lines by number and age, with their time', needs({ kubectl: !isMissing }), async () => {
  const { out } = await logs('deploy/ticks -c left --tail=2 --timestamps');
  expect(out).toMatch(/^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z left \d+\n){2}$/);
  const recent = (await logs('deploy/ticks -c left --since=5s')).out.trim().split('\n').length;
  expect([4, 5, 6]).toContain(recent);
});

test(
  'joins the logs of all pods and containers with a label, and names their source',
  needs({ kubectl: !isMissing }),
  async () => {
    const sources = (out: string): number => new Set(out.match(/^\[pod\/ticks-\w+-\w+\/(?:left|right)\]/gm)).size;
    const all = await logs('-l app=ticks --all-containers --prefix --tail=1');
    expect([all.code, sources(all.out), all.out.trim().split('\n').length]).toEqual([0, 6, 6]);
    expect(await logs('-f -l app=ticks --all-containers --prefix')).toMatchObject({
      code: 1,
      err: 'error: you are attempting to follow 6 log streams, but maximum allowed concurrency is 5, use --max-log-requests to increase the limit\n',
    });
    const followed = await logs(
      '-f -l app=ticks --all-containers --prefix --tail=1 --max-log-requests=6',
      (out) => sources(out) === 6,
    );
    expect(sources(followed.out)).toBe(6);
  },
);
