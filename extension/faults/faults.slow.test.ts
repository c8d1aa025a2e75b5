// Tests the commands that apply, report and repair faults, and their short forms for components and machines.
import { expect, test, vi } from 'vitest';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);

async function activeFaults(user: User): Promise<readonly string[]> {
  return (await user.call('activeFaults', null)).map(({ fault }) => fault);
}

scenario(
  'questions',
  'Inject a Fault asks for what its caller has not chosen, and applies nothing without a yes',
  {},
  async (user) => {
    await user.runs('applyFault');
    await user.runs('applyFault', null);
    await user.runs('applyFault', 'section:nodes');
    for (const row of ['node:node-1', 'component:etcd-0', 'component:kube-scheduler'])
      await user.runs('applyFault', row);
    const { components } = await user.call('picture', { cursor: { at: 'live' } });
    await user.runs('applyFault', { target: components.find(({ name }) => name.startsWith('coredns/'))?.name });
    await user.runs('applyFault', { target: 'toaster' });
    await user.answers('SIGTERM').runs('applyFault', { fault: 'kill', target: 'toaster' });
    await user.runs('applyFault', { fault: 'kill' });
    await user.answers('kube-scheduler', 'SIGTERM').runs('applyFault', { fault: 'kill' });
    await user.answers('fill-disk').runs('applyFault', 'node:node-1');
    await user.answers('Another value').runs('applyFault', { fault: 'shift-clock', target: 'node-1' });
    await user.answers('Another value', ' 7m ').runs('applyFault', { fault: 'shift-clock', target: 'node-1' });
    await user.runs('applyFault', { fault: 'fill-disk', target: 'node-1', parameters: { free: '2%' } });
    await user.answers('stop-dns').runs('applyFault');
    expect(await activeFaults(user)).toEqual([]);
  },
);

scenario(
  'apply-and-repair',
  'a fault has a row and a report that follows the cluster, until it is repaired',
  {},
  async (user) => {
    for (const command of ['repairFault', 'repairAllFaults', 'showFaultReport']) await user.runs(command);
    await user.showsTree('explorer');
    await user.expands('explorer', 'Nodes');
    await user.answers('Inject Fault').runs('applyFault', { fault: 'unplug', target: 'node-1', parameters: {} });
    await user.runs('showFaultReport', 1);
    user.seesText();
    await user.waits(2);
    user.seesText(/Active|Ended/);
    await user.answers('Inject Fault').runs('applyFault', { fault: 'kill', target: 'kube-scheduler', parameters: {} });
    await user.dismissesMessages();
    await user.waits(2);
    user.seesText(/Active|Ended/);
    user.seesTree('explorer', 'Active faults');
    user.seesTree('explorer', 'Nodes');
    user.sees(
      'row',
      user
        .tree('explorer')
        .lines()
        .filter((line) => /Active faults|Control plane/.test(line)),
      user.tree('explorer').row('Active faults').children?.[0]?.item.tooltip,
    );
    await user.runs('repairFault');
    await user.runs('repairFault', 'fault:1');
    expect(await activeFaults(user)).toEqual(['kill']);
    await user.dismissesMessages();
    await user.waits(2);
    user.seesText(/Active|Ended/);
    await user.runs('repairFault');
    await user.runs('showFaultReport');
    await user.answers('kube-scheduler').runs('showFaultReport');
    await user.runs('showFaultReport', 9);
    user.seesText();
    await user.quietly(() => user.runs('killComponent', 'kube-controller-manager'));
    user.app.clusterView.close();
    await user.runs('repairAllFaults');
    await user.clicks('Show What Happened');
    await user.waits(2);
    expect([
      await activeFaults(user),
      user
        .tree('explorer')
        .lines()
        .find((line) => /faults|Control plane/.test(line)),
    ]).toEqual([[], '+ Control plane · v1.34.9   {circuit-board · section}']);
    await user.runs('takeBackup');
  },
);

scenario(
  'short-forms',
  'components are killed and restarted, and machines switched, with the forecast of their fault',
  {},
  async (user) => {
    await user.runs('restartComponent');
    await user.runs('killComponent');
    await user.runs('killComponent', 'component:kube-scheduler');
    expect(await activeFaults(user)).toEqual([]);
    await user.answers('Inject Fault').runs('killComponent', 'component:kube-scheduler');
    expect(user.window.panels.find('kubelab.cluster')?.received).toContainEqual({ type: 'showFault' });
    await user.runs('restartComponent');
    await user.answers('kube-scheduler').runs('restartComponent');
    await user.dismissesMessages();
    await user.quietly(() => user.runs('killComponent', 'kube-scheduler'));
    await user.answers('kube-scheduler').runs('restartComponent', 'section:nodes');
    await user.runs('switchMachine', null);
    await user.runs('switchMachine', 'node:node-1');
    await user.answers('node-1').runs('fillMachine');
    await user.runs('fillMachine', 'node:node-1');
    await user.answers('Inject Fault').runs('plugMachine', 'node:node-1');
    await user.answers('node-1').runs('plugMachine');
    for (const wanted of [['switch-off'], []]) {
      await user.runs('switchMachine', { plural: 'nodes', name: 'node-1' });
      expect(await activeFaults(user)).toEqual(wanted);
    }
    await user.runs('removeControlPlane');
    await user.runs('addControlPlane');
  },
);

test('a memory leak opens the box of its pod', () =>
  withUser({}, async (user) => {
    await user.runs('start');
    const body = { metadata: { name: 'web' }, spec: { containers: [{ name: 'app', image: 'nginx' }] } };
    await user.call('api', { method: 'POST', path: '/api/v1/namespaces/default/pods', body });
    await user.call('skip', { ms: 20_000 });
    const showBox = vi.spyOn(user.app.clusterView, 'showBox');
    await user.runs('applyFault', {
      fault: 'leak-memory',
      target: 'default/web/app',
      parameters: {},
      isExplained: true,
    });
    expect(showBox).toHaveBeenCalledWith('pods/default/web');
    expect((await user.call('picture', { cursor: { at: 'live' } })).faults).toMatchObject([
      { pod: 'pods/default/web' },
    ]);
  }));
