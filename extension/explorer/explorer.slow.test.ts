// Tests the explorer as the user sees it: which rows it has, and that each change of the cluster reaches them.
import { expect, test } from 'vitest';
import {
  boatDefinitionText,
  boatText,
  configMapText,
  deploymentText,
  podText,
  serviceText,
  together,
} from '../test/manifests.ts';
import { finish } from '../test/stand-in/clock.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';

const scenario = scenariosIn(import.meta.dirname);

/** Shows what a screen reader says about a row, and its tooltip. */
async function hovers(user: User, ...labels: readonly string[]): Promise<void> {
  const tree = user.tree('explorer');
  const { item, element } = tree.row(...labels);
  const resolved =
    item.tooltip === undefined
      ? await finish(Promise.resolve(tree.provider.resolveTreeItem?.({}, element, undefined as never)))
      : item;
  user.sees(`tooltip of "${item.accessibilityInformation?.label}"`, resolved?.tooltip);
}

async function changes(user: User, manifests: string, seconds: number): Promise<void> {
  await user.has(manifests, seconds);
  await user.waits(1);
}

const others = [
  '{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }\n',
  '{ apiVersion: v1, kind: Secret, metadata: { name: keys }, stringData: { a: b, c: d } }\n',
  '{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }\n',
  '{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: reader } }\n',
  '{ apiVersion: v1, kind: PodTemplate, metadata: { name: form }, template: { spec: { containers: [{ name: c, image: nginx }] } } }\n',
  '{ apiVersion: batch/v1, kind: Job, metadata: { name: once }, spec: { template: { spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] } } } }\n',
];

scenario(
  'explorer',
  'the explorer shows the objects of the cluster, and follows their changes',
  { hasCluster: false },
  async (user) => {
    await user.showsTree('explorer');
    user.seesTree('explorer');
    await user.quietly(() => user.runs('start'));
    user.seesTree('explorer');
    await changes(
      user,
      together(deploymentText('web', 2), serviceText('web', 'NodePort'), configMapText('paint'), ...others),
      10,
    );
    for (const group of ['Configuration', 'Storage', 'Access']) await user.expands('explorer', 'default', group);
    user.seesTree('explorer');
    await user.expands('explorer', 'once');
    for (const labels of [
      ['Nodes'],
      ['Nodes', 'node-1'],
      ['Control plane'],
      ['Cluster-wide'],
      ['Cluster-wide', 'StorageClass'],
    ])
      await user.expands('explorer', ...labels);
    for (const section of ['Control plane', 'Nodes', 'Cluster-wide']) user.seesTree('explorer', section);
    for (const labels of [
      ['kube-scheduler'],
      ['cloud-controller'],
      ['Nodes'],
      ['node-1'],
      ['default', 'web'],
      ['once', 'once-'],
      ['data'],
      ['reader'],
    ])
      await hovers(user, ...labels);
    await user.clicksRow('explorer', 'paint');
    await changes(
      user,
      together(
        deploymentText('web', 1, 'ngnix'),
        podText('huge', '{ containers: [{ name: c, image: nginx, resources: { requests: { cpu: 99 } } }] }'),
      ),
      10,
    );
    user.seesTree('explorer', 'default', 'web');
    await hovers(user, 'default', 'web');
    await hovers(user, 'default', 'huge');
    await user.clicksRow('explorer', 'default', 'Events');
    await changes(user, podText('last', '{ nodeSelector: { a: b }, containers: [{ name: c, image: nginx }] }'), 0.1);
    await changes(user, boatDefinitionText(9), 1);
    await changes(user, boatText, 0.1);
    user.sees(
      'custom',
      ...user
        .tree('explorer')
        .lines()
        .filter((line) => line.includes('boats')),
    );
    await user.quietly(async () => {
      await user.runs('delete', { plural: 'persistentvolumeclaims', namespace: 'default', name: 'data' });
      await user.runs('delete', 'namespace:shop');
      await user.runs('killComponent', 'kubelet/node-1');
      await user.runs('killComponent', 'kube-scheduler');
    });
    await user.call('skip', { ms: 60_000 });
    await user.waits(1);
    user.seesTree('explorer', 'Nodes');
    user.sees(
      'rows',
      ...user
        .tree('explorer')
        .lines()
        .filter((line) => /Control plane|scheduler|Nodes|shop|Storage ·|NotReady/.test(line)),
    );
    await hovers(user, 'default', 'web', '…', '…');
    await user.runs('lookAt', { timeUs: 3_000_000 });
    callFromPage(user, {
      type: 'call',
      method: 'follow',
      params: { on: true, cursor: { at: 'past', timeUs: 3_000_000 } },
    });
    await user.waits(0.2);
    expect(user.tree('explorer').title).toBe('View (now)');
    await user.runs('stop');
    expect(user.tree('explorer').title).toBe('View');
    user.seesTree('explorer');
  },
);

test('the ages of pods follow the clock, and no tree refreshes while the window closes', () =>
  withUser({}, async (user) => {
    await user.has(deploymentText('web', 1));
    await user.showsTree('explorer');
    await user.expands('explorer', 'web');
    await user.runs('addBookmark', 'here');
    await user.call('skip', { ms: 180_000 });
    await user.waits(2);
    expect(user.tree('explorer').row('web', '…').item.description).toBe('Pod · 1/1 ready · node-1 · 3m');
    const refreshed: string[] = [];
    for (const [id, { provider }] of user.window.trees.all) provider.onDidChangeTreeData?.(() => refreshed.push(id));
    await user.reload();
    expect(refreshed).toEqual([]);
  }));

scenario(
  'hidden-explorer',
  'a hidden explorer asks the cluster nothing, and ends its watches after 30 s',
  {},
  async (user) => {
    const { methods } = user.thread('The cluster');
    const seesRequests = (): void => user.sees('requests', [...new Set(methods.splice(0))].sort());
    await user.call('speed', { speed: 0.01 });
    methods.length = 0;
    await user.showsTree('explorer');
    await user.waits(1);
    seesRequests();
    await user.waits(3);
    seesRequests();
    await user.quietly(() => user.runs('killComponent', 'kube-scheduler'));
    await user.waits(1);
    methods.length = 0;
    await user.waits(3);
    seesRequests();
    await user.quietly(() => user.runs('pause'));
    await user.waits(2);
    methods.length = 0;
    await user.waits(3);
    seesRequests();
    await user.does('hides the view', () => user.tree('explorer').setVisible(false));
    await user.quietly(() => user.runs('resume'));
    await user.waits(20);
    seesRequests();
    await user.showsTree('explorer');
    await user.waits(11);
    seesRequests();
    await user.does('hides the view', () => user.tree('explorer').setVisible(false));
    await user.waits(29);
    methods.length = 0;
    await user.waits(2);
    seesRequests();
  },
);

const settings = { 'kubelab.preset': 'stacked' };

scenario(
  'control-plane',
  'a highly available control plane shows its members, and gains and loses nodes',
  { settings },
  async (user) => {
    await user.showsTree('explorer');
    await user.expands('explorer', 'Control plane');
    user.seesTree('explorer', 'Control plane');
    await user.runs('removeControlPlane', 'section:control-plane');
    await user.runs('removeControlPlane', 'control-plane-9');
    await user.runs('addControlPlane');
    await user.call('skip', { ms: 15_000 });
    await user.answers('control-plane-4').runs('removeControlPlane');
    await user.call('skip', { ms: 10_000 });
    await user.quietly(async () => {
      for (const name of ['control-plane-2', 'control-plane-3'])
        await user.runs('switchMachine', { plural: 'nodes', name });
    });
    await user.waits(4);
    user.sees(
      'rows',
      ...user
        .tree('explorer')
        .lines()
        .filter((line) => /Control plane|etcd/.test(line)),
    );
    await user.runs('removeControlPlane');
  },
);

test("the user's objects come first, add-ons are folded, defaults have no row, and a reload keeps the folds", () =>
  withUser({}, async (user) => {
    const labels = () =>
      user
        .tree('explorer')
        .lines()
        .map((line) => line.replace(/ ·.*|   \{.*/, ''));
    const filled = (name: string) => [
      `{ apiVersion: v1, kind: Namespace, metadata: { name: ${name} } }\n`,
      `{ apiVersion: v1, kind: Secret, metadata: { name: keys, namespace: ${name} } }\n`,
    ];
    await user.showsTree('explorer');
    await changes(user, together(...['ingress-nginx', 'operator-system', 'shop', 'zoo'].flatMap(filled)), 2);
    const rest = [
      '+ default',
      '+ Nodes',
      '+ Control plane',
      '+ ingress-nginx',
      '+ kube-system',
      '+ operator-system',
      '+ Cluster-wide',
    ];
    expect(labels()).toEqual(['- shop', '  + Configuration', '- zoo', '  + Configuration', ...rest]);
    await user.expands('explorer', 'shop', 'Configuration');
    await user.does('folds zoo', () => user.tree('explorer').setOpen(user.tree('explorer').row('zoo'), false));
    await user.reload();
    await user.showsTree('explorer');
    await user.waits(4);
    expect(labels()).toEqual(['- shop', '  - Configuration', '      keys', '+ zoo', ...rest]);
  }));
