// Tests Services of type LoadBalancer in a whole cluster, from their creation to the removal of the load balancer.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import { loadBalancersOf } from '../network/walk-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { serviceManifest } from '../../testing/fixtures/manifests.ts';

const path = '/api/v1/namespaces/default/services';
const second = 1_000_000;

function ask(cluster: Cluster, method: 'POST' | 'PATCH' | 'DELETE', where: string, body?: unknown): void {
  const headers = method === 'PATCH' ? { 'content-type': 'application/strategic-merge-patch+json' } : {};
  cluster.apply({ type: 'api', request: { method, path: where, headers, ...(body === undefined ? {} : { body }) } });
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * second);
}

const serviceOf = (cluster: Cluster): Service | undefined =>
  cluster.objectAt('services/default/web') as Service | undefined;
const addressOf = (cluster: Cluster): string | undefined => serviceOf(cluster)?.status.loadBalancer.ingress?.[0]?.ip;

function reasons(cluster: Cluster): string[] {
  const { items } = cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events' })
    .body as ObjectList<KubeEvent>;
  return items.filter((event) => event.involvedObject.name === 'web').map((event) => event.reason ?? '');
}

describe('a Service of type LoadBalancer', () => {
  test('gets a public address after about two seconds, and is deleted only after its load balancer', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', path, serviceManifest('web', 'LoadBalancer'));
    run(cluster, 1);
    expect(addressOf(cluster)).toBeUndefined();
    run(cluster, 3);
    expect(addressOf(cluster)).toMatch(/^198\.51\.100\.\d+$/);
    expect(serviceOf(cluster)?.metadata.finalizers).toContain('service.kubernetes.io/load-balancer-cleanup');
    expect(reasons(cluster)).toEqual(expect.arrayContaining(['EnsuringLoadBalancer', 'EnsuredLoadBalancer']));
    ask(cluster, 'DELETE', `${path}/web`);
    run(cluster, 0.1);
    expect(serviceOf(cluster)?.metadata.deletionTimestamp).toBeDefined();
    run(cluster, 3);
    expect(serviceOf(cluster)).toBeUndefined();
    expect(reasons(cluster)).toEqual(expect.arrayContaining(['DeletingLoadBalancer', 'DeletedLoadBalancer']));
  });

  test('loses its address when its type changes to ClusterIP', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', path, serviceManifest('web', 'LoadBalancer'));
    run(cluster, 5);
    ask(cluster, 'PATCH', `${path}/web`, { spec: { type: 'ClusterIP' } });
    run(cluster, 5);
    expect(addressOf(cluster)).toBeUndefined();
    expect(serviceOf(cluster)?.metadata.finalizers ?? []).toEqual([]);
    expect(reasons(cluster)).toContain('Type');
  });

  test('keeps its address when cloud-controller-manager is killed and restarted', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', path, serviceManifest('web', 'LoadBalancer'));
    run(cluster, 5);
    const before = addressOf(cluster);
    cluster.apply({ type: 'kill', process: 'cloud-controller-manager' });
    run(cluster, 2);
    cluster.apply({ type: 'restart', process: 'cloud-controller-manager' });
    run(cluster, 10);
    expect(addressOf(cluster)).toBe(before);
  });

  test('keeps a node that is not ready, because its load balancer checks the health of nodes itself', () => {
    const cluster = bootedCluster();
    ask(cluster, 'POST', path, serviceManifest('web', 'LoadBalancer'));
    cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    run(cluster, 60);
    const [balancer] = loadBalancersOf(cluster.parts.kernel.machines);
    expect(balancer?.nodes).toHaveLength(3);
  });

  test('is retried after 5 s and more, until the cloud provider answers', () => {
    const cluster = bootedCluster();
    cluster.apply({ type: 'kill', process: 'cloud' });
    ask(cluster, 'POST', path, serviceManifest('web', 'LoadBalancer'));
    run(cluster, 5);
    expect(addressOf(cluster)).toBeUndefined();
    expect(reasons(cluster).filter((reason) => reason === 'SyncLoadBalancerFailed')).toHaveLength(1);
    cluster.apply({ type: 'restart', process: 'cloud' });
    run(cluster, 60);
    expect(addressOf(cluster)).toMatch(/^198\.51\.100\./);
  });
});
