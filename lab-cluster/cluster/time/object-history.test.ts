// Tests the versions of an object, their undo, and the states of earlier revisions, in a whole cluster.
import { expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { plainObject, plainPod } from '../../testing/fixtures/plain-objects.ts';
import { createCluster } from '../create-cluster.ts';
import { stateAtRevision } from './earlier-state.ts';
import { objectHistory } from './object-history.ts';
import { reachOf } from './reach.ts';
import { replay } from './replay.ts';
import { readSession, writeSession } from './session-format.ts';
import { undoRequest } from './undo-request.ts';

const OPTIONS = { addons: false, workers: 1, archiveBytes: 10_000_000 };
const MAPS = '/api/v1/namespaces/default/configmaps';
const MAP = 'configmaps/default/m';

/** The ConfigMap is created, changed and deleted, a second apart. */
function withVersions() {
  const client = new ClusterClient(bootedCluster(OPTIONS));
  const writes = [
    () => client.post(MAPS, { metadata: { name: 'm' }, data: { a: 'one' } }),
    () => client.patch(`${MAPS}/m`, { data: { a: 'two' } }),
    () => client.delete(`${MAPS}/m`),
  ];
  for (const write of writes) {
    write();
    client.run(1);
  }
  return { client, cluster: client.cluster, versions: client.cluster.parts.store.versionsOf(MAP) };
}

const dataOf = (object: unknown): unknown => (object as { data?: { a: string } } | undefined)?.data?.a;

test('the history has each version with its writer and its changed lines, newest first', () => {
  const { client, cluster, versions } = withVersions();
  const [first, second, third] = versions.map(({ revision }) => revision);
  expect(
    objectHistory(cluster.parts, MAP, 9).versions.map(({ change, who, previous, revision, isStatusOnly }) => [
      change,
      who,
      previous,
      revision,
      isStatusOnly,
    ]),
  ).toEqual([
    ['deleted', 'You', second, third, false],
    ['changed', 'You', first, second, false],
    ['created', 'You', 0, first, false],
  ]);
  const { count, versions: newest } = objectHistory(cluster.parts, MAP, 2);
  expect([count, newest.length, newest[1]?.why]).toEqual([3, 2, ['You changed ConfigMap m']]);
  expect(newest[1]?.diff.filter(({ mark }) => mark !== ' ')).toEqual([
    { mark: '-', text: '  a: one' },
    { mark: '+', text: '  a: two' },
  ]);
  client.post('/api/v1/namespaces/default/pods', {
    metadata: { name: 'p' },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  });
  client.run(10);
  const ofPod = objectHistory(cluster.parts, 'pods/default/p', 99).versions.map(
    ({ who, isStatusOnly }) => `${who} ${isStatusOnly}`,
  );
  expect([...new Set(ofPod)]).toEqual(['kubelet on node-1 true', 'Scheduler false', 'You false']);
});

test('the store, a restore and a replay agree about an earlier version', () => {
  const { cluster, versions } = withVersions();
  const { store } = cluster.parts;
  const { revision, timeUs } = versions[1] ?? { revision: 0, timeUs: 0 };
  expect([timeUs - 1, timeUs, undefined].map((atUs) => dataOf(store.objectAt(MAP, atUs)))).toEqual([
    'one',
    'two',
    undefined,
  ]);
  expect(Object.values(store.versionsAround(MAP, revision)).map(dataOf)).toEqual(['one', 'two']);
  expect(
    cluster.changesSince(revision - 1).flatMap(({ object, next }) => (object === MAP ? [dataOf(next)] : [])),
  ).toEqual(['two', undefined]);
  const { etcd } = stateAtRevision(cluster, revision) ?? {};
  expect([etcd?.revision, dataOf(etcd?.keys.find(({ key }) => key === `/registry/${MAP}`)?.value)]).toEqual([
    revision,
    'two',
  ]);
  expect(stateAtRevision(cluster, cluster.revision + 1)).toBeUndefined();
  const atRevision = replay(createCluster, OPTIONS, cluster.inputs, { revision, fromUs: timeUs, toUs: cluster.nowUs });
  expect([atRevision.revision, atRevision.nowUs, dataOf(atRevision.objectAt(MAP))]).toEqual([revision, timeUs, 'two']);
  const { eventCount = 0 } = cluster.inputs[1] ?? {};
  const beforeInput = replay(createCluster, OPTIONS, cluster.inputs, { eventCount });
  expect([beforeInput.eventCount, beforeInput.inputs.length]).toEqual([eventCount, 1]);
  const oldest = { revision, timeUs: timeUs + 1 };
  expect(reachOf(cluster, timeUs + 1)).toMatchObject({
    oldest,
    complete: oldest,
    keyframes: 0,
    rewindFromUs: timeUs + 1,
  });
});

test('a session file has the inputs, unless one is code or the log was full', () => {
  const options = { ...OPTIONS, inputLimit: { count: 2, bytes: 1_000_000 } };
  expect(() => writeSession(createCluster(options), options, [])).toThrow('the cluster has not started yet');
  const cluster = bootedCluster(options);
  const facts = (): readonly unknown[] => {
    const { inputs, whyNoInputs, text } = writeSession(cluster, options, []);
    const { recording } = readSession(text);
    return [inputs, whyNoInputs, typeof recording === 'string' ? recording : recording.hash];
  };
  cluster.apply({ type: 'clock', forwardSeconds: 1 });
  expect(facts()).toEqual([1, undefined, cluster.traceHash]);
  for (const why of ['one of the inputs is code, which no file can hold', 'the log of inputs was full']) {
    cluster.act({ type: 'action', title: '', verb: 'do', object: '', run: (_, __, answer) => answer(0) });
    expect(facts()).toEqual([0, why, why]);
  }
});

test('an undo creates a deleted object again, and keeps the assigned fields of a present one', () => {
  const old = plainPod('p', { metadata: { labels: { v: 'old' } }, spec: { priority: 1 } });
  const undo = (now?: KubeObject): readonly unknown[] => {
    const { method, path, body } = undoRequest(old, now, builtInCatalog);
    const { metadata, spec } = JSON.parse(body as string) as typeof old;
    return [`${method} ${path}`, metadata.uid, metadata.resourceVersion, metadata.labels, spec.nodeName, spec.priority];
  };
  const now = (uid: string): KubeObject =>
    plainPod('p', { metadata: { uid, labels: { v: 'new' } }, spec: { nodeName: 'n', priority: 2 } });
  expect(undo()).toEqual([
    'POST /api/v1/namespaces/default/pods',
    undefined,
    undefined,
    { v: 'old' },
    undefined,
    undefined,
  ]);
  expect(undo(now('p')).toSpliced(2, 1)).toEqual(['PUT /api/v1/namespaces/default/pods/p', 'p', { v: 'old' }, 'n', 1]);
  expect(undo(now('other')).toSpliced(2, 1)).toEqual([
    'PUT /api/v1/namespaces/default/pods/p',
    'other',
    { v: 'old' },
    'n',
    undefined,
  ]);
  expect(() => undoRequest(plainObject('Boat', 'b'), undefined, builtInCatalog)).toThrow(
    'Boat of v1 cannot be written',
  );
});
