// Tests several controllers in a whole cluster: garbage collection, namespaces, endpoints, and nodes that fail.
import { describe, expect, test } from 'vitest';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { ConfigMap } from '../../api/core/config-map/kind.ts';
import type { Endpoints } from '../../api/core/endpoints/kind.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../../testing/fixtures/manifests.ts';

const second = 1_000_000;
const deploymentsPath = '/apis/apps/v1/namespaces/default/deployments';

function ask(cluster: Cluster, method: 'POST' | 'PATCH' | 'DELETE', path: string, body?: unknown): void {
  const headers = method === 'PATCH' ? { 'content-type': 'application/strategic-merge-patch+json' } : {};
  cluster.apply(
    { type: 'api', request: { method, path, headers, ...(body === undefined ? {} : { body }) } },
    (output) => {
      if (output.type === 'api') expect(output.response.code, JSON.stringify(output.response.body)).toBeLessThan(300);
    },
  );
}

function list<T extends KubeObject>(cluster: Cluster, path: string): readonly T[] {
  return (cluster.read({ method: 'GET', path }).body as ObjectList<T>).items;
}

const podsOf = (cluster: Cluster, namespace = 'default'): readonly Pod[] =>
  list<Pod>(cluster, `/api/v1/namespaces/${namespace}/pods`);

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * second);
}

function withDeployment(replicas: number): Cluster {
  const cluster = bootedCluster();
  ask(cluster, 'POST', deploymentsPath, deploymentManifest('web', replicas));
  run(cluster, 40);
  expect(podsOf(cluster).filter((pod) => pod.status.phase === 'Running')).toHaveLength(replicas);
  return cluster;
}

function deleteDeployment(cluster: Cluster, propagationPolicy: string): void {
  ask(cluster, 'DELETE', `${deploymentsPath}/web`, { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy });
}

describe('the garbage collector', () => {
  test('deletes the ReplicaSet and the pods of a deleted Deployment', () => {
    const cluster = withDeployment(3);
    deleteDeployment(cluster, 'Background');
    run(cluster, 60);
    expect(podsOf(cluster)).toHaveLength(0);
    expect(list(cluster, '/apis/apps/v1/namespaces/default/replicasets')).toHaveLength(0);
  });

  test('keeps a Deployment until its last pod is deleted if the propagation policy is Foreground', () => {
    const cluster = withDeployment(2);
    deleteDeployment(cluster, 'Foreground');
    const endUs = cluster.nowUs + 60 * second;
    while (cluster.objectAt('deployments/default/web') !== undefined && cluster.nowUs < endUs) cluster.step();
    expect(cluster.nowUs).toBeLessThan(endUs);
    expect(podsOf(cluster)).toHaveLength(0);
  });

  test('keeps ReplicaSet and pods, without an owner, if the propagation policy is Orphan', () => {
    const cluster = withDeployment(2);
    deleteDeployment(cluster, 'Orphan');
    run(cluster, 30);
    const [set] = list<ReplicaSet>(cluster, '/apis/apps/v1/namespaces/default/replicasets');
    expect(cluster.objectAt('deployments/default/web')).toBeUndefined();
    expect(set?.metadata.ownerReferences ?? []).toEqual([]);
    expect(podsOf(cluster).filter((pod) => pod.status.phase === 'Running')).toHaveLength(2);
  });

  test('deletes the dependents of owners that were deleted while it was down', () => {
    const cluster = withDeployment(3);
    cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    deleteDeployment(cluster, 'Background');
    run(cluster, 5);
    expect(podsOf(cluster)).toHaveLength(3);
    cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    run(cluster, 60);
    expect(podsOf(cluster)).toHaveLength(0);
  });
});

describe('a namespace', () => {
  test('gets a service account and the root certificate', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
    run(cluster, 2);
    expect(cluster.objectAt('serviceaccounts/shop/default')).toBeDefined();
    const map = cluster.objectAt('configmaps/shop/kube-root-ca.crt') as ConfigMap;
    expect(map.data?.['ca.crt']).toBe(cluster.signerCertificate);
  });

  test('deletes its contents before itself, and pods first', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
    run(cluster, 1);
    ask(cluster, 'POST', '/apis/apps/v1/namespaces/shop/deployments', deploymentManifest('web', 2));
    ask(cluster, 'POST', '/api/v1/namespaces/shop/services', serviceManifest('web'));
    run(cluster, 40);
    const from = cluster.revision;
    ask(cluster, 'DELETE', '/api/v1/namespaces/shop');
    run(cluster, 60);
    expect(cluster.objectAt('namespaces/shop')).toBeUndefined();
    expect(podsOf(cluster, 'shop')).toHaveLength(0);
    const gone = cluster.changesSince(from).filter((change) => change.next === undefined);
    const first = (plural: string): number => gone.findIndex((change) => change.plural === plural);
    expect(first('pods')).toBeLessThan(first('deployments'));
    expect(gone.at(-1)?.object).toBe('namespaces/shop');
  });
});

describe('a service', () => {
  test('with more than 100 pods has slices of at most 100', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', deploymentsPath, deploymentManifest('web', 130));
    ask(cluster, 'POST', '/api/v1/namespaces/default/services', serviceManifest('web'));
    run(cluster, 120);
    const slices = list<EndpointSlice>(cluster, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices').filter(
      (slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === 'web',
    );
    const addresses = slices.flatMap((slice) => slice.endpoints.flatMap((endpoint) => endpoint.addresses));
    expect(slices).toHaveLength(2);
    for (const slice of slices) expect(slice.endpoints.length).toBeLessThanOrEqual(100);
    expect(new Set(addresses).size).toBe(130);
    const old = cluster.objectAt('endpoints/default/web') as Endpoints;
    expect(old.subsets?.[0]?.addresses).toHaveLength(130);
  });

  test('loses its Endpoints and EndpointSlices when it is deleted', () => {
    const cluster = withDeployment(2);
    ask(cluster, 'POST', '/api/v1/namespaces/default/services', serviceManifest('web'));
    run(cluster, 5);
    ask(cluster, 'DELETE', '/api/v1/namespaces/default/services/web');
    run(cluster, 5);
    expect(cluster.objectAt('endpoints/default/web')).toBeUndefined();
    const left = list<EndpointSlice>(cluster, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices');
    expect(left.map((slice) => slice.metadata.name)).toEqual(['kubernetes']);
  });
});

describe('a node whose kubelet is dead', () => {
  test('is not ready and tainted after 50 s, and its pods are replaced 300 s later', () => {
    const cluster = withDeployment(6);
    ask(cluster, 'POST', '/api/v1/namespaces/default/services', serviceManifest('web'));
    run(cluster, 5);
    const node = podsOf(cluster)[0]?.spec.nodeName ?? '';
    const there = podsOf(cluster).filter((pod) => pod.spec.nodeName === node);
    const nodeOf = (): KubeNode => cluster.objectAt(`nodes/${node}`) as KubeNode;
    const endpoints = (): number =>
      (cluster.objectAt('endpoints/default/web') as Endpoints).subsets?.[0]?.addresses?.length ?? 0;
    cluster.apply({ type: 'kill', process: `kubelet/${node}` });
    run(cluster, 39);
    expect(nodeOf().status.conditions?.find((one) => one.type === 'Ready')?.status).toBe('True');
    run(cluster, 12);
    expect(nodeOf().status.conditions?.find((one) => one.type === 'Ready')).toMatchObject({
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
    });
    expect(nodeOf().spec.taints?.map((taint) => `${taint.key}:${taint.effect}`)).toEqual([
      'node.kubernetes.io/unreachable:NoSchedule',
      'node.kubernetes.io/unreachable:NoExecute',
    ]);
    expect(endpoints()).toBe(6 - there.length);
    run(cluster, 285);
    expect(podsOf(cluster)).toHaveLength(6);
    run(cluster, 20);
    expect(endpoints()).toBe(6);
    expect(podsOf(cluster).filter((pod) => pod.metadata.deletionTimestamp !== undefined)).toHaveLength(there.length);
    const reasons = list<KubeEvent>(cluster, '/api/v1/namespaces/default/events').map((event) => event.reason);
    expect(reasons).toEqual(expect.arrayContaining(['NodeNotReady', 'TaintManagerEviction']));

    cluster.apply({ type: 'restart', process: `kubelet/${node}` });
    run(cluster, 60);
    expect(nodeOf().spec.taints ?? []).toEqual([]);
    expect(podsOf(cluster)).toHaveLength(6);
  });

  test('gets a RegisteredNode event within five seconds, and again after a restart of the controller manager', () => {
    const cluster = bootedCluster();
    const registrations = (): readonly (number | undefined)[] =>
      list<KubeEvent>(cluster, '/api/v1/namespaces/default/events')
        .filter((event) => event.reason === 'RegisteredNode')
        .map((event) => event.count);
    run(cluster, 5);
    expect(registrations()).toEqual([1, 1, 1]);
    cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    run(cluster, 60);
    expect(registrations().reduce<number>((sum, count) => sum + (count ?? 0), 0)).toBe(6);
  });

  test('keeps its pods if the kubelet restarts in time', () => {
    const cluster = withDeployment(3);
    const before = podsOf(cluster)
      .map((pod) => pod.metadata.uid)
      .sort();
    const node = podsOf(cluster)[0]?.spec.nodeName ?? '';
    cluster.apply({ type: 'kill', process: `kubelet/${node}` });
    run(cluster, 200);
    cluster.apply({ type: 'restart', process: `kubelet/${node}` });
    run(cluster, 400);
    expect(
      podsOf(cluster)
        .map((pod) => pod.metadata.uid)
        .sort(),
    ).toEqual(before);
  });
});

test('every node gets its own range of pod addresses', () => {
  const cluster = bootedCluster({ workers: 5 });
  run(cluster, 10);
  const ranges = list<KubeNode>(cluster, '/api/v1/nodes').map((node) => node.spec.podCIDR);
  expect(new Set(ranges).size).toBe(5);
  for (const range of ranges) expect(range).toMatch(/^10\.244\.\d+\.0\/24$/);
});
