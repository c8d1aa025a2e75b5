// Tests to which addresses programs on the user's computer connect.
import { expect, test } from 'vitest';
import { bootedCluster } from '../testing/boot.ts';
import { podLab } from '../testing/pod-lab.ts';
import { outsidePorts } from './outside-ports.ts';

test('a node port with externalTrafficPolicy Local is reached at a node that has a pod', () => {
  const cluster = bootedCluster({ seed: 3 });
  const { ask, run } = podLab(cluster);
  const spec = { type: 'NodePort', externalTrafficPolicy: 'Local', selector: { app: 'web' }, ports: [{ port: 80, nodePort: 30080 }] };
  ask('POST', '/api/v1/namespaces/default/services', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec });
  run('web', { image: 'nginx' }, { nodeName: 'node-3', seconds: 30 });
  expect(outsidePorts(cluster.parts).map(({ to }) => to)).toEqual([{ address: '10.0.1.3', port: 30080 }]);
});
