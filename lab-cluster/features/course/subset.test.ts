// Tests the comparison of an object with a part that it must contain.
import { expect, test } from 'vitest';
import { differenceOf } from './subset.ts';

const containers = [
  { name: 'side', image: 'busybox' },
  { name: 'web', image: 'nginx:1.27', resources: { limits: { cpu: '1', memory: '1Gi' } } },
];
const object = { metadata: { labels: { version: '1.10' } }, spec: { replicas: 2, containers } };

test.each([
  [{ spec: { replicas: 2 } }, undefined],
  [{ spec: { replicas: 3 } }, 'spec.replicas 2, not 3'],
  [{ status: { readyReplicas: 0 }, spec: { paused: false, nodeName: null } }, undefined],
  [{ status: { readyReplicas: 1 } }, 'status.readyReplicas 0, not 1'],
  [{ spec: { replicas: null } }, 'spec.replicas 2, which must be absent'],
  [{ spec: { containers: [{ image: 'nginx:1.27' }, { name: 'side' }] } }, undefined],
  [{ spec: { containers: [{ name: 'web', image: 'nginx:1.28' }] } }, 'spec.containers[1].image nginx:1.27, not nginx:1.28'],
  [{ spec: { containers: [{ image: 'redis' }] } }, 'no {"image":"redis"} in spec.containers'],
  [{ spec: { containers: [{ resources: { limits: { cpu: '1000m', memory: '1024Mi' } } }] } }, undefined],
  [{ metadata: { labels: { version: '1.1' } } }, 'metadata.labels.version 1.10, not 1.1'],
  [{ spec: { affinity: {} } }, 'no spec.affinity'],
  [{ spec: { constructor: 'x' } }, 'no spec.constructor'],
])('compares with %j', (wanted, difference) => {
  expect(differenceOf(object, wanted)).toBe(difference);
});

test('names no item of a list when another item is missing', () => {
  expect(differenceOf({ rules: [{ host: 'a' }] }, { rules: [{ host: 'b' }] })).toBe('no host b in rules');
  expect(differenceOf({ envFrom: [{ configMapRef: {} }] }, { envFrom: [{ secretRef: { name: 'b' } }] })).toBe('no secretRef in envFrom');
});
