// Tests the records that CoreDNS answers for Services, pods and addresses.
import { expect, test } from 'vitest';
import type { Service, ServiceSpec } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { answerQuery, type DnsResponse, type WholeZone } from './dns-records.ts';

const meta = { uid: 'u', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'shop' };
const ports = [{ name: 'http', port: 80 }];

function zone(spec: Partial<ServiceSpec>): WholeZone {
  const service: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...meta, name: 'web' },
    spec: { ports, ...spec },
    status: { loadBalancer: {} },
  };
  const slice: EndpointSlice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...meta, name: 'web-abc', labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints: [
      { addresses: ['10.244.1.2'], conditions: { ready: true }, hostname: 'web-0' },
      { addresses: ['10.244.2.2'] },
    ],
  };
  return {
    service: (namespace, name) => (namespace === 'shop' && name === 'web' ? service : undefined),
    slices: () => [slice],
    allServices: () => [service],
    allSlices: () => [slice],
  };
}

function data(response: DnsResponse): readonly string[] {
  return [response.code, ...response.records.map((record) => `${record.type} ${record.data}`)];
}

const clusterIP = zone({ clusterIP: '10.96.0.20' });
const headless = zone({ clusterIP: 'None' });

test.each([
  ['the address of a Service', clusterIP, 'web.shop.svc.cluster.local', 'A', ['NOERROR', 'A 10.96.0.20']],
  ['no IPv6 address, but no error either', clusterIP, 'web.shop.svc.cluster.local', 'AAAA', ['NOERROR']],
  [
    'the port of a Service',
    clusterIP,
    '_http._tcp.web.shop.svc.cluster.local',
    'SRV',
    ['NOERROR', 'SRV 0 100 80 web.shop.svc.cluster.local.'],
  ],
  [
    'the ports of the pods behind a headless Service',
    headless,
    '_http._tcp.web.shop.svc.cluster.local',
    'SRV',
    [
      'NOERROR',
      'SRV 0 50 8080 web-0.web.shop.svc.cluster.local.',
      'SRV 0 50 8080 10-244-2-2.web.shop.svc.cluster.local.',
    ],
  ],
  [
    'a pod without hostname by its address',
    headless,
    '10-244-2-2.web.shop.svc.cluster.local',
    'A',
    ['NOERROR', 'A 10.244.2.2'],
  ],
  [
    'the name of a Service’s address',
    clusterIP,
    '20.0.96.10.in-addr.arpa',
    'PTR',
    ['NOERROR', 'PTR web.shop.svc.cluster.local.'],
  ],
  [
    'the name of a pod’s address',
    headless,
    '2.1.244.10.in-addr.arpa',
    'PTR',
    ['NOERROR', 'PTR web-0.web.shop.svc.cluster.local.'],
  ],
  [
    'the address in the name of a pod',
    clusterIP,
    '10-244-1-2.shop.pod.cluster.local',
    'A',
    ['NOERROR', 'A 10.244.1.2'],
  ],
  [
    'the alias of an ExternalName Service',
    zone({ type: 'ExternalName', externalName: 'db.example.org' }),
    'web.shop.svc.cluster.local',
    'A',
    ['NOERROR', 'CNAME db.example.org.'],
  ],
  ['an unknown name', clusterIP, 'api.shop.svc.cluster.local', 'A', ['NXDOMAIN']],
  ['a name outside the cluster, which only other servers know', clusterIP, 'example.org', 'A', ['SERVFAIL']],
])('answers %s', (_, asked, name, type, expected) => {
  expect(data(answerQuery(asked, { name, type }))).toEqual(expected);
});
