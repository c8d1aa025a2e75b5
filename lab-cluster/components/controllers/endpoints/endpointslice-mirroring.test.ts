// Tests in a whole cluster that addresses in Endpoints reach EndpointSlices, for Services without a selector.
import { expect, test } from 'vitest';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const CORE = '/api/v1/namespaces/default';

function ask(cluster: Cluster, method: 'POST' | 'PUT' | 'PATCH' | 'DELETE', path: string, body?: unknown): void {
  const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
  cluster.apply({
    type: 'api',
    request: { method, path: `${CORE}/${path}`, headers, ...(body === undefined ? {} : { body }) },
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
}

function mirrors(cluster: Cluster): readonly EndpointSlice[] {
  const path = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
  const { items } = cluster.read({ method: 'GET', path }).body as ObjectList<EndpointSlice>;
  return items.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'database');
}

function addresses(cluster: Cluster): readonly string[] {
  return mirrors(cluster).flatMap(({ endpoints }) => endpoints.map((endpoint) => endpoint.addresses[0] ?? ''));
}

const subset = (...ips: readonly string[]): object => ({
  addresses: ips.map((ip) => ({ ip })),
  ports: [{ port: 5432 }],
});

test('the addresses of a Service without a selector are copied, changed and removed with its Endpoints', () => {
  const cluster = bootedCluster();
  const endpoints = { metadata: { name: 'database' }, subsets: [subset('192.0.2.7', '2001:db8::7')] };
  ask(cluster, 'POST', 'endpoints', endpoints);
  expect(mirrors(cluster)).toEqual([]);
  ask(cluster, 'POST', 'services', { metadata: { name: 'database' }, spec: { ports: [{ port: 5432 }] } });
  expect(mirrors(cluster).map(({ addressType }) => addressType)).toEqual(expect.arrayContaining(['IPv4', 'IPv6']));
  expect(mirrors(cluster)[0]?.endpoints[0]?.conditions).toEqual({ ready: true });
  expect(mirrors(cluster)[0]?.metadata.ownerReferences?.[0]?.kind).toBe('Endpoints');

  ask(cluster, 'PUT', 'endpoints/database', { ...endpoints, subsets: [subset('192.0.2.8')] });
  expect(addresses(cluster)).toEqual(['192.0.2.8']);

  ask(cluster, 'PATCH', 'endpoints/database', {
    metadata: { labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } },
  });
  expect(mirrors(cluster)).toEqual([]);
  ask(cluster, 'PATCH', 'endpoints/database', { metadata: { labels: null } });
  expect(addresses(cluster)).toEqual(['192.0.2.8']);

  ask(cluster, 'DELETE', 'services/database');
  expect(mirrors(cluster)).toEqual([]);
});
