// Tests that a box which stays open reads only new requests, and still shows what a newly opened one would.
import { expect, test } from 'vitest';
import { WorkloadLab, type WorkloadStep } from '../../../testing/fixtures/workload-boxes.ts';
import { readRequests } from './read-requests.ts';

const OTHER_READER = { basis: 'another box', read: () => undefined };

function withTraffic(): WorkloadLab {
  const start =
    'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl expose deployment web --port=80';
  return new WorkloadLab('deployments/web').play([start, 20, 'kubelab traffic start service/web', 40]);
}

test('a second reading takes only the requests since the first', () => {
  const lab = withTraffic();
  const log = lab.cluster.parts.packets.requests;
  let reads = 0;
  const reader = { basis: 'counting', read: () => void reads++ };
  readRequests(log, 0, reader);
  const before = log.count;
  expect(reads).toBe(before);
  lab.play([2]);
  reads = 0;
  readRequests(log, 0, reader);
  expect(log.count).toBeGreaterThan(before);
  // A request that was under way is read again.
  expect(reads - (log.count - before)).toBeOneOf([0, 1]);
});

test('a box that stays open equals a new one through stalled requests, timeouts, a rollout and a changed Service', () => {
  const [open, reopened] = [withTraffic(), withTraffic()];
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny' },
    spec: { podSelector: {} },
  };
  const steps: readonly WorkloadStep[] = [
    ...[policy, 1, 3, 8, 15, 30, 'kubectl delete networkpolicy deny', 2, 40],
    ...[
      'kubectl set image deployment/web nginx=nginx:1.28',
      1,
      2,
      10,
      'kubectl scale deployment web --replicas=0',
      5,
      5,
    ],
    ...['kubectl delete service web', 3, 'kubectl scale deployment web --replicas=1', 10],
  ];
  const summaries = new Set<string>();
  for (const step of steps) {
    readRequests(reopened.cluster.parts.packets.requests, 0, OTHER_READER);
    const box = open.play([step]).box();
    expect(box).toEqual(reopened.play([step]).box());
    summaries.add(/\d+ of \d+ requests failed/.exec(JSON.stringify(box))?.[0] ?? '');
  }
  expect([...summaries].filter((words) => /^[1-9]/.test(words)).length).toBeGreaterThan(5);
});
