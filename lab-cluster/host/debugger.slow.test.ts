// Tests breakpoints and the moves of the debug toolbar, through the messages that the extension sends.
import { beforeAll, expect, test } from 'vitest';
import type { ObjectList } from '../index.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
const web = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { selector: { matchLabels: labels }, template },
};

async function deployed(texts: readonly string[], options = {}): Promise<HostedLab> {
  const lab = new HostedLab();
  await lab.call('start', { workers: 1, ...options }, 100);
  await lab.call('skip', { ms: 40_000 }, 100);
  expect(await lab.call('setBreakpoints', { texts })).toEqual(texts.map(() => ''));
  void lab.send('api', { method: 'POST', path: DEPLOYMENTS, body: web });
  await lab.platform.advance(20_000);
  return lab;
}

const stack = (lab: HostedLab, finish = false) => lab.call('callStack', { finish }, 100);
const top = async (lab: HostedLab): Promise<string> => (await stack(lab)).frames[0]?.title ?? '';

async function resume(lab: HostedLab): Promise<string> {
  await lab.call('resume', null, 20_000);
  return lab.state.paused ? top(lab) : 'running';
}

let plain: HostedLab;
beforeAll(async () => {
  plain = await deployed([]);
});

test('pauses exactly at the writes that hit breakpoints, and leaves the history as it is', async () => {
  const lab = await deployed([
    'write kube-controller-manager',
    'change pods/default/web-* spec.nodeName',
    'event pulling pod/web-*',
    'change po/web-* status.conditions[type=Ready].status = True',
  ]);
  expect(await top(lab)).toMatch(new RegExp(`^Deployment controller .* \\(revision ${lab.state.revision}\\)$`));
  const texts = [
    'write kube-scheduler',
    'event pulling pod/web-*',
    'change po/web-* status.conditions[type=Ready].status = True',
  ];
  await lab.call('setBreakpoints', { texts });
  expect(await resume(lab)).toMatch(/^Scheduler changed Pod web-/);
  const { hits, frames } = await stack(lab, true);
  expect(hits).toEqual(['write kube-scheduler']);
  expect(frames[0]?.changes).toContainEqual({ path: 'spec.nodeName', before: undefined, after: 'node-1' });
  expect(frames.map(({ title }) => title).join('\n')).toMatch(
    /ReplicaSet controller created Pod[^]*Deployment controller[^]*You created Deployment web/,
  );
  expect(frames[0]?.decided).toContain('node-1');
  await lab.call('setBreakpoints', { texts: texts.slice(1) });
  expect(await resume(lab)).toMatch(/^kubelet on node-1 created Event web-/);
  expect(await resume(lab)).toMatch(/^kubelet on node-1 changed Pod web-/);
  expect(await resume(lab)).toBe('running');
  const spans = (of: HostedLab) =>
    of.call('spans', { fromUs: 0, toUs: plain.state.timeUs, limit: 100_000, background: false });
  expect(JSON.stringify(await spans(lab))).toBe(JSON.stringify(await spans(plain)));
});

test('steps forwards and backwards through the same writes, and runs back to the last hit', async () => {
  const lab = await deployed(['change deployment/web spec.replicas']);
  const titles = [await top(lab)];
  expect(titles[0]).toMatch(/^You created Deployment web/);
  for (let count = 0; count < 3; count++) {
    await lab.call('debugMove', { how: 'write' }, 100);
    titles.push(await top(lab));
  }
  expect(new Set(titles).size).toBe(4);
  await lab.call('debugMove', { how: 'writeBack' }, 100);
  expect(await top(lab)).toBe(titles[2]);
  const { timeUs } = lab.state;
  expect((await lab.call('debugMove', { how: 'event' }, 100)).timeUs).toBeGreaterThan(timeUs);
  expect(await lab.call('debugMove', { how: 'idle' }, 100)).toMatchObject({ idle: true, paused: true });
  await lab.call('debugMove', { how: 'breakpointBack' }, 100);
  expect(await top(lab)).toBe(titles[0]);
  expect((await lab.call('debugMove', { how: 'breakpointBack' }, 100)).notice).toBe(
    'No earlier write hits a breakpoint.',
  );
});

test('finds the writer and its causes with three API servers and three members of etcd', async () => {
  const lab = await deployed(['write kube-scheduler', 'change pod/web-* status.phase = Running'], {
    preset: 'stacked',
  });
  const { frames } = await stack(lab);
  expect([frames[0]?.title, frames.at(-1)?.component]).toEqual([
    expect.stringMatching(/^Scheduler.* changed Pod web-/),
    'You',
  ]);
  await lab.call('setBreakpoints', { texts: ['write kube-controller-manager'] });
  await lab.call('debugMove', { how: 'breakpointBack' }, 100);
  expect(await top(lab)).toMatch(/^\w+ controller/);
});

test.each([
  ['', 'a breakpoint has the form'],
  ['change pots/web', 'the cluster has no kind pots'],
  ['change node/a/b', 'must have the form node/NAME'],
  ['change deploy/web spec.replica', 'a Deployment has no field spec.replica'],
  ['change deploy/web spec[', 'spec[ is not a field'],
  ['write kube-sheduler', 'no component is named kube-sheduler'],
  ['change pod metadata.labels["a.b/c"] = x', ''],
  ['change pod spec.containers[*].resources.limits.cpu', ''],
  ['change pod spec.containers[0].livenessProbe.httpGet.port = 80', ''],
])('answers the breakpoint "%s" with "%s"', async (text, problem) => {
  expect(await plain.call('checkBreakpoint', { text })).toEqual(problem === '' ? '' : expect.stringContaining(problem));
});

test('runs back to the write of a value, and keeps later actions in a bookmark', async () => {
  const { items } = (await plain.call('api', { method: 'GET', path: '/api/v1/namespaces/default/pods' }))
    .body as ObjectList;
  const object = `pods/default/${items[0]?.metadata.name}`;
  await plain.call('kill', { process: 'kube-scheduler' });
  await expect(plain.call('runBack', { object, field: 'spec.hostname' })).rejects.toThrow(
    'has never had a value in spec.hostname',
  );
  const state = await plain.call('runBack', { object, field: 'spec.nodeName' }, 100);
  expect(await top(plain)).toMatch(/^Scheduler changed Pod web-/);
  const pod = await plain.call('api', {
    method: 'GET',
    path: `/api/v1/namespaces/default/pods/${items[0]?.metadata.name}`,
  });
  expect(pod.body).toMatchObject({ spec: { nodeName: 'node-1' }, status: { phase: 'Pending' } });
  expect([state.paused, state.past?.bookmarks.length]).toEqual([true, 1]);
});
