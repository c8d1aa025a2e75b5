// Tests custom resources in a whole cluster: with its controllers, several API servers, restarts, saved data and
// replays.
import { beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { storedValue, valueBytes } from '../etcd-api/stored-values.ts';
import {
  type ApiRequest,
  type AuditEvent,
  type Breakpoint,
  type Cluster,
  createCluster,
  objectText,
  readBreakpoint,
  writesSince,
} from '../../index.ts';
import { replay } from '../../cluster/time/replay.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { DEFINITIONS, definitionManifest } from '../../testing/fixtures/definitions.ts';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';

const scale = {
  specReplicasPath: '.spec.crew',
  statusReplicasPath: '.status.crew',
  labelSelectorPath: '.status.selector',
};
const BOAT = definitionManifest('Boat', { versions: [{ subresources: { status: {}, scale } }] });
const boats = (namespace = 'default'): string => `/apis/harbor.example/v1/namespaces/${namespace}/boats`;
const MAPS = '/api/v1/namespaces/default/configmaps';

function boat(name: string, metadata: object = {}, spec: object = {}): object {
  return { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name, ...metadata }, spec };
}

function withBoats(cluster: Cluster): ClusterClient {
  const client = new ClusterClient(cluster);
  client.post(DEFINITIONS, BOAT);
  client.run(1);
  return client;
}

function codeOf(client: ClusterClient, request: ApiRequest): number | undefined {
  let code: number | undefined;
  client.cluster.apply(
    { type: 'api', request },
    (output) => (code = output.type === 'api' ? output.response.code : code),
  );
  client.runUntil(() => code !== undefined);
  return code;
}

describe('with custom objects', () => {
  const client = withBoats(bootedCluster());
  const { cluster } = client;
  const exists = (path: string): boolean => cluster.read({ method: 'GET', path }).code === 200;
  const ownedBy = (path: string): object => {
    const { apiVersion, kind, metadata } = client.get(path);
    return {
      ownerReferences: [
        { apiVersion, kind, name: metadata.name, uid: metadata.uid, controller: true, blockOwnerDeletion: true },
      ],
    };
  };

  test.each(['Background', 'Foreground', 'Orphan'] as const)(
    'the garbage collector carries out the policy %s',
    (propagationPolicy) => {
      const name = propagationPolicy.toLowerCase();
      client.post(boats(), boat(name));
      client.post(boats(), boat(`${name}-tender`, ownedBy(`${boats()}/${name}`)));
      client.post(MAPS, { metadata: { name, ...ownedBy(`${boats()}/${name}-tender`) } });
      client.delete(`${boats()}/${name}`, { propagationPolicy });
      client.run(5);
      const isKept = propagationPolicy === 'Orphan';
      expect([`${boats()}/${name}`, `${boats()}/${name}-tender`, `${MAPS}/${name}`].map(exists)).toEqual([
        false,
        isKept,
        isKept,
      ]);
    },
  );

  test('a quota counts them, and a deleted namespace takes them along', () => {
    const quotas = '/api/v1/namespaces/dock/resourcequotas';
    client.post('/api/v1/namespaces', { metadata: { name: 'dock' } });
    client.post(quotas, { metadata: { name: 'one' }, spec: { hard: { 'count/boats.harbor.example': '1' } } });
    client.run(1);
    const create = (name: string): number | undefined =>
      codeOf(client, { method: 'POST', path: boats('dock'), body: boat(name) });
    expect([create('first'), create('second')]).toEqual([201, 403]);
    client.delete(`${boats('dock')}/first`);
    client.run(1);
    expect(create('second')).toBe(201);
    client.delete('/api/v1/namespaces/dock');
    client.runUntil(() => !exists('/api/v1/namespaces/dock'));
    expect(client.list(boats('dock'))).toEqual([]);
  });

  // Several tests need a boat with a crew of three and one pod.
  beforeAll(() => {
    client.post(boats(), boat('fleet', {}, { crew: 1 }));
    const spec = {
      scaleTargetRef: { apiVersion: 'harbor.example/v1', kind: 'Boat', name: 'fleet' },
      minReplicas: 3,
      maxReplicas: 5,
    };
    client.post('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
      metadata: { name: 'fleet' },
      spec,
    });
    client.run(20);
    const metadata = { name: 'sailor', labels: { app: 'fleet' }, ...ownedBy(`${boats()}/fleet`) };
    client.post('/api/v1/namespaces/default/pods', {
      metadata,
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    });
  });

  test('an autoscaler and a disruption budget use their scale', () => {
    expect(client.get(`${boats()}/fleet`)).toMatchObject({ spec: { crew: 3 } });
    const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
    client.post(budgets, {
      metadata: { name: 'fleet' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'fleet' } } },
    });
    client.run(2);
    expect(client.get(`${budgets}/fleet`)).toMatchObject({ status: { expectedPods: 3, desiredHealthy: 2 } });
  });

  test('an admission policy matches them, and takes one as its parameters', () => {
    const group = '/apis/admissionregistration.k8s.io/v1';
    const resourceRules = [
      { apiGroups: ['harbor.example'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['boats'] },
    ];
    const validations = [{ expression: 'object.spec.crew <= params.spec.crew' }];
    const paramKind = { apiVersion: 'harbor.example/v1', kind: 'Boat' };
    client.post(`${group}/validatingadmissionpolicies`, {
      metadata: { name: 'crew' },
      spec: { paramKind, matchConstraints: { resourceRules }, validations },
    });
    const spec = {
      policyName: 'crew',
      validationActions: ['Deny'],
      paramRef: { name: 'fleet', parameterNotFoundAction: 'Deny' },
    };
    client.post(`${group}/validatingadmissionpolicybindings`, { metadata: { name: 'crew' }, spec });
    const codes = [3, 4].map((crew) =>
      codeOf(client, { method: 'POST', path: boats(), body: boat(`crew-${crew}`, {}, { crew }) }),
    );
    client.delete(`${group}/validatingadmissionpolicybindings/crew`);
    expect(codes).toEqual([201, 422]);
  });

  test('the bytes in etcd give the same object again', () => {
    const { resourceVersion: _, ...metadata } = client.get(`${boats()}/fleet`).metadata;
    const stored = cluster.objectAt('boats.harbor.example/default/fleet') as KubeObject;
    const identity = { rng: { uuid: () => '' }, clock: { timestamp: '' } };
    expect(storedValue('/registry/harbor.example/boats/default/fleet', valueBytes(stored), identity)).toEqual({
      ...stored,
      metadata,
    });
    expect(storedValue('/registry/harbor.example/boats/default/other', valueBytes(stored), identity)).toBeTypeOf(
      'string',
    );
  });

  test('a saved cluster serves them, and deleting their definition collects what they own', () => {
    const resume = cluster.save();
    const resumed = new ClusterClient(bootedCluster(resume === undefined ? {} : { resume }));
    resumed.run(30);
    expect(codeOf(resumed, { method: 'GET', path: `${boats()}/fleet` })).toBe(200);
    expect(resumed.list('/api/v1/namespaces/default/pods')).toHaveLength(1);
    resumed.delete(`${DEFINITIONS}/boats.harbor.example`);
    resumed.runUntil(() => resumed.list('/api/v1/namespaces/default/pods').length === 0);
    expect(resumed.cluster.parts.store.catalog.customKinds).toEqual([]);
  });

  test('a replay has the same history', () => {
    expect(replay(createCluster, { addons: false }, cluster.inputs, { eventCount: cluster.eventCount }).traceHash).toBe(
      cluster.traceHash,
    );
  });
});

test('an API server that restarts while a definition is deleted completes the deletion', () => {
  const client = withBoats(bootedCluster());
  client.post(boats(), boat('held', { finalizers: ['harbor.example/hold'] }));
  client.delete(`${DEFINITIONS}/boats.harbor.example`);
  client.cluster.apply({ type: 'kill', process: 'kube-apiserver' });
  client.run(1);
  client.cluster.apply({ type: 'restart', process: 'kube-apiserver' });
  client.run(30);
  client.patch(`${boats()}/held`, { metadata: { finalizers: null } }, 'merge');
  client.run(10);
  expect(client.list(DEFINITIONS)).toEqual([]);
});

test('several API servers serve a new definition, and each sees the objects of the others', () => {
  const client = withBoats(bootedCluster({ preset: 'stacked', workers: 1 }));
  for (let index = 0; index < 6; index++) {
    client.post(boats(), boat(`boat-${index}`));
    client.patch(`${boats()}/boat-${index}`, { spec: { crew: index } }, 'merge');
  }
  client.delete(`${DEFINITIONS}/boats.harbor.example`);
  client.run(10);
  expect([...client.list(DEFINITIONS), ...client.cluster.parts.store.listAt('boats.harbor.example')]).toEqual([]);
});

test('an import creates definitions before their objects', async () => {
  const lab = await TypedLab.start();
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [boat('ada', { namespace: 'dock' }), BOAT] });
  expect(await lab.call('importObjects', { text })).toMatchObject({ imported: 2, leftOut: [] });
});

test('a breakpoint names a custom kind', () => {
  const client = withBoats(bootedCluster());
  const { revision } = client.cluster;
  client.post(boats(), boat('ada', {}, { crew: 3 }));
  const hits = readBreakpoint('change boat/ada spec.crew = 3', client.cluster) as Breakpoint;
  expect(writesSince(client.cluster, revision).filter(hits)).toHaveLength(1);
});

test('custom kinds with the names of built-in ones may have any content', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  const events: AuditEvent[] = [];
  cluster.onAudit((event) => events.push(event));
  const names = [
    'Pod',
    'Node',
    'Lease',
    'Event',
    'Secret',
    'Service',
    'Namespace',
    'Deployment',
    'Job',
    'Table',
    'Binding',
    'Status',
  ];
  const values = ['"text"', 'null', '[null]', '{"conditions":[null,1],"template":1,"containers":{},"constructor":1}'];
  for (const kind of names)
    client.post(DEFINITIONS, definitionManifest(kind, { versions: [{ subresources: { status: {} } }] }));
  client.run(1);
  for (const kind of names) {
    const collection = `${kind.toLowerCase()}s`;
    const path = `/apis/harbor.example/v1/namespaces/default/${collection}`;
    const bodyOf = (name: string, value: string): string =>
      `{"apiVersion":"harbor.example/v1","kind":"${kind}","metadata":{"name":"${name}"},"spec":${value},"status":${value},"data":${value}}`;
    for (const [at, value] of values.entries()) {
      client.post(path, bodyOf(`odd-${at}`, value));
      for (const below of ['', '/status']) client.patch(`${path}/odd-0${below}`, bodyOf('odd-0', value), 'merge');
      const headers = { 'content-type': 'application/apply-patch+yaml' };
      const query = { fieldManager: 'test', force: 'true' };
      expect(
        codeOf(client, { method: 'PATCH', path: `${path}/odd-0`, headers, query, body: bodyOf('odd-0', value) }),
      ).toBe(200);
      const object = `${collection}.harbor.example/default/odd-${at}`;
      expect([cluster.why(object), cluster.explain({ object })]).not.toContain(undefined);
    }
    expect(
      codeOf(client, { method: 'PUT', path: `${path}/odd-0`, body: JSON.stringify(client.get(`${path}/odd-0`)) }),
    ).toBe(200);
    expect(cluster.episode(cluster.newestEpisode, 100).title).not.toBe('');
    expect(cluster.picture()).toBeDefined();
    client.delete(path);
  }
  expect(events.map(objectText).join()).toContain('"constructor":1');
});

test('a restored etcd snapshot brings back a deleted definition with its objects', async () => {
  const lab = await TypedLab.start({ preset: 'kubeadm', workers: 1 });
  const certificates =
    '--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';
  lab.type(`echo '${JSON.stringify(BOAT)}' | kubectl create -f -; sleep 1
    echo '${JSON.stringify(boat('ada', {}, { crew: 7 }))}' | kubectl create -f -
    ssh control-plane etcdctl --endpoints https://127.0.0.1:2379 ${certificates} snapshot save /opt/backup.db
    kubectl delete crd boats.harbor.example
    ssh control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored --bump-revision 1000000 --mark-compacted
    ssh control-plane "sed -i 's,path: /var/lib/etcd,path: /var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml"; sleep 90`);
  expect(lab.type('kubectl get boat ada -o jsonpath={.spec.crew}')).toBe('7');
});
