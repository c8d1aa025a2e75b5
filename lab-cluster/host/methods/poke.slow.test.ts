// Tests the pokes that take several steps.
import { expect, test } from 'vitest';
import type { BoxAddress } from '../../clients/drawing/inside/box-types.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import type { KubeObject } from '../../index.ts';

async function withWeb() {
  const lab = new HostedLab();
  await lab.call('start', { seed: 1, workers: 2 }, 1);
  const metadata = { name: 'web', labels: { app: 'web' } };
  const template = { metadata, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const create = (path: string, spec: object) => lab.call('api', { method: 'POST', path, body: { metadata, spec } }, 10_000);
  await create('/apis/apps/v1/namespaces/default/deployments', { replicas: 2, selector: { matchLabels: metadata.labels }, template });
  await create('/api/v1/namespaces/default/services', { selector: metadata.labels, ports: [{ port: 80 }] });
  return lab;
}

test('a poke sends its requests during its fault, and repairs that; a button that the box lacks does nothing', async () => {
  const lab = await withWeb();
  const address: BoxAddress = { kind: 'controller', name: 'deployment' };
  await expect(lab.call('poke', { address, label: 'Delete all' })).rejects.toThrow('no longer applies');
  await lab.ask('poke', { address, label: 'Change it 5 times' });
  await lab.platform.advance(3000);
  const { body } = await lab.call('api', { method: 'GET', path: '/apis/apps/v1/namespaces/default/deployments/web' });
  expect(Object.values((body as KubeObject).metadata.labels ?? {})).toContainEqual(expect.stringMatching(/-5$/));
  expect((await lab.call('box', { address }))?.point.sentence).toContainEqual({ strong: '5 changes' });
  expect((await lab.call('fault', { action: 'list' })).faults).toMatchObject([{ fault: 'pause', state: 'over' }]);
});

test('Retry with preStop rewinds, rolls the hook out, and deletes a new pod', async () => {
  const lab = await withWeb();
  const name = (await lab.call('box', { address: { kind: 'pod', name: '', follows: 'deployments/default/web' } }))?.address.name ?? '';
  await lab.call('api', { method: 'DELETE', path: `/api/v1/namespaces/${name.replace('/', '/pods/')}` }, 5000);
  const { opens } = await lab.ask('poke', { address: { kind: 'pod', name }, label: 'Retry with preStop' });
  await lab.platform.advance(15_000);
  expect(opens?.name).not.toBe(name);
  expect(opens && (await lab.call('box', { address: opens }))).toMatchObject({ point: { topic: 'preStop' } });
});
