// Tests which ports of a pod the command “Port Forward” offers.
import { expect, test } from 'vitest';
import type { Pod, Service } from '../kube/shapes.ts';
import { portsOfPod, portsOfService } from './forwardable-ports.ts';

const metadata = { name: 'web', uid: '1', resourceVersion: '1', creationTimestamp: '' };
const ports = [
  { name: 'http', containerPort: 8080 },
  { name: 'dns', containerPort: 53, protocol: 'UDP' },
];
const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: 'c', ports }] } } as Pod;

test('a pod offers the TCP ports that its containers declare', () => {
  expect(portsOfPod(pod)).toEqual([{ port: 8080, shown: 8080, name: 'http' }]);
});

test('a Service offers its own ports, which lead to ports of the pod by number, by name or unchanged', () => {
  const spec = {
    ports: [
      { port: 80, targetPort: 'http' },
      { port: 81, targetPort: 9000 },
      { port: 82 },
      { port: 83, targetPort: 'none' },
    ],
  };
  const service = { apiVersion: 'v1', kind: 'Service', metadata, spec } as Service;
  expect(portsOfService(service, pod).map(({ port, shown }) => [shown, port])).toEqual([
    [80, 8080],
    [81, 9000],
    [82, 82],
  ]);
});
