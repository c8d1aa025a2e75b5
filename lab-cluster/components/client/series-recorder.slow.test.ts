// Tests events.k8s.io/v1 Events: repeated events become a series, and a changed object gets a new event.
import { expect, test } from 'vitest';
import type { EventV1 } from '../../api/events/event/types.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const second = 1_000_000;

function eventsOf(cluster: Cluster, name: string): readonly EventV1[] {
  const query = { fieldSelector: `regarding.name=${name}` };
  return (
    cluster.read({ method: 'GET', path: '/apis/events.k8s.io/v1/namespaces/default/events', query })
      .body as ObjectList<EventV1>
  ).items;
}

function post(cluster: Cluster, path: string, body: unknown): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path, body } });
}

const small = { containers: [{ name: 'c', image: 'nginx:1.27' }] };
const huge = { containers: [{ name: 'c', image: 'nginx:1.27', resources: { requests: { cpu: '100' } } }] };

test('the scheduler writes events with the fields of events.k8s.io/v1', () => {
  const cluster = bootedCluster();
  post(cluster, '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'one' },
    spec: small,
  });
  cluster.runUntil(cluster.nowUs + 5 * second);
  const scheduled = eventsOf(cluster, 'one').find(({ reason }) => reason === 'Scheduled');
  expect(scheduled).toMatchObject({
    action: 'Binding',
    reportingController: 'default-scheduler',
    reportingInstance: 'default-scheduler-control-plane',
    type: 'Normal',
    deprecatedFirstTimestamp: null,
    deprecatedLastTimestamp: null,
    deprecatedSource: {},
  });
  expect(scheduled?.eventTime).toMatch(/\.\d{6}Z$/);
  expect(scheduled?.note).toMatch(/^Successfully assigned default\/one to node-\d$/);
  expect(scheduled).not.toHaveProperty('series');
});

test('an unschedulable pod has one series of events, and a new event after its status has changed', () => {
  const cluster = bootedCluster();
  post(cluster, '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'huge' },
    spec: huge,
  });
  cluster.runUntil(cluster.nowUs + 5 * second);
  expect(eventsOf(cluster, 'huge')).toHaveLength(1);
  /** The scheduler tries a pod again when another one leaves its node. */
  const makeRoom = (name: string): void => {
    post(cluster, '/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: small,
    });
    cluster.runUntil(cluster.nowUs + 5 * second);
    const request = {
      method: 'DELETE',
      path: `/api/v1/namespaces/default/pods/${name}`,
      query: { gracePeriodSeconds: '0' },
    } as const;
    cluster.apply({ type: 'api', request });
    cluster.runUntil(cluster.nowUs + 5 * second);
  };
  // The scheduler has updated the pod's status. An event about the new version is a new event.
  makeRoom('first');
  expect(eventsOf(cluster, 'huge')).toHaveLength(2);
  makeRoom('second');
  makeRoom('third');
  makeRoom('fourth');
  const [, again] = eventsOf(cluster, 'huge');
  expect(eventsOf(cluster, 'huge')).toHaveLength(2);
  expect(again?.series?.count).toBe(2);
  // The count of a series is written every half hour. Meanwhile the scheduler tries the pod every five minutes.
  cluster.runUntil(cluster.nowUs + 31 * 60 * second);
  expect(eventsOf(cluster, 'huge')[1]?.series?.count).toBeGreaterThanOrEqual(9);
});
