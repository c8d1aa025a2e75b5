// Tests which pods a Job deletes first when it has too many.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { namesOf, plainPod } from '../../../testing/fixtures/plain-objects.ts';
import { unneededPods } from './job-removal.ts';

const at = (minute: number): string => `2026-01-01T00:0${minute}:00Z`;

function pod(
  name: string,
  { nodeName = 'a', phase = 'Running', ready = 'True', since = 1, restarts = 0, created = 1 } = {},
): Pod {
  return plainPod(name, {
    metadata: { creationTimestamp: at(created) },
    spec: { nodeName },
    status: {
      phase,
      conditions: [{ type: 'Ready', status: ready, lastTransitionTime: at(since) }],
      containerStatuses: [{ restartCount: 0 }, { restartCount: restarts }],
    },
  });
}

const leastUsefulFirst = [
  pod('unassigned', { nodeName: '' }),
  pod('pending', { phase: 'Pending' }),
  pod('unknown', { phase: 'Unknown' }),
  pod('unready', { ready: 'False' }),
  pod('ready lately', { since: 2 }),
  pod('restarted', { restarts: 1 }),
  pod('young', { created: 2 }),
  pod('old'),
];

test.each([
  ['in order', leastUsefulFirst],
  ['reversed', leastUsefulFirst.toReversed()],
])('the least useful pods go first, from a list that is %s', (_, activePods) => {
  const pass = { job: { spec: {} }, activePods } as unknown as Parameters<typeof unneededPods>[0];
  expect(namesOf(unneededPods(pass, 7))).toEqual(namesOf(leastUsefulFirst.slice(0, 7)));
});
