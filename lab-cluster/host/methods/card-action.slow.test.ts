// Tests the actions that take several steps.
import { expect, test } from 'vitest';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import type { KubeObject } from '../../index.ts';
import { boxFile } from '../../pictures/inside/box-file.ts';

async function withWeb() {
  const lab = new HostedLab();
  await lab.call('start', { seed: 1, workers: 2 }, 1);
  const metadata = { name: 'web', labels: { app: 'web' } };
  const template = { metadata, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const create = (path: string, spec: object) =>
    lab.call('api', { method: 'POST', path, body: { metadata, spec } }, 10_000);
  await create('/apis/apps/v1/namespaces/default/deployments', {
    replicas: 2,
    selector: { matchLabels: metadata.labels },
    template,
  });
  await create('/api/v1/namespaces/default/services', { selector: metadata.labels, ports: [{ port: 80 }] });
  return lab;
}

test('an action sends its requests during its fault, and repairs that; a button that the box lacks does nothing', async () => {
  const lab = await withWeb();
  const address: BoxAddress = { kind: 'controller', name: 'deployment' };
  await expect(lab.call('cardAction', { address, label: 'Delete all' })).rejects.toThrow('no longer applies');
  await lab.ask('cardAction', { address, label: 'Change it 5 times' });
  await lab.platform.advance(3000);
  const { body } = await lab.call('api', { method: 'GET', path: '/apis/apps/v1/namespaces/default/deployments/web' });
  expect(Object.values((body as KubeObject).metadata.labels ?? {})).toContainEqual(expect.stringMatching(/-5$/));
  expect((await lab.call('box', { address }))?.point.sentence).toContainEqual({ strong: '5 changes' });
  expect((await lab.call('fault', { action: 'list' })).faults).toMatchObject([{ fault: 'pause', state: 'over' }]);
  const actions = await lab.call('episodes', { limit: 2 });
  expect(actions.map(({ title }) => title)).toEqual(['change it 5 times', 'create Service web']);
  expect((await lab.call('flow', { root: actions[0]?.root ?? 0 })).steps.at(-1)).not.toHaveProperty('isFailed');
});

test('a What if works only while it is asked, ends when it is cancelled, and leaves the cluster alone', async () => {
  const lab = await withWeb();
  await lab.call('pause', null);
  const { revision, timeUs } = lab.state;
  const question = {
    address: { kind: 'workload', name: 'deployments/default/web' },
    field: 'replicas',
    value: '3',
  } as const;
  expect(await lab.call('beginWhatIf', question)).toMatchObject({ stage: 'running', share: 0 });
  expect(await lab.ask('continueWhatIf', null)).toMatchObject({
    stage: 'checking',
    comparison: { outcome: 'unchecked' },
  });
  await lab.call('cancelWhatIf', null);
  expect(await lab.ask('continueWhatIf', null)).toMatchObject({ stage: 'refused' });
  expect(lab.state).toMatchObject({ revision, timeUs });
});

test('the odd address of a link gives no box or an empty one, and its text stays text', async () => {
  const lab = await withWeb();
  for (const kind of ['pod', 'node', 'controller', 'scheduler', 'container'] as const)
    for (const text of ['constructor//', 'pods/default/<b>"']) {
      for (const name of ['', 'node-1', text]) {
        const box = await lab.call('box', { address: { kind, name, follows: text } });
        expect(box ? boxFile(box) : '').not.toContain('<b>');
      }
    }
});
