// Tests features of Services in a whole cluster: health checks, traffic distribution, ranges of clients, and even
// shares.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { clusterNetwork } from '../../cluster/wiring/cluster-network.ts';
import { createRng } from '../../base/sim/rng.ts';
import { NETFILTER_SLOT, type Ruleset } from '../../base/sim/netfilter.ts';
import { evaluate } from '../../base/sim/netfilter-walk.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import { routePacket } from './walk.ts';

const core = '/api/v1/namespaces/default';

function ask(cluster: Cluster, method: 'POST' | 'PATCH', path: string, body: unknown, seconds = 1): void {
  const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
  cluster.apply({ type: 'api', request: { method, path, headers, body } });
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

function webCluster(spec: object, replicas = 2): Cluster {
  const cluster = bootedCluster({ seed: 7 });
  ask(cluster, 'POST', '/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', replicas));
  ask(
    cluster,
    'POST',
    `${core}/services`,
    { metadata: { name: 'web' }, spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } },
    30,
  );
  return cluster;
}

function logOf(cluster: Cluster, pod: string): string {
  let log = '';
  cluster.apply({ type: 'api', request: { method: 'GET', path: `${core}/pods/${pod}/log` } }, (output) => {
    if (output.type === 'api') log = output.response.raw?.text ?? '';
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return log;
}

const serviceOf = (cluster: Cluster): Service => cluster.objectAt('services/default/web') as Service;

function slicesOf(cluster: Cluster): readonly EndpointSlice[] {
  const path = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
  return (cluster.read({ method: 'GET', path }).body as ObjectList<EndpointSlice>).items.filter(({ metadata }) =>
    metadata.name.startsWith('web-'),
  );
}

function send(cluster: Cluster, to: string, seed: number): PacketWalk {
  const network = clusterNetwork(cluster.parts);
  return routePacket(
    network,
    { title: 'GET /', from: { kind: 'internet' }, to, port: 80, protocol: 'tcp' },
    createRng(seed, 'packet'),
  ).walk;
}

test('externalTrafficPolicy Local: nodes answer health checks, and the load balancer uses only nodes with a pod', () => {
  const cluster = webCluster({ type: 'LoadBalancer', externalTrafficPolicy: 'Local' }, 1);
  const { spec, status } = serviceOf(cluster);
  const urls = cluster.parts.machines.workers
    .map(({ address }) => `http://${address}:${spec.healthCheckNodePort}`)
    .join(' ');
  const script = `for url in ${urls}; do curl -s -o /tmp/out -w '%{http_code} ' $url; grep -o 'localEndpoints.*' /tmp/out; done`;
  const container = { name: 'c', image: 'curlimages/curl', command: ['sh', '-c', script] };
  ask(
    cluster,
    'POST',
    `${core}/pods`,
    { metadata: { name: 'client' }, spec: { restartPolicy: 'Never', containers: [container] } },
    20,
  );
  const log = logOf(cluster, 'client');
  expect(log.trim().split('\n').sort()).toEqual([
    '200 localEndpoints": 1,',
    '503 localEndpoints": 0,',
    '503 localEndpoints": 0,',
  ]);
  const ip = status.loadBalancer.ingress?.[0]?.ip ?? '';
  for (let seed = 0; seed < 20; seed++) {
    const { outcome, hops } = send(cluster, ip, seed);
    expect(outcome).toBe('answered');
    expect(hops.find(({ place }) => place.startsWith('default/web-'))?.source).toMatch(/^203\.0\.113\.7:/);
  }
});

test('loadBalancerSourceRanges: the load balancer drops packets of other clients', () => {
  const cluster = webCluster({ type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] });
  const ip = serviceOf(cluster).status.loadBalancer.ingress?.[0]?.ip ?? '';
  expect(send(cluster, ip, 1)).toMatchObject({
    outcome: 'dropped',
    verdict: expect.stringContaining('loadBalancerSourceRanges'),
  });
  ask(cluster, 'PATCH', `${core}/services/web`, { spec: { loadBalancerSourceRanges: ['203.0.113.0/24'] } }, 10);
  expect(send(cluster, ip, 1).outcome).toBe('answered');
});

/** The endpoints that a node's rules choose for connections to the ClusterIP. */
function shares(cluster: Cluster, node: number, connections: number): ReadonlyMap<string, number> {
  const machine = cluster.parts.machines.workers[node - 1];
  const ruleset = machine?.kernel.get(NETFILTER_SLOT) as Ruleset;
  const rng = createRng(1, 'shares');
  const host = { isLocal: () => false, state: 'NEW', outgoingAddress: '', draw: () => rng.unit() } as const;
  const destination = serviceOf(cluster).spec.clusterIP ?? '';
  const packet = {
    protocol: 'tcp',
    source: '10.244.1.99',
    sourcePort: 1,
    destination,
    destinationPort: 80,
    mark: 0,
  } as const;
  const counts = new Map<string, number>();
  for (let each = 0; each < connections; each++) {
    const chosen = evaluate(ruleset, 'nat', 'PREROUTING', packet, host).packet.destination;
    counts.set(chosen, (counts.get(chosen) ?? 0) + 1);
  }
  return counts;
}

test('trafficDistribution: each node prefers pods of its zone, or its own, and the shares of 10,000 connections are even', () => {
  const cluster = webCluster({}, 6);
  const even = [...shares(cluster, 1, 10_000).values()];
  expect(even).toHaveLength(6);
  // Chi-squared with 5 degrees of freedom: 20.5 is exceeded once in a thousand runs.
  expect(even.reduce((sum, count) => sum + (count - 10_000 / 6) ** 2 / (10_000 / 6), 0)).toBeLessThan(20.5);

  for (const [node, zone] of [
    ['node-1', 'a'],
    ['node-2', 'a'],
    ['node-3', 'b'],
  ]) {
    ask(cluster, 'PATCH', `/api/v1/nodes/${node}`, { metadata: { labels: { 'topology.kubernetes.io/zone': zone } } });
  }
  ask(cluster, 'PATCH', `${core}/services/web`, { spec: { trafficDistribution: 'PreferSameZone' } }, 5);
  const endpoints = slicesOf(cluster).flatMap((slice) => slice.endpoints);
  const onNodes = (...nodes: readonly string[]): readonly string[] =>
    endpoints
      .filter(({ nodeName = '' }) => nodes.includes(nodeName))
      .map(({ addresses }) => addresses[0] ?? '')
      .sort();
  expect(endpoints.every(({ zone, hints }) => hints?.forZones?.[0]?.name === zone && zone !== undefined)).toBe(true);
  expect([...shares(cluster, 1, 500).keys()].sort()).toEqual(onNodes('node-1', 'node-2'));
  expect([...shares(cluster, 3, 500).keys()].sort()).toEqual(onNodes('node-3'));

  ask(cluster, 'PATCH', `${core}/services/web`, { spec: { trafficDistribution: 'PreferSameNode' } }, 5);
  expect([...shares(cluster, 1, 500).keys()].sort()).toEqual(onNodes('node-1'));
  ask(cluster, 'PATCH', `${core}/services/web`, { spec: { trafficDistribution: null } }, 5);
  expect(shares(cluster, 1, 500).size).toBe(6);
});

test('topology-mode Auto: each zone uses its own pods, until there are too few', () => {
  const cluster = webCluster({}, 6);
  const eventsOf = (): readonly string[] =>
    (cluster.read({ method: 'GET', path: `${core}/events` }).body as ObjectList<KubeEvent>).items
      .filter(({ involvedObject }) => involvedObject.kind === 'Service')
      .map(({ reason, message }) => `${reason}: ${message}`);
  ask(
    cluster,
    'PATCH',
    `${core}/services/web`,
    { metadata: { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } } },
    5,
  );
  const endpoints = slicesOf(cluster).flatMap((slice) => slice.endpoints);
  expect(new Set(endpoints.map(({ hints }) => hints?.forZones?.[0]?.name))).toEqual(
    new Set(['lab-1a', 'lab-1b', 'lab-1c']),
  );
  expect(eventsOf()).toEqual(['TopologyAwareHintsEnabled: Topology Aware Hints has been enabled, addressType: IPv4']);
  const own = endpoints.filter(({ nodeName }) => nodeName === 'node-2').map(({ addresses }) => addresses[0]);
  expect([...shares(cluster, 2, 500).keys()].sort()).toEqual(own.sort());

  ask(cluster, 'PATCH', '/apis/apps/v1/namespaces/default/deployments/web', { spec: { replicas: 2 } }, 40);
  expect(slicesOf(cluster).flatMap((slice) => slice.endpoints.map(({ hints }) => hints))).toEqual([
    undefined,
    undefined,
  ]);
  expect(eventsOf()).toContain(
    'TopologyAwareHintsDisabled: Insufficient number of endpoints (2 endpoints, 3 zones), addressType: IPv4',
  );
});
