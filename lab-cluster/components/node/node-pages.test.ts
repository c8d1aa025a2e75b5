// Tests what agents and administrators find on a node: its files, and the pages of its components.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../api/core/node/types.ts';
import { PodLab } from '../../testing/fixtures/pod-lab.ts';

const lab = new PodLab();

test('a log collector mounts the id of the machine and the folder of logs', () => {
  const volumes = [
    { name: 'id', hostPath: { path: '/etc/machine-id', type: 'File' } },
    { name: 'logs', hostPath: { path: '/var/log/pods', type: 'Directory' } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  lab.startPod('collector', { command: ['cat', '/id'], volumeMounts }, { nodeName: 'node-1', volumes });
  expect(lab.logOf('collector')).toBe(
    `${(lab.ask('GET', '/api/v1/nodes/node-1') as KubeNode).status.nodeInfo?.machineID}\n`,
  );
});

test('kube-proxy tells its mode on the node', () => {
  lab.startPod('mode', { command: ['wget', '-qO-', 'localhost:10249/proxyMode'] }, { hostNetwork: true });
  expect(lab.logOf('mode')).toMatch(/^iptables\n?$/);
});

test.each(['/metrics', '/api/v1/nodes/node-1/proxy/metrics'])('%s shows that sidecars are enabled', (path) => {
  expect(lab.ask('GET', path)).toContain('kubernetes_feature_enabled{name="SidecarContainers",stage=""} 1\n');
});

test("an idle server with the node's network answers at the node's address and through a Service", () => {
  lab.create('services', {
    kind: 'Service',
    metadata: { name: 'agent' },
    spec: { selector: { app: 'agent' }, ports: [{ port: 9100 }] },
  });
  lab.startPod(
    'agent',
    { image: 'acme/agent', ports: [{ containerPort: 9100 }] },
    { hostNetwork: true, nodeName: 'node-1' },
  );
  lab.startPod(
    'scraper',
    { command: ['sh', '-c', 'wget -qO- 10.0.1.1:9100/a; wget -qO- agent:9100/a'] },
    { nodeName: 'node-2' },
  );
  expect(lab.logOf('scraper').match(/acme\/agent in pod/g)).toHaveLength(2);
});
