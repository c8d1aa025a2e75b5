// Tests pods that run longer than their `activeDeadlineSeconds` allows.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
const PODS = '/api/v1/namespaces/default/pods';
const MESSAGE = 'Pod was active on the node longer than the specified deadline';

test('a pod past its deadline is stopped and fails, also if its deadline was set later', () => {
  const cluster = bootedCluster();
  const run = (seconds: number): void => cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  const statusOf = (name: string): Pod['status'] | undefined =>
    (cluster.objectAt(`pods/default/${name}`) as Pod | undefined)?.status;
  const create = (name: string, spec: object): void => {
    const containers = [{ name: 'c', image: 'busybox', command: ['sleep', '1d'] }];
    const body = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { terminationGracePeriodSeconds: 4, ...spec, containers },
    };
    cluster.apply({ type: 'api', request: { method: 'POST', path: PODS, body, user } });
  };
  create('short', { activeDeadlineSeconds: 10 });
  create('changed', { activeDeadlineSeconds: 3600 });
  create('free', {});
  run(5);
  const headers = { 'content-type': 'application/merge-patch+json' };
  cluster.apply({
    type: 'api',
    request: { method: 'PATCH', path: `${PODS}/changed`, headers, body: { spec: { activeDeadlineSeconds: 20 } }, user },
  });
  run(7);
  // The phase is final only when all containers have ended.
  expect(statusOf('short')).toMatchObject({ phase: 'Running', containerStatuses: [{ state: { running: {} } }] });
  expect(statusOf('short')?.conditions).toContainEqual(
    expect.objectContaining({ type: 'Ready', status: 'False', reason: 'PodFailed' }),
  );
  run(6);
  const failed = {
    phase: 'Failed',
    reason: 'DeadlineExceeded',
    message: MESSAGE,
    containerStatuses: [{ restartCount: 0 }],
  };
  expect(statusOf('short')).toMatchObject(failed);
  expect(statusOf('changed')?.phase).toBe('Running');
  run(12);
  expect(statusOf('changed')).toMatchObject(failed);
  expect(statusOf('free')?.phase).toBe('Running');
  const { items } = cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events', user })
    .body as unknown as {
    items: KubeEvent[];
  };
  const late = items.filter(({ reason }) => reason === 'DeadlineExceeded');
  expect(late.map(({ type, message, involvedObject }) => [type, message, involvedObject.name])).toEqual([
    ['Normal', MESSAGE, 'changed'],
    ['Normal', MESSAGE, 'short'],
  ]);
});
