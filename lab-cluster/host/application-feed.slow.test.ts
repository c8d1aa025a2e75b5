// Tests when the lab computes and sends the diagram of the Application picture.
import { afterEach, expect, test, vi } from 'vitest';
import { patched } from '../pictures/diagram-delta.ts';
import type { Diagram } from '../pictures/diagram-types.ts';
import { DiagramObserver } from '../cluster/observe/observe-diagram.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest, serviceManifest } from '../testing/fixtures/manifests.ts';

afterEach(() => vi.restoreAllMocks());

test('the feed costs nothing without a follower, and then sends only changes, for the present or the past', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 1 });
  const made = vi.spyOn(DiagramObserver.prototype, 'at');
  const shown = (): Diagram | undefined =>
    lab.events('application').reduce<Diagram | undefined>((before, { delta }) => patched(before, delta), undefined);
  const titles = (): unknown => shown()?.problems.map(({ title }) => title);
  await lab.ask('keepLooks', { looks: [['default/web', { colour: 5, symbol: 'X' }]] });
  await lab.ask('api', { method: 'POST', path: '/api/v1/namespaces/default/services', body: serviceManifest('web') });
  await lab.platform.advance(500);
  expect(made).not.toHaveBeenCalled();

  await lab.ask('followApplication', { on: true });
  expect(titles()).toEqual([]);
  await lab.platform.advance(3000);
  expect(titles()).toEqual(['The selector matches no pod.']);
  const { timeUs } = lab.state;
  await lab.platform.advance(500);
  await lab.ask('api', {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body: deploymentManifest('web', 1),
  });
  await lab.platform.advance(10_000);
  expect(shown()).toEqual((await lab.ask('application', {})).diagram);
  expect(shown()?.cards.find(({ key }) => key === 'deployments/default/web')).toMatchObject({
    look: { colour: 5, symbol: 'X' },
    workload: { count: '1/1' },
  });
  const last = lab.events('application').findLast(({ delta }) => delta.cards !== undefined);
  expect(last?.delta.cards?.flatMap((card) => (typeof card === 'string' ? [] : [card.key]))).toEqual([
    'deployments/default/web',
  ]);

  const count = lab.events('application').length;
  await lab.platform.advance(5000);
  expect(lab.events('application'), 'at rest').toHaveLength(count);
  await lab.ask('followApplication', { on: true, cursor: { at: 'past', timeUs } });
  expect(titles()).toEqual(['The selector matches no pod.']);

  await lab.ask('followApplication', { on: true });
  await lab.ask('rewind', { timeUs: lab.state.timeUs - 1_000_000 });
  await lab.platform.advance(200);
  expect(shown()?.cards.find(({ key }) => key === 'deployments/default/web')?.look, 'after a rewind').toEqual({
    colour: 5,
    symbol: 'X',
  });

  await lab.ask('followApplication', { on: false });
  made.mockClear();
  await lab.ask('resume', null);
  await lab.ask('api', { method: 'DELETE', path: '/api/v1/namespaces/default/services/web' });
  await lab.platform.advance(1000);
  expect(made).not.toHaveBeenCalled();
});

test('a follower of failures costs nothing until a call fails, and learns when none fails any more', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 1 });
  const made = vi.spyOn(DiagramObserver.prototype, 'at');
  const failures = (): unknown =>
    Object.values(lab.events('application').at(-1)?.traffic ?? {}).map(({ failure }) => failure);
  const body = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { type: 'NodePort', ports: [{ port: 80 }] },
  };
  await lab.ask('followApplication', { on: true, onlyForFailures: true });
  await lab.ask('api', { method: 'POST', path: '/api/v1/namespaces/default/services', body });
  await lab.platform.advance(3000);
  expect(made).not.toHaveBeenCalled();
  await lab.ask('setTraffic', { action: 'start', target: 'services/default/web' });
  await lab.platform.advance(3000);
  expect(failures()).toEqual(['refused']);
  await lab.ask('setTraffic', { action: 'stop', target: 'services/default/web' });
  await lab.ask('skip', { ms: 70_000 });
  await lab.platform.advance(2000);
  expect(failures()).toEqual([]);
});
