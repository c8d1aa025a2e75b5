// Tests the sentences for the scheduler's reasons.
import { expect, test } from 'vitest';
import { unfitText } from './unfit-reasons.ts';

test.each([
  ['0/3 nodes are available: 3 Too many pods', '3 nodes have reached their limit of pods'],
  ['1 Too many pods', '1 node has reached its limit of pods'],
  [
    '1 Insufficient cpu, 2 Insufficient memory',
    '1 node has too little free CPU, and 2 nodes have too little free memory',
  ],
  ['2 Insufficient nvidia.com/gpu', '2 nodes have too little free nvidia.com/gpu'],
  ['1 node(s) were unschedulable', '1 node is cordoned'],
  ['1 node(s) had untolerated taint(s)', '1 node has a taint that the pod does not tolerate'],
  ['2 node(s) had no available volume zone', '2 nodes have no available volume zone'],
  ["3 node(s) didn't match Pod's node affinity/selector", '3 nodes do not match its node selector or affinity'],
  ["1 node(s) didn't match pod anti-affinity rules", '1 node does not match pod anti-affinity rules'],
  ['1 node(s) exceed max volume count', '1 node exceeds the max volume count'],
  ['2 node(s) unavailable due to one or more pvc(s)', '2 nodes are unavailable due to one or more pvc(s)'],
  ['2 No licence', 'No licence (2 nodes)'],
  ['pod has unbound immediate PersistentVolumeClaims', 'pod has unbound immediate PersistentVolumeClaims'],
  ['', ''],
])('"%s" becomes "%s"', (reasons, text) => {
  expect(unfitText(reasons)).toBe(text);
});
