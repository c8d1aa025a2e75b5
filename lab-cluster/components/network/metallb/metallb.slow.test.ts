// Tests in a whole cluster how MetalLB gives Services addresses and announces them to the network.
import { beforeEach, expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { applySample } from '../../../testing/fixtures/apply-sample.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { clusterNetwork } from '../../../cluster/wiring/cluster-network.ts';
import { createRng } from '../../../base/sim/rng.ts';
import { deploymentManifest } from '../../../testing/fixtures/manifests.ts';
import type { PacketWalk } from '../packet-walk-types.ts';
import { routePacket } from '../walk.ts';
import { elect } from './speaker.ts';

let client: ClusterClient;

beforeEach(() => {
  client = new ClusterClient(bootedCluster({ preset: 'kubeadm' }));
  applySample(client, 'own-machines/metallb.yaml');
  client.post('/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 3));
  client.run(20);
});

const SERVICES = '/api/v1/namespaces/default/services';
const CONFIG = '/api/v1/namespaces/metallb-system/configmaps/config';
const rng = createRng(1, 'packets');

function expose(name: string, fields: object = {}, annotations = {}): void {
  client.post(SERVICES, {
    metadata: { name, annotations },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }], ...fields },
  });
}

const addressOf = (name: string): string | undefined =>
  client.get<Service>(`${SERVICES}/${name}`).status.loadBalancer.ingress?.[0]?.ip;

const eventsOf = (name: string, reason: string): readonly string[] =>
  client
    .list<KubeEvent>('/api/v1/namespaces/default/events')
    .flatMap((event) => (event.involvedObject.name === name && event.reason === reason ? [event.message ?? ''] : []));

/** A request from outside. */
const request = (to: string): PacketWalk =>
  routePacket(
    clusterNetwork(client.cluster.parts),
    { title: 'test', from: { kind: 'internet' }, to, port: 80, protocol: 'tcp' },
    rng,
  ).walk;

const routerSays = (to: string): string => request(to).hops.find(({ place }) => place === 'router')?.text ?? '';

test('in layer 2 mode one node answers ARP requests for the address of a Service, and another one after its failure', () => {
  expose('web');
  client.run(5);
  expect(addressOf('web')).toBe('10.0.250.1');
  expect(eventsOf('web', 'IPAllocated')).toEqual(['Assigned IP ["10.0.250.1"]']);
  const all = ['node-1', 'node-2', 'node-3'];
  const first = elect(all, '10.0.250.1') ?? '';
  expect(eventsOf('web', 'nodeAssigned')).toContain(`announcing from node "${first}"`);
  expect(request('10.0.250.1').outcome).toBe('answered');
  expect(routerSays('10.0.250.1')).toBe(`asks its network who has 10.0.250.1: ${first} answers`);
  expect(request('10.0.250.99').verdict).toBe("No machine answers the router's ARP request for 10.0.250.99.");

  client.cluster.apply({ type: 'machine', machine: first, change: 'switchOff' });
  expect(request('10.0.250.1').outcome).toBe('unroutable');
  client.run(8);
  const second =
    elect(
      all.filter((node) => node !== first),
      '10.0.250.1',
    ) ?? '';
  expect(routerSays('10.0.250.1')).toBe(`asks its network who has 10.0.250.1: ${second} answers`);
  client.cluster.apply({ type: 'machine', machine: first, change: 'switchOn' });
  client.run(60);
  expect(routerSays('10.0.250.1')).toContain(`${first} answers`);
});

test('with BGP the router learns a route through every node, until the speaker there is gone', () => {
  const config = `address-pools:
- { name: routed, protocol: bgp, addresses: [192.168.10.0/28], avoid-buggy-ips: true }
- { name: default, protocol: layer2, addresses: [10.0.250.1-10.0.250.2], auto-assign: false }
peers:
- { peer-address: 10.0.0.1, peer-asn: 64501, my-asn: 64500 }
`;
  client.patch(CONFIG, { data: { config } });
  expose('routed');
  client.run(5);
  expect(addressOf('routed')).toBe('192.168.10.1');
  expect(routerSays('192.168.10.1')).toMatch(
    /^has 3 equal routes to 192.168.10.1, learned over BGP: picks the one through node-\d$/,
  );
  expect(request('192.168.10.1').outcome).toBe('answered');
  expect(request('192.168.11.1').verdict).toContain('The router has no route to 192.168.11.1');
  client.cluster.apply({ type: 'kill', process: 'metallb-speaker/node-1' });
  client.run(0.1);
  expect(routerSays('192.168.10.1')).toContain('has 2 equal routes');
});

test('the controller creates the Secret that the speakers of MetalLB’s own manifests need', () => {
  const secret = client.get('/api/v1/namespaces/metallb-system/secrets/memberlist');
  expect(secret).toMatchObject({ metadata: { ownerReferences: [{ kind: 'Deployment', name: 'controller' }] } });
  expect(new ScriptRunner(client.cluster, {}).run('kubelab why').output).not.toContain('old values');
});

test('a Service gets the address that it names, or an event that says why not', () => {
  expose('named', { loadBalancerIP: '10.0.250.2' });
  expose('taken', { loadBalancerIP: '10.0.250.2' });
  expose('foreign', { loadBalancerIP: '10.9.9.9' });
  client.run(5);
  expect([addressOf('named'), addressOf('taken'), addressOf('foreign')]).toEqual(['10.0.250.2', undefined, undefined]);
  expect(eventsOf('taken', 'AllocationFailed')).toEqual([
    'Failed to allocate IP for "default/taken": can\'t change sharing key for "default/taken", address also in use by default/named',
  ]);
  expect(eventsOf('foreign', 'AllocationFailed')[0]).toContain('["10.9.9.9"] is not allowed in config');
  client.delete(`${SERVICES}/named`);
  client.run(5);
  expect(addressOf('taken')).toBe('10.0.250.2');
});

test.each([
  ['the class of another controller', { loadBalancerClass: 'example.com/other' }, {}, []],
  [
    'two wishes for an address',
    { loadBalancerIP: '10.0.250.2' },
    { 'metallb.io/loadBalancerIPs': '10.0.250.2' },
    ['can not have both'],
  ],
  [
    'an address outside its pool',
    { loadBalancerIP: '10.0.250.2' },
    { 'metallb.io/address-pool': 'other' },
    ['is not compatible with'],
  ],
])('a Service with %s stays pending', (_, fields, annotations, errors) => {
  expose('odd', fields, annotations);
  expose('plain');
  client.run(5);
  expect([addressOf('odd'), addressOf('plain')]).toEqual([undefined, '10.0.250.1']);
  expect(eventsOf('odd', 'AllocationFailed')).toEqual(errors.map((error) => expect.stringContaining(error)));
});
