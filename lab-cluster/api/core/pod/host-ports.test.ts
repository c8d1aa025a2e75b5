// Tests which ports of its node a pod needs.
import { expect, test } from 'vitest';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { collide, hostPortsOf } from './host-ports.ts';

test('counts the host ports of containers and sidecars, but not of init containers that end', () => {
  const pod = `spec: {containers: [{}, {ports: [{}, {hostPort: 0}, {hostPort: 1}]}],
    initContainers: [{ports: [{hostPort: 2}]}, {restartPolicy: Always, ports: [{hostPort: 3, hostIP: 10.0.0.1, protocol: UDP}]}]}`;
  expect(hostPortsOf(fromYaml(pod))).toEqual([
    { ip: '0.0.0.0', protocol: 'TCP', port: 1 },
    { ip: '10.0.0.1', protocol: 'UDP', port: 3 },
  ]);
  expect(hostPortsOf(fromYaml('spec: {containers: [{}]}'))).toEqual([]);
});

test.each([
  [{}, true],
  [{ ip: '0.0.0.0' }, true],
  [{ ip: '10.0.0.2' }, false],
  [{ protocol: 'UDP' }, false],
  [{ port: 81 }, false],
] as const)('a port collides with one that differs in %j: %s', (difference, expected) => {
  const one = { ip: '10.0.0.1', protocol: 'TCP', port: 80, containerPort: 80 } as const;
  expect([collide(one, { ...one, ...difference }), collide({ ...one, ...difference }, one)]).toEqual([
    expected,
    expected,
  ]);
});
