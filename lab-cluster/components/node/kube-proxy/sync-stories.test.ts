// Stories of kube-proxy's syncs, and tests of its modes and health checks.
import { expect, test } from 'vitest';
import { healthChecksOf } from '../../../base/sim/health-checks.ts';
import { NETFILTER_SLOT } from '../../../base/sim/netfilter.ts';
import { ControlPlaneStory } from '../../../testing/stories/control-plane-story.ts';
import { defineStories } from '../../../testing/stories/story.ts';
import type { IpvsRuleset } from './ipvs-rules.ts';
import { startKubeProxy } from './kube-proxy.ts';
import type { ProxySettings } from './proxy-mode.ts';

const begin = (settings: ProxySettings = { mode: 'iptables' }) =>
  new ControlPlaneStory((sim, transport) => startKubeProxy(sim, { nodeName: 'node-1', transport, settings }));
const story = defineStories(import.meta.dirname, begin);
const service = (spec: object = {}) => ({ spec: { clusterIP: '10.96.0.50', ports: [{ port: 80 }], ...spec } });
const local = {
  type: 'LoadBalancer',
  externalTrafficPolicy: 'Local',
  healthCheckNodePort: 30099,
  ports: [{ port: 80, nodePort: 30080 }],
};

/** Endpoints with odd numbers are on node-1. */
function serve(s: ControlPlaneStory, numbers: number[], more: object = {}): void {
  const endpoints = numbers.map((number) => ({
    addresses: [`10.244.0.${number}`],
    nodeName: `node-${2 - (number % 2)}`,
    ...more,
  }));
  s.step(`the endpoints are ${numbers.join()} ${JSON.stringify(more)}`, () => {
    const metadata = { labels: { 'kubernetes.io/service-name': 'web' } };
    if (s.has('endpointslices/web')) s.patch('endpointslices/web', { endpoints });
    else s.create('endpointslices/web', { metadata, addressType: 'IPv4', ports: [{ name: '', port: 80 }], endpoints });
  });
  s.wait(1);
}

story('syncs', 'each sync says which endpoints a Service has gained or lost', (s) => {
  s.create('services/web', service({ type: 'LoadBalancer' }));
  for (const numbers of [[1], [2, 3, 4, 5], [1, 2, 3, 4, 5, 6, 7, 8]]) serve(s, numbers);
  s.patch('services/web', { metadata: { annotations: { no: 'effect' } } });
  s.setStatus('services/web', { loadBalancer: { ingress: [{ ip: '198.51.100.1' }] } });
  s.patch('services/web', { spec: { sessionAffinity: 'ClientIP' } });
  s.whileDown('two Services are created', () =>
    ['a', 'b'].forEach((name, at) => s.create(`services/${name}`, service({ clusterIP: `10.96.0.${51 + at}` }))),
  );
  s.create('services/headless', service({ clusterIP: 'None' }));
  s.delete('services/a');
  s.wait(1);
});

test('the health check of a Service counts the endpoints of this node, until the Service is deleted', () => {
  const s = begin();
  const counts = () => [...healthChecksOf(s.lab.controlPlane)];
  s.create('services/web', service(local));
  serve(s, [1, 2, 3]);
  expect(counts()).toEqual([[30099, 2]]);
  s.delete('services/web');
  s.wait(1);
  expect(counts()).toEqual([]);
});

test('in the mode ipvs, each address of a Service is a virtual server, whose endpoints follow the policy and the hints', () => {
  const s = begin({ mode: 'ipvs', scheduler: 'lc' });
  const servers = (): string[] =>
    [...(s.lab.controlPlane.kernel.get(NETFILTER_SLOT) as IpvsRuleset).ipvs.virtualServers.values()]
      .filter((server) => server.service.includes('web'))
      .map(
        (server) =>
          `${server.address}:${server.port} ${server.scheduler} ${server.servers.map(({ address }) => address.at(-1)).join()}`,
      );
  s.create('services/web', service({ ...local, externalIPs: ['192.0.2.1'] }));
  s.setStatus('services/web', { loadBalancer: { ingress: [{ ip: '198.51.100.1' }] } });
  serve(s, [1, 2]);
  expect(servers()).toEqual(['10.96.0.50:80 lc 1,2', '192.0.2.1:80 lc 1', '198.51.100.1:80 lc 1', ':30080 lc 1']);
  const endpoints = [1, 2].map((number) => ({
    addresses: [`10.244.0.${number}`],
    hints: { forZones: [{ name: `z${number}` }] },
  }));
  s.patch('endpointslices/web', { endpoints });
  s.addNode('node-1', { labels: { 'topology.kubernetes.io/zone': 'z2' } });
  s.wait(1);
  expect(servers()[0]).toBe('10.96.0.50:80 lc 2');
});
