// Tests the sentences below the small cluster.
import { expect, test } from 'vitest';
import type { PodState } from '../../../lab-cluster/pictures/diagram-types.ts';
import { captionOf } from './caption.ts';

test.each<[PodState[], string]>([
  [['stopping', 'ready', 'ready'], 'You deleted a pod. The others still answer.'],
  [['stopping', 'ready'], 'You deleted a pod. The other one still answers.'],
  [['stopping'], 'You deleted a pod. No pod is left to answer.'],
  [['starting', 'ready', 'ready'], '3 wanted, 2 left. A new one starts on node-1.'],
  [['starting', 'starting', 'ready'], '3 wanted, 1 left. 2 new ones start.'],
  [['stopping', 'ready', 'ready', 'ready'], '3 again. Kubernetes keeps what you asked for.'],
])('for the pods %j it says: %s', (states, text) => {
  const pods = states.map((state) => ({ name: 'web', node: 'node-1', state, isEndpoint: false }));
  expect(captionOf({ pods, replicas: 3 }).join(' ')).toBe(text);
});
