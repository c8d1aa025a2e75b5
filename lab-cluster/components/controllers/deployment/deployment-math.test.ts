// Tests the numbers and annotations that a Deployment computes for its ReplicaSets.
import { expect, test } from 'vitest';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { namesOf, plainObject, timestampAt } from '../../../testing/fixtures/plain-objects.ts';
import { revisionAnnotations } from './deployment-annotations.ts';
import { maxSurge, maxUnavailable, newReplicasWanted, proportionOf } from './deployment-math.ts';
import { byCreation } from './deployment-pass.ts';

const deployment = (replicas: number, surge: unknown, unavailable: unknown, status = {}): Deployment =>
  plainObject('Deployment', 'web', {
    spec: { replicas, strategy: { rollingUpdate: { maxSurge: surge, maxUnavailable: unavailable } } },
    status,
  });
const set = (replicas: number, metadata = {}): ReplicaSet =>
  plainObject('ReplicaSet', 'web', { metadata, spec: { replicas } });

test.each([
  [10, '25%', '25%', [3, 2]],
  [1, '25%', '25%', [1, 0]],
  [3, 0, '10%', [0, 1]],
  [2, 1, 5, [1, 2]],
  [0, 1, 1, [1, 0]],
  [4, undefined, 2, [0, 2]],
])('%d replicas with maxSurge %s and maxUnavailable %s allow %j', (replicas, surge, unavailable, expected) => {
  expect([maxSurge, maxUnavailable].map((limit) => limit(deployment(replicas, surge, unavailable)))).toEqual(expected);
});

test.each([
  [10, 0, 2],
  [9, 3, 3],
  [11, 3, 3],
  [0, 9, 10],
])('beside %d old pods, a new ReplicaSet of %d grows to %d', (old, size, expected) => {
  expect(newReplicasWanted(deployment(10, 2, 0), [set(old), set(size)], size)).toBe(expected);
});

test.each([
  [{ size: 4, before: '8', toAdd: 8, added: 0 }, 4],
  [{ size: 4, before: '8', toAdd: 8, added: 6 }, 2],
  [{ size: 4, before: '8', toAdd: 8, added: 8 }, 0],
  [{ size: 0, before: '8', toAdd: 8, added: 0 }, 0],
  [{ size: 8, before: '32', toAdd: -16, added: -13 }, -3],
  [{ size: 2, before: '0', toAdd: 8, added: 0 }, 6],
])('the share of a ReplicaSet with %j is %d', ({ size, before, toAdd, added }, expected) => {
  const annotations = { 'deployment.kubernetes.io/max-replicas': before };
  expect(proportionOf(set(size, { annotations }), deployment(15, 1, 0, { replicas: 4 }), toAdd, added)).toBe(expected);
});

test('the history of revisions drops its oldest entries beyond 2,000 characters', () => {
  const HISTORY = 'deployment.kubernetes.io/revision-history';
  const after = (history: string) =>
    revisionAnnotations(deployment(1, 1, 1), { 'deployment.kubernetes.io/revision': '7', [HISTORY]: history }, 9n)?.[
      HISTORY
    ];
  const [fits, full] = [`10${',2'.repeat(998)}`, `100${',2'.repeat(998)}`];
  expect([after(''), after(fits), after(full)]).toEqual(['7', `${fits},7`, `${full.slice(4)},7`]);
});

test('ReplicaSets are ordered by their creation, then by name', () => {
  const sets = Object.entries({ a: 2, c: 1, b: 1, d: 1 }).map(([name, second]) =>
    set(1, { name, creationTimestamp: timestampAt(second) }),
  );
  expect(namesOf(sets.sort(byCreation))).toEqual(['b', 'c', 'd', 'a']);
});
