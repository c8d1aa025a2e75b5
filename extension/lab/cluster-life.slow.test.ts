// Tests the life of a window's cluster: its settings, and how it continues after a stop, a reload, a crash or a damaged
// file.
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { encodeLine } from '../../lab-cluster/host/node/disk/state-format.ts';
import { configMapText, podText } from '../test/manifests.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import { Thread } from '../test/stand-in/threads.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);

async function hasPaint(user: User): Promise<boolean> {
  return valueAt(await user.get('/api/v1/namespaces/default/configmaps/paint'), ['kind']) === 'ConfigMap';
}

async function nodes(user: User): Promise<readonly string[]> {
  const items = valueAt(await user.get('/api/v1/nodes'), ['items']) as readonly unknown[];
  return items.map(
    (node) =>
      `${valueAt(node, ['metadata', 'name'])} ${valueAt(node, ['status', 'nodeInfo', 'containerRuntimeVersion'])}`,
  );
}

test('the cluster view prepares a worker, which the start uses unless it has crashed', () =>
  withUser({ hasCluster: false }, async (user) => {
    const workers = (): readonly Thread[] => user.threads.filter(({ name }) => name === 'The cluster');
    user.app.lab.expectStart();
    await user.waits(1);
    workers()[0]?.crash('out of memory');
    await user.runs('openClusterView');
    await user.waits(1);
    expect(workers().map(({ methods }) => methods)).toEqual([[], []]);
    await user.runs('start');
    expect(workers().map(({ methods }) => methods.includes('start'))).toEqual([false, true]);
    await user.runs('stop');
    user.app.lab.expectStart();
    await user.waits(601);
    expect(workers().map(({ hasEnded }) => hasEnded)).toEqual([true, true, true]);
  }));

scenario('continue', 'the cluster continues after a stop and a reload, until it is reset', {}, async (user) => {
  await user.has(configMapText('paint'), 0.1);
  await user.runs('start');
  await user.runs('stop');
  await user.reload();
  expect(user.app.lab.state).toBeNull();
  await user.runs('start');
  user.window.changeSetting('kubelab.speed', 2);
  await user.reload();
  expect(await hasPaint(user)).toBe(true);
  for (const [name, value] of Object.entries({
    workers: 2,
    maxWorkers: 3,
    runtime: 'cri-o',
    standby: true,
    etcdMembers: 1,
    seed: 'text',
    preset: 'unknown',
  }))
    user.window.changeSetting(`kubelab.${name}`, value);
  await user.reload();
  await user.clicks('Reset Cluster');
  expect([await hasPaint(user), user.app.lab.state?.speed]).toEqual([false, 2]);
  user.sees('nodes', ...(await nodes(user)));
});

scenario(
  'crash',
  'a crashed cluster starts again, and asks first if it crashes twice within 30 s',
  {},
  async (user) => {
    await user.has(configMapText('paint'), 0.1);
    const crashes = (): Promise<unknown> =>
      user.does('sees the cluster crash', () => user.thread('The cluster').crash('Out of memory.\n    at somewhere'));
    await crashes();
    await crashes();
    expect(user.app.lab.state).toBeNull();
    await user.clicks('Restart');
    expect(await hasPaint(user)).toBe(true);
    await user.call('pause', null);
    await user.waits(30);
    await crashes();
    await crashes();
    await user.clicks('Reset Cluster');
    expect(await hasPaint(user)).toBe(false);
  },
);

scenario('damaged', 'the user learns why a saved cluster does not continue', {}, async (user) => {
  const file = user.installation.path('workspace-storage/cluster/state.jsonl');
  await user.has(configMapText('paint'), 0.1);
  await user.reload(() => appendFileSync(file, 'damage\nmore damage\n'));
  await user.clicks('Open File');
  expect(await hasPaint(user)).toBe(true);
  await user.reload(() => writeFileSync(file, 'damage\n'));
  await user.reload(() => rmSync(user.installation.path('workspace-storage'), { recursive: true }));
  await user.reload(() => writeFileSync(file, encodeLine('{"kubelab":999}')));
  expect([await hasPaint(user), user.app.keeper.isKept]).toEqual([false, false]);
});

scenario(
  'presets',
  'a preset is saved as a setting, and replaces a saved cluster only after a question',
  { hasCluster: false, hasFolder: false },
  async (user) => {
    await user.runs('startPreset');
    await user.answers('managed').runs('startPreset');
    await user.quietly(() => user.runs('stop'));
    await user.answers('kubeadm').runs('startPreset');
    await user.answers('kubeadm', 'Replace Cluster').runs('startPreset');
    user.sees('nodes', ...(await nodes(user)));
    await user.quietly(() => user.answers('cka', 'Replace Cluster').runs('startPreset'));
    user.sees('nodes of cka', ...(await nodes(user)));
  },
);

const files = {
  '.kubelab/images/a.yaml': 'image: shop/api\nstartTime: 1h\n',
  '.kubelab/images/b.yml': 'image: shop/b\nstartTime: 3\n',
  '.kubelab/images/c.yaml': 'startTime: 2s\n',
};

scenario(
  'images',
  'a cluster has the images of a trusted folder, and their mistakes are reported',
  { files, hasCluster: false, isTrusted: false },
  async (user) => {
    const isReady = async (): Promise<unknown> => {
      await user.has(
        podText(
          'api',
          '{ containers: [{ name: c, image: shop/api, readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }, ports: [{ containerPort: 80 }] }] }',
        ),
      );
      return valueAt(await user.get('/api/v1/namespaces/default/pods/api'), [
        'status',
        'containerStatuses',
        0,
        'ready',
      ]);
    };
    await user.runs('start');
    expect([await isReady(), user.thread('The cluster').methods[0]]).toEqual([true, 'callComputer']);
    user.window.isTrusted = true;
    await user.runs('reset');
    expect([await isReady(), user.thread('The cluster').methods[0]]).toEqual([false, 'keep']);
  },
);

scenario(
  'second-window',
  'a window gets a separate cluster if another one holds the saved one',
  { hasCluster: false, hasFolder: false },
  async (user) => {
    const other = new Thread('node.cjs', 'Another window');
    const send = (method: string, params: object | null): void => other.postMessage({ id: 1, method, params });
    await user.does('lets another window take the folder', () =>
      send('keep', { dir: user.installation.path('global-storage/cluster'), holder: 'other', afresh: false }),
    );
    await user.begins('start');
    await user.waits(6.8);
    await user.waits(0.2);
    expect([user.workspaceState.get('kubelab.window'), await user.app.keeper.hasOwnCluster()]).toEqual([2, true]);
    await user.does('closes the other window', () => send('unkeep', null));
    await other.terminate();

    // The worker reports these troubles, which a test cannot cause on every computer.
    const reports = (event: object): Promise<unknown> =>
      user.does(`sees ${JSON.stringify(event)}`, () => user.thread('The cluster').emit('message', event));
    const full = { event: 'saving', works: false, text: 'the disk is full' };
    await reports(full);
    await user.dismissesMessages();
    await reports({ event: 'saving', works: true, text: 'the cluster is saved again' });
    expect(user.app.keeper.isKept).toBe(true);
    await reports(full);
    await user.clicks('Continue Without Saving');
    expect([user.app.keeper.isKept, user.thread('The cluster').methods.at(-1)]).toEqual([false, 'unkeep']);
    await reports({ event: 'refusedCall', port: 9443 });
    await user.dismissesMessages();
    await reports({ event: 'refusedCall', port: 9443 });
    await user.clicks('Allow Port 9443');
    await user.call('pause', null);
    await user.waits(1);
    const boot = [
      { part: 'etcd', text: 'opening', done: true },
      { part: 'kubelet', text: 'registering', done: false },
    ];
    // Otherwise the worker answers a confirmation of these made-up events with its real state.
    const thread = user.thread('The cluster');
    thread.hold();
    for (const change of [
      { waiting: ['PUT /a', 'PUT /b', 'PUT /c'] },
      { phase: 'starting', boot },
      { phase: 'failed', failure: 'A bug.' },
    ]) {
      await user.does(`sees the state ${JSON.stringify(change)}`, () =>
        user.thread('The cluster').emit('message', { event: 'state', state: { ...user.app.lab.state, ...change } }),
      );
      await user.waits(0.5);
      user.sees('status bar', user.window.dialogs.statusBar[0]);
    }
    await user.quietly(async () => {
      await user.begins('start');
      await user.does('lets the worker go on', () => thread.release());
      await user.runs('start');
    });
    expect(user.app.lab.isRunning).toBe(true);
  },
);
