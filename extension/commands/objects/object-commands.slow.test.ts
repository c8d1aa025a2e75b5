// Tests the commands that show and change objects of the cluster, send packets, and control time.
import { portCommands } from '../../ports/registry.ts';
import { commands } from '../registry.ts';
import { needsCluster } from '../palette/pickers.ts';
import { expect, test } from 'vitest';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { deploymentText, podText, serviceText, together } from '../../test/manifests.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { Uri } from '../../test/stand-in/values.ts';
import { labClock } from '../../../webview/protocol.ts';

const scenario = scenariosIn(import.meta.dirname);
const web = { plural: 'deployments', namespace: 'default', name: 'web' };

async function webField(user: User, ...path: readonly (string | number)[]): Promise<unknown> {
  return valueAt(await user.get('/apis/apps/v1/namespaces/default/deployments/web'), path);
}

async function firstPod(user: User): Promise<string> {
  return String(valueAt(await user.get('/api/v1/namespaces/default/pods'), ['items', 0, 'metadata', 'name']));
}

const needCluster = [
  ...[
    'start',
    'describe',
    'editObject',
    'explain',
    'openYaml',
    'why',
    'showRequests',
    'showTrace',
    'scale',
    'restartWorkload',
    'undoRollout',
  ],
  ...[
    'addControlPlane',
    'removeControlPlane',
    'killComponent',
    'restartComponent',
    'switchMachine',
    'takeBackup',
    'installGatewayApi',
  ],
  ...[
    'applyFault',
    'repairFault',
    'repairAllFaults',
    'showFaultReport',
    'browseEtcd',
    'openEtcdKey',
    'addBreakpoint',
    'runBack',
  ],
  ...[
    'sendPacket',
    'sendPacketFrom',
    'openService',
    'openShell',
    'forwardPort',
    'openTerminal',
    'serve',
    'replaceKeys',
  ],
  ...['cordon', 'uncordon', 'drain', 'useNamespace', 'showEvents'],
  ...['sendTraffic', 'stopTraffic', 'applyFile', 'deleteFile', 'diffDocument', 'openSession', 'importObjects'],
];

test('a command that needs a cluster starts one or offers to, and does nothing more if that fails', async () => {
  await withUser(
    { hasCluster: false, settings: { 'kubelab.workers': -1 }, files: { 'web.yaml': deploymentText('web', 1) } },
    async (user) => {
      await user.opens('web.yaml');
      await user.waits(1);
      const all = [...commands, ...portCommands];
      const seen = new Map<string, readonly string[]>();
      for (const command of needCluster) {
        await user.quietly(async () => {
          await user.runs('stop');
          const { lines } = user.window.screen;
          const start = lines.length + 2;
          const isOffered = all.some((each) => each.id === `kubelab.${command}` && needsCluster(each));
          if (isOffered) user.answers('Start Cluster');
          await user.runs(command, ...(/Session|import/.test(command) ? [Uri.file('/session.kubelab')] : []));
          seen.set(
            command,
            lines.slice(start + (isOffered ? 3 : 0)).map((line) => line.trim().replace(/(did not start).*/, '$1')),
          );
        });
      }
      const failure = [
        'progress: Starting the cluster',
        'output: The cluster did not start',
        'error: The cluster did not start',
      ];
      expect(Object.fromEntries(seen)).toEqual(Object.fromEntries(needCluster.map((command) => [command, failure])));
    },
  );
});

scenario(
  'look-at-objects',
  'an object is described, opened, explained and searched for',
  { files: { 'web.yaml': deploymentText('web', 1) } },
  async (user) => {
    await user.runs('showTrace');
    await user.closesTab('Cluster view');
    await user.runs('describe');
    for (const command of ['openYaml', 'editObject', 'explain', 'why', 'showHistory'])
      await user.runs(command, { plural: 'nodes', labelSelector: '' });
    await user.runs('describe', { plural: 'pods', labelSelector: 'app=web' });
    await user.runs('describe', { plural: 'jobs', labelSelector: '' });
    await user.runs('describe', { plural: 'boats', labelSelector: '' });
    await user.runs('describe', { plural: 'pods', labelSelector: '(' });
    await user.runs('why', web);
    await user.has(
      together(
        deploymentText('web', 1),
        podText('typo', '{ containers: [{ name: c, image: busybox, command: ["false"] }] }'),
      ),
    );
    await user.answers('web-').runs('describe', { plural: 'pods', labelSelector: 'app=web' });
    user.seesText(/^(?:Name|Node|Status):/);
    await user.runs('openYaml', 'node:node-1');
    user.seesText(/^kind|^ {2}name/);
    await user.opens('web.yaml');
    await user.answers('web').begins('why');
    await user.dismissesMessages();
    await user.begins('why', 'object:node-1:pods/default/typo');
    await user.clicks('Copy Command');
    await user.begins('why', 'object:node-1:pods/default/typo');
    await user.clicks('Explain in the Cluster View');
    await user.runs('why', web);
    await user.runs('explain', 'namespace:default');
    for (const row of ['object::pods/default/typo', 'node:node-1', 'namespace:default', 'section:nodes', 7])
      await user.runs('showRequests', row);
    await user.runs('showTrace');
    user.seesTabs();
  },
);

scenario('workloads', 'a workload is scaled, restarted and rolled back as with kubectl', {}, async (user) => {
  await user.has(together(deploymentText('web', 1), podText('zoo', '{ containers: [{ name: c, image: nginx }] }')), 1);
  await user.showsTree('explorer');
  for (const command of ['scale', 'restartWorkload', 'undoRollout']) await user.runs(command);
  await user.answers('web').runs('scale');
  await user.answers('-1', '1.5', ' 2 ').runs('scale', `object::pods/default/${await firstPod(user)}`);
  expect(await webField(user, 'spec', 'replicas')).toBe(2);
  await user.runs('scale', web, -1);
  await user.runs('scale', { ...web, name: 'gone' }, 1);
  await user.runs('scale', 'object::pods/default/zoo', 1);
  await user.runs('scale', web, 0);
  await user.runs('undoRollout', web);
  await user.has(deploymentText('web', 0, 'nginx:1.28'), 1);
  await user.runs('undoRollout', web);
  expect(await webField(user, 'spec', 'template', 'spec', 'containers', 0, 'image')).toBe('nginx:1.27');
  await user.runs('openClusterView');
  await user.runs('speed', 0.01);
  await user.runs('restartWorkload', web);
  await user.runs('restartWorkload', web);
  await user.runs('speed', 1);
  user.sees('annotations', await webField(user, 'spec', 'template', 'metadata', 'annotations'));
  await user.waits(1);
  await user.runs('undoRollout', web);
  await user.answers('1.28').runs('undoRollout', web);
  expect(await webField(user, 'spec', 'template', 'spec', 'containers', 0, 'image')).toBe('nginx:1.28');
  await user.has(deploymentText('web', 0).replace('replicas:', 'paused: true\n  replicas:'), 1);
  await user.runs('restartWorkload', web);
  await user.runs('undoRollout', web);
  await user.runs('restartWorkload', 'object::daemonsets/kube-system/kube-proxy');
  await user.answers('Revision 1').runs('undoRollout', 'object::daemonsets/kube-system/kube-proxy');
});

scenario('workers', 'a worker is added, and removed from its row or from a list', {}, async (user) => {
  await user.showsTree('explorer');
  await user.runs('addWorker');
  await user.runs('addWorker');
  await user.waits(10);
  await user.runs('removeWorker', 'object::nodes/node-1');
  await user.answers('node-2').runs('removeWorker');
  await user.runs('removeWorker', 'node-3');
  await user.runs('removeWorker', 'node-9');
  await user.waits(2);
  expect(valueAt(await user.get('/api/v1/nodes'), ['items'])).toMatchObject([{ metadata: { name: 'node-3' } }]);
});

scenario('packets', 'a packet is sent to a chosen Service or pod, and its path is shown', {}, async (user) => {
  await user.has(
    together(
      deploymentText('web', 1),
      serviceText('web', 'LoadBalancer'),
      serviceText('idle', 'NodePort', '[{ port: 80 }]', 'none'),
    ),
    20,
  );
  await user.runs('sendPacket');
  await user.answers('idle').runs('sendPacket');
  await user.runs('sendPacket', 'object::services/default/web');
  await user.runs('sendPacket', { plural: 'services', name: 'gone' });
  await user.runs('sendPacket', web);
  await user.runs('sendPacketFrom');
  await user.runs('sendPacketFrom', 'node:node-1');
  await user.answers('web-').runs('sendPacketFrom', 'node:node-1');
  await user.answers('web-', 'idle').runs('sendPacketFrom', web);
  await user.has(serviceText('inner', 'ClusterIP'), 5);
  await user.runs('sendPacket', 'object::services/default/inner');
});

scenario('traffic', 'steady traffic starts, says which client sends it, and stops', {}, async (user) => {
  await user.has(
    together(deploymentText('web', 1), serviceText('web', 'LoadBalancer'), serviceText('inner', 'ClusterIP')),
    20,
  );
  await user.runs('stopTraffic');
  await user.runs('sendTraffic', 'object::services/default/web');
  await user.answers('inner').runs('sendTraffic');
  await user.runs('sendTraffic', web);
  expect(user.window.context.get('kubelab.traffic')).toBe(true);
  await user.answers('services/default/inner').runs('stopTraffic');
  await user.runs('stopTraffic');
});

scenario(
  'time',
  'time is paused, stepped, skipped and sped up, and the status bar follows',
  { hasCluster: false },
  async (user) => {
    const glances = async (): Promise<void> => {
      await user.waits(0.5);
      user.seesStatusBar();
      const { state } = user.app.lab;
      if (state !== null) user.sees('clock', `${labClock(state)} at speed ${state.speed}`);
    };
    await user.runs('pause');
    await glances();
    await user.runs('start');
    await glances();
    await user.runs('pause');
    await glances();
    for (const command of ['step', 'skip']) {
      await user.runs(command);
      await glances();
    }
    await user.runs('speed');
    await user.answers('one minute per second').runs('speed', 0);
    await user.answers('slow motion').runs('speed', 'fast');
    await user.runs('speed', 'max');
    await user.runs('resume');
    await glances();
    await user.runs('speed', 1);
    await user.runs('pause');
    const write = (name: string): void => {
      const body = { metadata: { name } };
      user.app.api
        .request({ method: 'POST', path: '/api/v1/namespaces/default/configmaps', body })
        .catch(() => undefined);
    };
    await user.does('writes an object', () => write('a'));
    await glances();
    await user.does('writes another one', () => write('b'));
    await user.clicks('Step');
    await glances();
    await user.runs('resume');
    await user.runs('pause');
    await user.does('writes an object', () => write('c'));
    await user.clicks('Resume');
    await user.runs('openClusterView');
    await user.runs('pause');
    await user.does('writes an object beside the cluster view', () => write('e'));
    await user.runs('stop');
    await glances();
  },
);
