// Tests the rows of the explorer, and which of them are refreshed after a change.
import { describe, expect, test } from 'vitest';
import type { ComponentRow, KubeObject, WatchEvent } from '../../lab-cluster/index.ts';
import type { KubeApi, WatchListener } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { type Change, LiveStore } from '../kube/live-store.ts';
import { watchedByTree } from './tree-groups.ts';
import { TreeModel, treeSource } from './tree-model.ts';

/** A model with a live store. The test sends watch events to the store. */
function setup() {
  const listeners = new Map<string, WatchListener>();
  const api: KubeApi = {
    request: () => Promise.reject(new Error('not asked')),
    watch: (path, listener) => {
      listeners.set(path.split('/').at(-1) ?? '', listener);
      return { cancel: () => undefined };
    },
  };
  const store = new LiveStore(api);
  const components: ComponentRow[] = [
    { name: 'kube-apiserver', host: 'control-plane', up: true, restarts: 0, watches: [], controllers: [] },
    { name: 'kubelet/control-plane', host: 'control-plane', up: true, restarts: 0, watches: [], controllers: [] },
    { name: 'kubelet/node-1', host: 'node-1', up: false, restarts: 1, watches: [], controllers: [] },
  ];
  const model = new TreeModel(
    treeSource(
      store,
      () => components,
      (kind) => (kind === 'Ingress' ? 'As in Kubernetes; no controller.' : ''),
    ),
  );
  store.connect();
  store.hold(...watchedByTree);
  let affected: ReadonlySet<string> = new Set();
  store.onChange((changes: readonly Change[]) => {
    affected = model.affected(changes);
  });
  const send = (plural: string, type: WatchEvent['type'], ...objects: readonly object[]): ReadonlySet<string> => {
    listeners.get(plural)?.frames(objects.map((object) => ({ type, object }) as WatchEvent));
    return affected;
  };
  return { model, send, store, components };
}

const meta = (name: string, owner?: readonly [kind: string, name: string]): object => ({
  name,
  namespace: 'default',
  uid: `uid-${name}`,
  ...(owner && {
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: owner[0], name: owner[1], uid: `uid-${owner[1]}`, controller: true },
    ],
  }),
});
const deployment = (ready: number): object => ({
  kind: 'Deployment',
  metadata: meta('web'),
  spec: { replicas: 3 },
  status: { readyReplicas: ready, replicas: 3, updatedReplicas: 3 },
});
const replicaSet: object = {
  kind: 'ReplicaSet',
  metadata: meta('web-1', ['Deployment', 'web']),
  spec: { replicas: 3 },
  status: {},
};
const pod = (name: string, node?: string): KubeObject =>
  ({
    kind: 'Pod',
    metadata: meta(name, ['ReplicaSet', 'web-1']),
    spec: { containers: [{ name: 'c' }], ...(node && { nodeName: node }) },
    status: { phase: 'Pending' },
  }) as unknown as KubeObject;

const definition = (scope: string, plural: string, kind: string): object => ({
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.harbor.example` },
  spec: { group: 'harbor.example', scope, versions: [{ name: 'v1', served: true, storage: true }] },
  status: { acceptedNames: { plural, kind }, conditions: [{ type: 'Established', status: 'True' }] },
});

test('a custom object has a row with its condition, also if its kind has the name of a built-in one', () => {
  const { model, send, store } = setup();
  const definitions = [definition('Namespaced', 'services', 'Service'), definition('Cluster', 'docks', 'Dock')];
  send('customresourcedefinitions', 'ADDED', ...definitions);
  store.hold('services.harbor.example', 'docks.harbor.example');
  const conditions = [{ type: 'Ready', status: 'False', reason: 'NoCrew', message: 'nobody is on board' }];
  const service = { apiVersion: 'harbor.example/v1', kind: 'Service', metadata: meta('ferry'), status: { conditions } };
  expect(send('services', 'ADDED', service)).toContain('namespace:default');
  const [id = ''] = model.children('namespace:default');
  expect(model.row(id)).toMatchObject({
    label: 'ferry',
    kind: 'Service',
    description: 'not Ready (NoCrew)',
    health: 'bad',
  });
  send('docks', 'ADDED', {
    apiVersion: 'harbor.example/v1',
    kind: 'Dock',
    metadata: { name: 'north' },
    status: { conditions: 7 },
  });
  expect(model.children('section:cluster-wide').map((kind) => model.row(kind)?.label)).toEqual([
    'CustomResourceDefinition',
    'Dock',
  ]);
  expect(model.row('object::docks.harbor.example/north')?.health).toBe('plain');
  send('customresourcedefinitions', 'DELETED', ...definitions);
  expect(model.children('namespace:default')).toEqual([]);
});

function filledTree() {
  const tree = setup();
  tree.send(
    'namespaces',
    'ADDED',
    { kind: 'Namespace', metadata: { name: 'kube-system' } },
    { kind: 'Namespace', metadata: { name: 'default' } },
  );
  tree.send('nodes', 'ADDED', {
    kind: 'Node',
    metadata: { name: 'node-1' },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  tree.send('deployments', 'ADDED', deployment(1));
  tree.send('replicasets', 'ADDED', replicaSet);
  return tree;
}

describe('explorer tree', () => {
  test('has workloads below their namespace, and pods directly below their Deployment', () => {
    const { model, send } = filledTree();
    send('pods', 'ADDED', pod('web-1-a', 'node-1'));
    expect(model.children()).toEqual([
      'namespace:default',
      'section:nodes',
      'section:control-plane',
      'namespace:kube-system',
      'section:cluster-wide',
    ]);
    expect(model.children('namespace:default')).toEqual(['object::deployments/default/web']);
    expect(model.children('object::deployments/default/web')).toEqual(['object::pods/default/web-1-a']);
    expect(model.children('node:node-1')).toEqual(['component:kubelet/node-1', 'object:node-1:pods/default/web-1-a']);
  });

  test('shows ReplicaSets only while several have or want pods', () => {
    const { model, send } = filledTree();
    const [web, old, oldPod] = [
      'object::deployments/default/web',
      'object::replicasets/default/web-1',
      'object::pods/default/web-1-a',
    ];
    const next = (replicas: number): object => ({
      ...replicaSet,
      metadata: meta('web-2', ['Deployment', 'web']),
      spec: { replicas },
    });
    send('pods', 'ADDED', pod('web-1-a'));
    send('replicasets', 'ADDED', next(0));
    expect([model.children(web), model.children(old), model.parent(oldPod)]).toEqual([[oldPod], [], web]);
    expect(send('replicasets', 'MODIFIED', next(1))).toContain(web);
    send('replicasets', 'MODIFIED', { ...replicaSet, spec: { replicas: 0 } });
    expect([model.children(web).length, model.children(old), model.parent(oldPod)]).toEqual([2, [oldPod], old]);
    expect(send('pods', 'DELETED', pod('web-1-a'))).toContain(web);
    expect(model.children(web)).toEqual([]);
  });

  test('lists kube-public once it has a workload', () => {
    const { model, send } = filledTree();
    send('namespaces', 'ADDED', { kind: 'Namespace', metadata: { name: 'kube-public' } });
    expect(model.children()).not.toContain('namespace:kube-public');
    expect(
      send('deployments', 'ADDED', { ...deployment(1), metadata: { name: 'a', namespace: 'kube-public' } }),
    ).toContain('root');
    expect(model.children()).toContain('namespace:kube-public');
  });

  test('lists the kubelet of a control plane below its node', () => {
    const { model, send } = filledTree();
    send('nodes', 'ADDED', { kind: 'Node', metadata: { name: 'control-plane' }, status: {} });
    expect(model.children('section:control-plane')).toEqual(['component:kube-apiserver']);
    expect(model.children('node:control-plane')).toEqual(['component:kubelet/control-plane']);
  });

  test('lists each instance of a highly available control plane with its machine and role', () => {
    const { model, send, components } = filledTree();
    const idle = { up: true, restarts: 0, watches: [], controllers: [] };
    components.splice(0, 1, {
      ...idle,
      name: 'kube-scheduler/control-plane',
      host: 'control-plane',
      standing: 'leader',
    });
    components.push(
      { ...idle, name: 'api-load-balancer', host: 'load-balancer' },
      { ...idle, name: 'etcd-1', host: 'etcd-1' },
    );
    send('nodes', 'ADDED', { kind: 'Node', metadata: { name: 'control-plane' }, status: {} });
    const rows = model
      .children('section:control-plane')
      .map((id) => `${model.row(id)?.label}: ${model.row(id)?.description}`);
    expect(rows).toEqual(['kube-scheduler: control-plane, leader', 'api-load-balancer: ', 'etcd-1: ']);
    expect(model.children('node:control-plane')).toEqual(['component:kubelet/control-plane']);
    expect(model.row('section:control-plane')?.context).toBe('section.replicated');
  });

  test('shows the state of a workload', () => {
    const { model, send } = filledTree();
    expect(model.row('object::deployments/default/web')).toMatchObject({
      label: 'web',
      description: '1/3',
      health: 'busy',
      open: 'closed',
    });
    send('deployments', 'MODIFIED', deployment(3));
    expect(model.row('object::deployments/default/web')).toMatchObject({
      description: '3/3',
      health: 'ok',
      context: 'object.deployments',
    });
  });

  test('a pod that cannot pull its image also marks its owners as broken, and refreshes their rows', () => {
    const { model, send } = filledTree();
    const failing = {
      ...pod('web-1-a', 'node-1'),
      status: {
        phase: 'Pending',
        containerStatuses: [{ name: 'c', state: { waiting: { reason: 'ImagePullBackOff' } } }],
      },
    };
    send('pods', 'ADDED', pod('web-1-a', 'node-1'));
    const rows = ['object::replicasets/default/web-1', 'object::deployments/default/web'];
    expect([...send('pods', 'MODIFIED', failing)]).toEqual(expect.arrayContaining(rows));
    for (const row of rows)
      expect(model.row(row)).toMatchObject({
        health: 'bad',
        open: 'open',
        tooltip: expect.stringContaining('ImagePullBackOff'),
      });
    expect(model.row('object::pods/default/web-1-a')).toMatchObject({
      health: 'bad',
      description: 'failing: ImagePullBackOff',
    });
    send('pods', 'MODIFIED', pod('web-1-a', 'node-1'));
    expect(model.row(rows[1] ?? '')).toMatchObject({ health: 'busy' });
  });

  test('lists objects of every kind, and says if their kind is simplified', () => {
    const { model, send } = filledTree();
    const other = (apiVersion: string, kind: string, part: object = {}): object => ({
      apiVersion,
      kind,
      metadata: meta('db'),
      ...part,
    });
    expect([...send('statefulsets', 'ADDED', other('apps/v1', 'StatefulSet'))]).toEqual(['namespace:default']);
    send('jobs', 'ADDED', other('batch/v1', 'Job'));
    send('ingresses', 'ADDED', other('networking.k8s.io/v1', 'Ingress'));
    expect(model.children('namespace:default')).toEqual([
      'object::deployments/default/web',
      'object::statefulsets/default/db',
      'object::jobs/default/db',
      'object::ingresses/default/db',
    ]);
    expect(model.row('object::statefulsets/default/db')).toMatchObject({
      kind: 'StatefulSet',
      description: '0/1',
      health: 'busy',
    });
    expect(model.row('object::ingresses/default/db')).toMatchObject({
      kind: 'Ingress',
      description: 'simplified',
      health: 'plain',
    });
    send('storageclasses', 'ADDED', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'fast', uid: 'f' },
    });
    expect(model.children('section:cluster-wide')).toEqual(['kind:storageclasses']);
    expect(model.children('kind:storageclasses')).toEqual(['object::storageclasses/fast']);
  });

  test('shows that a component is down, and has a different context for its menu', () => {
    const { model } = filledTree();
    expect(model.row('component:kubelet/node-1')).toMatchObject({
      description: 'down',
      health: 'bad',
      context: 'component.down',
    });
    expect(model.row('component:kube-apiserver')).toMatchObject({ description: '', context: 'component.up' });
  });

  test('refreshes the Deployment of a new pod, the node of a scheduled one, and for other changes only the rows of the pod', () => {
    const { send } = filledTree();
    expect([...send('pods', 'ADDED', pod('web-1-a'))]).toEqual(['object::deployments/default/web']);
    expect([...send('pods', 'MODIFIED', pod('web-1-a', 'node-1'))]).toEqual([
      'object::pods/default/web-1-a',
      'node:node-1',
    ]);
    expect([...send('pods', 'MODIFIED', pod('web-1-a', 'node-1'))]).toEqual([
      'object::pods/default/web-1-a',
      'object:node-1:pods/default/web-1-a',
    ]);
  });

  test('shortens the name of a pod below its ReplicaSet, but not for screen readers', () => {
    const { model, send } = filledTree();
    send('pods', 'ADDED', pod('web-1-a', 'node-1'));
    expect(model.row('object::pods/default/web-1-a')).toMatchObject({
      label: '…-a',
      spoken: 'web-1-a',
      description: 'starting',
    });
    expect(model.row('object:node-1:pods/default/web-1-a')).toMatchObject({ label: 'web-1-a', spoken: 'web-1-a' });
    expect(model.row('object::pods/default/web-1-a')?.tooltip).toMatch(/^Pod web-1-a\n/);
  });

  test('refreshes the pods of a node that becomes NotReady, and shows that at each pod', () => {
    const { model, send } = filledTree();
    send('pods', 'ADDED', pod('web-1-a', 'node-1'), pod('web-1-b'));
    const node = (ready: string, at: number): object => ({
      kind: 'Node',
      metadata: { name: 'node-1' },
      status: { conditions: [{ type: 'Ready', status: ready, lastHeartbeatTime: at }] },
    });
    expect([...send('nodes', 'MODIFIED', node('True', 1))]).toEqual(['node:node-1']);
    const rows = ['object::pods/default/web-1-a', 'object:node-1:pods/default/web-1-a'];
    expect([...send('nodes', 'MODIFIED', node('Unknown', 1))]).toEqual(['node:node-1', 'section:nodes', ...rows]);
    expect(model.row(rows[0] ?? '')).toMatchObject({ description: 'node NotReady, 0/1, starting', health: 'bad' });
    expect(model.row(rows[1] ?? '')).toMatchObject({ description: 'starting', health: 'bad' });
    expect(model.row('object::pods/default/web-1-b')).toMatchObject({ health: 'busy' });
  });

  test('lists 300 pods, and the number of the others', () => {
    const { model, send } = filledTree();
    send('pods', 'ADDED', ...Array.from({ length: 10_000 }, (_, index) => pod(`web-1-${index}`, 'node-1')));
    const children = model.children('object::deployments/default/web');
    expect(children).toHaveLength(301);
    expect(model.row(children.at(-1) ?? '')).toMatchObject({ label: '9700 more' });
  });

  test('has no row for a deleted object', () => {
    const { model, send } = filledTree();
    send('deployments', 'DELETED', deployment(1));
    expect(model.row('object::deployments/default/web')).toBeUndefined();
    expect(model.children('namespace:default')).toEqual([]);
  });
});
