// Tests conditions of `--until`.
import { expect, test } from 'vitest';
import type { Cluster } from '../index.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { ClusterClient } from '../testing/fixtures/cluster-client.ts';
import { testLines } from '../testing/fixtures/line-table.ts';
import { readObjectLine } from '../testing/fixtures/object-line.ts';
import { workloadManifest } from '../testing/fixtures/manifests.ts';
import { parseCondition, type Until } from './condition.ts';

function isMet(cluster: Cluster, condition: string): boolean {
  const until = parseCondition(condition);
  if (typeof until === 'string') throw new Error(until);
  return until.isMet(cluster);
}

test('a DaemonSet or StatefulSet is ready when all its pods are', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  client.post('/apis/apps/v1/namespaces/default/daemonsets', workloadManifest('DaemonSet', 'agent'));
  client.post('/apis/apps/v1/namespaces/default/statefulsets', workloadManifest('StatefulSet', 'db', { replicas: 2 }));
  expect(isMet(cluster, 'ds/agent:ready')).toBe(false);
  expect(isMet(cluster, 'sts/db:ready')).toBe(false);
  client.runUntil(() => isMet(cluster, 'ds/agent:ready') && isMet(cluster, 'sts/db:ready'));
  expect(client.list('/api/v1/namespaces/default/pods')).toHaveLength(5);
});

testLines(
  `
  24h => 86400000000
  86401s => "86401s" is too long: at most 24h
  web => "web" is not a condition: write for example deployment/web:ready
  boat/b:ready => the server doesn't have a resource type "boat"
  deploy/web:ready => deployments/default/web
  pod/shop/web:exists => pods/shop/web
  node/n.example:ready => nodes/n.example
  `,
  (text) => {
    const until = parseCondition(text);
    return typeof until === 'string' ? until : (until.object ?? until.limitUs);
  },
);

const clusterWith = (line?: string): Cluster =>
  ({ objectAt: () => (line === undefined ? undefined : readObjectLine(line).first) }) as unknown as Cluster;

testLines(
  `
  exists of Pod p => true
  ready of Pod p: status: {conditions: [Ready True]} => true
  ready of Pod p: status: {conditions: [Ready False, Initialized True]} => false
  ready of Deployment d: status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1} => true
  ready of Deployment d: generation: 2, status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1} => false
  ready of Deployment d: status: {replicas: 2, readyReplicas: 1, updatedReplicas: 1} => false
  ready of Deployment d: status: {replicas: 1, readyReplicas: 1} => false
  condition=ready of Pod p: status: {conditions: [Ready True]} => true
  condition=Ready=False of Pod p: status: {conditions: [Ready False]} => true
  condition=Ready=False of Pod p: status: {conditions: [Ready True, Other False]} => false
  .spec.containers.0.name of Pod p => true
  status.podIP of Pod p: status: {podIP: ""} => false
  status.toString of Pod p => false
  status.a.b of Pod p: status: {a: null} => false
  spec.priority=0 of Pod p: spec: {priority: 0} => true
  spec.priority=1 of Pod p: spec: {priority: 0} => false
  `,
  (text) => isMet(clusterWith(text.split(' of ')[1]), `pod/p:${text.split(' of ')[0]}`),
);

test('an object is deleted only after it has existed', () => {
  const until = parseCondition('pod/p:deleted') as Until;
  expect([undefined, 'Pod p', undefined].map((line) => until.isMet(clusterWith(line)))).toEqual([false, false, true]);
  expect(isMet(clusterWith(), 'pod/p:exists')).toBe(false);
});
