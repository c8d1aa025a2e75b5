// Tests in a whole cluster that pods wait behind gates, and that a pod of higher priority takes the place of others,
// with the events and conditions of a real cluster.
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import type { EventV1 } from '../../api/events/event/types.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const CORE = '/api/v1/namespaces/default';
const SECOND_US = 1_000_000;

function create(cluster: Cluster, path: string, body: object): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path, body } });
}

function podManifest(name: string, cpu: string, priorityClassName: string): object {
  const containers = [{ name: 'c', image: 'nginx:1.27', resources: { requests: { cpu } } }];
  return { metadata: { name }, spec: { priorityClassName, containers } };
}

function listPods(cluster: Cluster): readonly Pod[] {
  return (cluster.read({ method: 'GET', path: `${CORE}/pods` }).body as ObjectList<Pod>).items;
}

function notesAbout(cluster: Cluster, name: string): readonly string[] {
  const path = '/apis/events.k8s.io/v1/namespaces/default/events';
  const events = (cluster.read({ method: 'GET', path }).body as ObjectList<EventV1>).items;
  return events.filter((event) => event.regarding?.name === name).map(({ reason, note = '' }) => `${reason}: ${note}`);
}

test('a pod with scheduling gates or resource claims waits without events until the gates are removed', () => {
  const cluster = bootedCluster({ seed: 1 });
  const containers = [{ name: 'c', image: 'nginx:1.27' }];
  create(cluster, `${CORE}/pods`, {
    metadata: { name: 'gated' },
    spec: { containers, schedulingGates: [{ name: 'example.com/quota' }] },
  });
  const resourceClaims = [{ name: 'gpu', resourceClaimName: 'gpu' }];
  create(cluster, `${CORE}/pods`, { metadata: { name: 'claiming' }, spec: { containers, resourceClaims } });
  cluster.runUntil(cluster.nowUs + SECOND_US);
  expect([notesAbout(cluster, 'gated'), notesAbout(cluster, 'claiming')]).toEqual([[], []]);
  const headers = { 'content-type': 'application/merge-patch+json' };
  const body = { spec: { schedulingGates: null } };
  cluster.apply({ type: 'api', request: { method: 'PATCH', path: `${CORE}/pods/gated`, headers, body } });
  cluster.runUntil(cluster.nowUs + SECOND_US);
  expect(notesAbout(cluster, 'gated')[0]).toMatch(/^Scheduled: /);
  expect(notesAbout(cluster, 'claiming')).toEqual([]);
});

test('a pod of high priority replaces two pods, and one with preemptionPolicy Never waits', () => {
  const cluster = bootedCluster({ seed: 1 });
  const classes = '/apis/scheduling.k8s.io/v1/priorityclasses';
  create(cluster, classes, { metadata: { name: 'high' }, value: 1000 });
  create(cluster, classes, { metadata: { name: 'patient' }, value: 2000, preemptionPolicy: 'Never' });
  create(cluster, classes, { metadata: { name: 'low' }, value: 1 });
  cluster.runUntil(cluster.nowUs + SECOND_US);
  for (let i = 0; i < 6; i++) create(cluster, `${CORE}/pods`, podManifest(`low-${i}`, '1900m', 'low'));
  cluster.runUntil(cluster.nowUs + 30 * SECOND_US);
  create(cluster, `${CORE}/pods`, podManifest('patient', '2', 'patient'));
  cluster.runUntil(cluster.nowUs + SECOND_US);
  expect(notesAbout(cluster, 'patient')).toContain(
    'FailedScheduling: 0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: not eligible due to preemptionPolicy=Never.',
  );
  cluster.apply({ type: 'api', request: { method: 'DELETE', path: `${CORE}/pods/patient` } });
  create(cluster, `${CORE}/pods`, podManifest('high', '3', 'high'));
  cluster.runUntil(cluster.nowUs + SECOND_US / 20);

  const waiting = listPods(cluster).find(({ metadata }) => metadata.name === 'high');
  const nodeName = waiting?.status.nominatedNodeName ?? '';
  const victims = listPods(cluster).filter(({ metadata }) => metadata.deletionTimestamp !== undefined);
  expect(victims.map(({ spec }) => spec.nodeName)).toEqual([nodeName, nodeName]);
  for (const { metadata, status } of victims) {
    expect(metadata.deletionGracePeriodSeconds).toBe(30);
    expect(status.conditions?.find(({ type }) => type === 'DisruptionTarget')).toMatchObject({
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: 'default-scheduler: preempting to accommodate a higher priority pod',
    });
    expect(notesAbout(cluster, metadata.name)).toContain(
      `Preempted: Preempted by pod ${waiting?.metadata.uid} on node ${nodeName}`,
    );
  }
  expect(notesAbout(cluster, 'high')).toEqual(['FailedScheduling: 0/3 nodes are available: 3 Insufficient cpu.']);

  cluster.runUntil(cluster.nowUs + 35 * SECOND_US);
  const placed = listPods(cluster).find(({ metadata }) => metadata.name === 'high');
  expect([placed?.status.phase, placed?.spec.nodeName]).toEqual(['Running', nodeName]);
  expect(listPods(cluster).length).toBe(5);
});
