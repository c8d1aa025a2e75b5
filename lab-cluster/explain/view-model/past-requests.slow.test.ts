// Tests in whole clusters what the view learns from its history: past requests with their traces, data flows, and
// versions of pods.
import { beforeEach, describe, expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest, workloadManifest } from '../../testing/fixtures/manifests.ts';
import { dataFlows } from './data-flow.ts';
import { findRequests } from './past-requests.ts';
import type { PodRow } from './picture-types.ts';

const APPS = '/apis/apps/v1/namespaces/default';
const PODS = '/api/v1/namespaces/default/pods';
let client: ClusterClient;

const podsOf = (name: string): readonly PodRow[] =>
  client.cluster.picture().pods.filter(({ workload }) => workload.endsWith(`/${name}`));
const find = (search: string) => findRequests(client.cluster.parts.kernel.trace, search, 100, builtInCatalog);
const lines = (search: string) => find(search).map(({ who, verb, title }) => `${who}: ${verb} ${title}`);
const explain = (name: string) => client.cluster.explain({ object: `pods/default/${name}` });

function removedBy(change: (pod: string) => void): string {
  const before = podsOf('web').map(({ name }) => name);
  change(before[0] ?? '');
  client.run(40);
  return before.find((name) => podsOf('web').every((pod) => pod.name !== name)) ?? 'none';
}

beforeEach(() => {
  client = new ClusterClient(bootedCluster());
  client.post(`${APPS}/deployments`, deploymentManifest('web', 4));
  client.run(30);
});

describe('past requests', () => {
  test('name the user who deleted a pod, also for a question with the short name of the pod', () => {
    const pod = removedBy((name) => client.delete(`${PODS}/${name}`));
    expect(lines(`Who deleted my pod web-${pod.slice(-5)}?`).at(-1)).toBe(`You: delete Pod ${pod}`);
    expect(find(`create ${pod}`)).toMatchObject([
      { who: 'ReplicaSet controller', code: 201, firstCause: 'You created Deployment web' },
    ]);
    expect(explain(pod).saw).toBe('You deleted it.');
  });

  test('name the controller that deleted a pod, and its trace leads back to the user', () => {
    const pod = removedBy(() => client.patch(`${APPS}/deployments/web`, { spec: { replicas: 3 } }));
    const request = find(`delete ${pod}`).at(-1);
    expect(request).toMatchObject({
      who: 'ReplicaSet controller',
      result: 'done',
      firstCause: 'You changed Deployment web',
    });
    const { title, spans } = client.cluster.episode(request?.span ?? 0, 500);
    expect(title).toBe(`delete Pod ${pod}`);
    expect(spans[0]).toMatchObject({ kind: 'input', object: 'deployments/default/web' });
    expect(spans.map(({ component }) => component)).toContainEqual(expect.stringMatching(/^kubelet/));
    expect(explain(pod).saw).toBe('ReplicaSet controller deleted it.');
    expect(explain(pod).reasons.at(-1)?.text).toBe('You changed Deployment web');
  });

  test('count an eviction as a deletion', () => {
    const eviction = (name: string) => ({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } });
    const pod = removedBy((name) => client.post(`${PODS}/${name}/eviction`, eviction(name)));
    expect(lines(`delete ${pod}`).at(-1)).toBe(`You: evict Pod ${pod}`);
    expect(explain(pod).saw).toBe('You evicted it.');
  });

  test('name each object that was deleted with its namespace', () => {
    client.post('/api/v1/namespaces', { metadata: { name: 'shop' } });
    client.post('/api/v1/namespaces/shop/configmaps', { metadata: { name: 'prices' } });
    client.delete('/api/v1/namespaces/shop');
    client.run(30);
    expect(lines('delete prices')).toEqual(['Namespace controller: delete ConfigMap prices']);
  });

  test('include reads, status updates and leases only if the search names them', () => {
    expect(lines('').filter((line) => /: (get|list|watch) |Lease|\(status\)/.test(line))).toEqual([]);
    for (const search of ['list', 'lease', 'status web']) expect(find(search)).not.toEqual([]);
    expect(find('delete nothing-like-this')).toEqual([]);
  });
});

test('the data flow of a component has what it wrote', () => {
  const flows = dataFlows(client.cluster.parts.kernel.trace);
  const of = (component: string) => flows.filter((row) => row.component === component).map(({ resource }) => resource);
  expect(of('kube-scheduler')).toContain('pods/binding');
  expect(of('deployment-controller')).toEqual(expect.arrayContaining(['replicasets', 'deployments/status']));
  expect(of('deployment-controller')).not.toContain('pods');
});

test('every reason of a problem leads to a step or to an object', () => {
  client.post(`${APPS}/deployments`, deploymentManifest('typo', 1, 'ngnix:1.27'));
  client.run(30);
  const { reasons } = client.cluster.explain({ object: 'deployments/default/typo' });
  expect(reasons.length).toBeGreaterThan(2);
  expect(
    reasons.filter(({ span, object }) => object === undefined && client.cluster.episode(span, 9).spans.length === 0),
  ).toEqual([]);
});

test.each([
  ['deployments', 'shop', deploymentManifest('shop', 3)],
  ['statefulsets', 'db', workloadManifest('StatefulSet', 'db', { replicas: 3 })],
  ['daemonsets', 'agent', workloadManifest('DaemonSet', 'agent')],
])('pods of %s are old or new only during a rollout', (plural, name, manifest) => {
  const versions = () => [...new Set(podsOf(name).map(({ version }) => version ?? 'none'))].sort().join();
  client.post(`${APPS}/${plural}`, manifest);
  client.run(60);
  expect(versions()).toBe('none');
  const before = new Set(podsOf(name).map(({ uid }) => uid));
  client.patch(`${APPS}/${plural}/${name}`, {
    spec: { template: { metadata: { annotations: { restarted: 'once' } } } },
  });
  client.runUntil(() => versions() === 'new,old');
  expect(podsOf(name).filter(({ uid, version }) => before.has(uid) !== (version === 'old'))).toEqual([]);
  client.runUntil(() => versions() === 'none', 300);
});
