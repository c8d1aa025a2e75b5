// Tests when the lab sends a picture.
import { expect, test } from 'vitest';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest } from '../testing/fixtures/manifests.ts';

test('sends a large picture less often than a small one, and always its last state', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 2 });
  await lab.ask('follow', { on: true });
  const create = (name: string, replicas: number) =>
    lab.ask('api', {
      method: 'POST',
      path: '/apis/apps/v1/namespaces/default/deployments',
      body: deploymentManifest(name, replicas),
    });
  const picturesOfChanges = async (name: string): Promise<number> => {
    const before = lab.events('picture').length;
    for (let index = 1; index <= 10; index++) {
      await create(`${name}-${index}`, 0);
      await lab.platform.advance(100);
    }
    await lab.platform.advance(400);
    const pictures = lab.events('picture').slice(before);
    expect(JSON.stringify(pictures)).toContain(`${name}-10`);
    return pictures.length;
  };
  const small = await picturesOfChanges('small');
  await create('many', 160);
  await lab.ask('skip', { ms: 30_000 });
  expect(await picturesOfChanges('large')).toBeLessThan(small * 0.75);
});

test('a paused cluster’s picture gets a deadline that is noted after the last write', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 3 });
  const body = deploymentManifest('web', 3);
  await lab.ask('api', { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body });
  await lab.ask('pause', null);
  await lab.ask('skip', { ms: 30_000 });
  await lab.ask('fault', { action: 'apply', fault: 'switch-off', target: 'node-1' });
  await lab.ask('follow', { on: true });
  const { due = [] } = await lab.ask('picture', { cursor: { at: 'live' } });
  await lab.ask('skip', { ms: Math.floor(((due[0]?.atUs ?? 0) - lab.state.timeUs) / 1000) });
  // The node gets its taint a tenth of a second later.
  await lab.ask('skip', { ms: 100 });
  for (let step = 0; step < 200; step++) {
    await lab.ask('skip', { ms: 0.2 });
    await lab.platform.advance(300);
  }
  const sent = lab.deltas.findLast((delta) => delta.due !== undefined)?.due ?? [];
  expect(sent.map(({ kind }) => kind)).toEqual(['eviction']);
});
