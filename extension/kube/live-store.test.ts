// Tests the live copies of objects: watches are shared, indexes follow changes, and a closed watch is opened again.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { KubeObject, WatchEvent } from '../../lab-cluster/index.ts';
import type { KubeApi, WatchListener } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { type Change, LiveStore } from './live-store.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function setup() {
  const opened: { readonly path: string; readonly listener: WatchListener; cancelled: boolean }[] = [];
  const api: KubeApi = {
    request: () => Promise.reject(new Error('not asked')),
    watch: (path, listener) => {
      const watch = { path, listener, cancelled: false };
      opened.push(watch);
      return {
        cancel: () => {
          watch.cancelled = true;
        },
      };
    },
  };
  const store = new LiveStore(api);
  const changes: Change[] = [];
  store.onChange((batch) => changes.push(...batch));
  return { store, opened, changes };
}

const pod = (name: string, node?: string): object => ({
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name, managedFields: [1], annotations: { long: 'text' } },
  spec: { ...(node && { nodeName: node }), containers: [{ name: 'c', image: 'i', env: [1, 2, 3] }] },
});
const frames = (type: WatchEvent['type'], ...objects: readonly object[]): readonly WatchEvent[] =>
  objects.map((object) => ({ type, object }) as WatchEvent);

describe('live store', () => {
  describe('marks a pod as broken when events report that its probe fails again and again', () => {
    const unready = {
      name: 'c',
      ready: false,
      restartCount: 0,
      state: { running: { startedAt: '2026-01-01T00:00:00Z' } },
    };
    const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'set', uid: 'set', controller: true };
    const starting = {
      kind: 'Pod',
      metadata: { name: 'a', namespace: 'default', uid: 'a', ownerReferences: [owner] },
      spec: { nodeName: 'n', containers: [{ name: 'c' }] },
      status: { phase: 'Running', containerStatuses: [unready] },
    };
    const set = { kind: 'ReplicaSet', metadata: { name: 'set', uid: 'set' } } as unknown as KubeObject;
    const failure = (count: number): object => ({
      kind: 'Event',
      metadata: { name: 'e', namespace: 'default' },
      reason: 'Unhealthy',
      message: 'statuscode: 404',
      lastTimestamp: '2026-01-01T00:00:30Z',
      involvedObject: { kind: 'Pod', namespace: 'default', name: 'a', uid: 'a' },
      count,
    });
    const broken = { metadata: { name: 'a' }, warning: { message: 'statuscode: 404' } };

    test('and the pod arrives before its events', () => {
      const { store, opened, changes } = setup();
      store.connect();
      store.hold('pods', 'events');
      opened[0]?.listener.frames(frames('ADDED', starting));
      opened[1]?.listener.frames(frames('ADDED', failure(1)));
      expect(store.brokenPod(set)).toBeUndefined();
      opened[1]?.listener.frames(frames('MODIFIED', failure(3)));
      expect(store.brokenPod(set)).toMatchObject(broken);
      expect(changes.filter(({ plural }) => plural === 'pods').map(({ type }) => type)).toEqual(['added', 'changed']);
    });

    test('and the pod arrives after its events', () => {
      const { store, opened } = setup();
      store.connect();
      store.hold('events', 'pods');
      opened[0]?.listener.frames(frames('ADDED', failure(3)));
      opened[1]?.listener.frames(frames('ADDED', starting));
      expect(store.brokenPod(set)).toMatchObject(broken);
    });
  });

  test('opens one watch for all holders, and closes it with the last', () => {
    const { store, opened } = setup();
    const first = store.hold('pods');
    const second = store.hold('pods');
    expect(opened).toEqual([]);
    store.connect();
    expect(opened.map((watch) => watch.path)).toEqual(['/api/v1/pods']);
    first.dispose();
    first.dispose();
    expect(opened[0]?.cancelled).toBe(false);
    second.dispose();
    expect(opened[0]?.cancelled).toBe(true);
  });

  test('has listed a resource after its first frames, until the cluster ends', () => {
    const { store, opened } = setup();
    const listed: string[] = [];
    store.onListed((plural) => listed.push(plural));
    store.hold('pods');
    store.connect();
    expect(store.isListed('pods')).toBe(false);
    opened[0]?.listener.frames([]);
    expect(store.isListed('pods')).toBe(true);
    opened[0]?.listener.frames(frames('ADDED', pod('a')));
    expect(listed).toEqual(['pods']);
    store.disconnect();
    expect(store.isListed('pods')).toBe(false);
    store.connect();
    opened[1]?.listener.frames([]);
    expect(listed).toEqual(['pods', 'pods']);
  });

  test('keeps trimmed objects, and finds them by namespace and node after each change', () => {
    const { store, opened } = setup();
    store.hold('pods');
    store.connect();
    const [watch] = opened;
    watch?.listener.frames(frames('ADDED', pod('a'), pod('b', 'node-1')));
    expect(store.get('pods', 'default/a')).not.toHaveProperty('metadata.managedFields');
    expect(store.countInNamespace('pods', 'default')).toBe(2);
    expect(store.onNode('node-1').map((object) => object.metadata.name)).toEqual(['b']);
    watch?.listener.frames(frames('MODIFIED', pod('a', 'node-1')));
    expect(store.onNode('node-1').map((object) => object.metadata.name)).toEqual(['b', 'a']);
    watch?.listener.frames(frames('DELETED', pod('b', 'node-1')));
    expect(store.onNode('node-1')).toHaveLength(1);
  });

  test('opens a closed watch again, and drops the objects that it no longer contains', () => {
    const { store, opened, changes } = setup();
    store.hold('pods');
    store.connect();
    opened[0]?.listener.frames(frames('ADDED', pod('a'), pod('b')));
    opened[0]?.listener.closed();
    vi.advanceTimersByTime(500);
    expect(opened).toHaveLength(2);
    opened[1]?.listener.frames(frames('ADDED', pod('b')));
    vi.advanceTimersByTime(1000);
    expect(store.list('pods').map((object) => object.metadata.name)).toEqual(['b']);
    expect(changes.at(-1)).toMatchObject({ type: 'deleted', lost: true });
  });

  test('reports all objects as deleted when the cluster ends', () => {
    const { store, opened, changes } = setup();
    store.hold('pods');
    store.connect();
    opened[0]?.listener.frames(frames('ADDED', pod('a')));
    store.disconnect();
    expect(store.count('pods')).toBe(0);
    expect(changes.at(-1)).toMatchObject({ type: 'deleted' });
    expect(opened[0]?.cancelled).toBe(true);
  });
});
