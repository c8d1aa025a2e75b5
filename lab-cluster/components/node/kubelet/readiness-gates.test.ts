// Tests pods whose readiness also depends on a condition that another client sets.
import { expect, test } from 'vitest';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const PODS = '/api/v1/namespaces/default/pods';
const GATE = 'example.com/registered';

test('a pod is ready only while the condition of its readiness gate is True', () => {
  const client = new ClusterClient(bootedCluster());
  const spec = { readinessGates: [{ conditionType: GATE }], containers: [{ name: 'c', image: 'nginx:1.27' }] };
  const ready = (): unknown => podCondition(client.get<Pod>(`${PODS}/web`), 'Ready');
  const setGate = (status: string): void => {
    client.patch(`${PODS}/web/status`, { status: { conditions: [{ type: GATE, status }] } });
    client.run(1);
  };
  client.post(PODS, { metadata: { name: 'web' }, spec });
  client.run(20);
  expect(ready()).toMatchObject({
    status: 'False',
    message: `corresponding condition of pod readiness gate "${GATE}" does not exist.`,
  });
  setGate('True');
  expect(ready()).toMatchObject({ status: 'True' });
  setGate('False');
  expect(ready()).toMatchObject({
    status: 'False',
    message: `the status of pod readiness gate "${GATE}" is not "True", but False`,
  });
});
