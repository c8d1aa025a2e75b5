// Tests to which addresses programs on the user's computer connect.
import { expect, test } from 'vitest';
import { PodLab } from '../../testing/fixtures/pod-lab.ts';
import { outsidePorts } from './outside-ports.ts';

test('a node port with externalTrafficPolicy Local is reached at a node that has a pod', () => {
  const lab = new PodLab();
  const spec = {
    type: 'NodePort',
    externalTrafficPolicy: 'Local',
    selector: { app: 'web' },
    ports: [{ port: 80, nodePort: 30080 }],
  };
  lab.create('services', { kind: 'Service', metadata: { name: 'web' }, spec });
  lab.startPod('web', { image: 'nginx' }, { nodeName: 'node-3' });
  expect(outsidePorts(lab.cluster.parts).map(({ to }) => to)).toEqual([{ address: '10.0.1.3', port: 30080 }]);
});
