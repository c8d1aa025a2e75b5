// Tests the names of live objects, and which changes of others are a conflict.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../index.ts';
import { changesOf, hasSameIntent, livePath, refOfLivePath, patchTypeOf, replacementOf } from './live-edit.ts';

function web(resourceVersion: string, fields: object, metadata: object = {}): KubeObject & Record<string, unknown> {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', uid: '1', resourceVersion, ...metadata },
    ...fields,
  } as never;
}

test.each([
  { plural: 'deployments', namespace: 'default', name: 'web' },
  { plural: 'configmaps', namespace: 'kube-system', name: 'kube-root-ca.crt' },
  { plural: 'clusterroles', name: 'system:node' },
])('the path of $name leads back to the object', (ref) => {
  expect(refOfLivePath(livePath(ref))).toEqual(ref);
});

test('other paths name no object', () => {
  expect(
    ['/in the cluster/web.deployment.yaml', '/in the cluster/a/b.thing.yaml', '/a/b/c.pod.yaml'].flatMap(
      (path) => refOfLivePath(path) ?? [],
    ),
  ).toEqual([]);
});

test('a new status or revision is no conflict, but a new spec, label or identity is', () => {
  const spec = { replicas: 1 };
  const seen = web('1', { spec });
  const annotations = { 'deployment.kubernetes.io/revision': '1' };
  expect(hasSameIntent(seen, web('2', { spec, status: { replicas: 1 } }, { annotations, generation: 2 }))).toBe(true);
  const others = [
    web('2', { spec: { replicas: 2 } }),
    web('2', { spec }, { labels: { a: 'b' } }),
    web('2', { spec }, { uid: '2' }),
  ];
  expect(others.map((other) => hasSameIntent(seen, other))).toEqual([false, false, false]);
});

test("keeping both changes sends only the user's own", () => {
  const seen = web('1', { spec: { replicas: 1, paused: true } });
  const patch = changesOf(
    web('1', { spec: { replicas: 1, minReadySeconds: 5 } }),
    seen,
    web('7', { spec: { replicas: 3, paused: true } }),
  );
  expect(patch).toEqual({ metadata: { resourceVersion: '7' }, spec: { minReadySeconds: 5, paused: null } });
});

test('a replacement keeps the progress that controllers report, and the status only of a custom kind', () => {
  const annotations = { 'deployment.kubernetes.io/revision': '2', old: 'a' };
  const live = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a', uid: 'u', creationTimestamp: '', resourceVersion: '7', annotations },
    status: { a: 1 },
  };
  const custom = { ...live, kind: 'Boat' };
  const metadata = { annotations: { 'deployment.kubernetes.io/revision': '2' }, resourceVersion: '7' };
  expect([replacementOf({ spec: 1 }, live), replacementOf({}, custom)]).toStrictEqual([
    { spec: 1, metadata },
    { status: { a: 1 }, metadata },
  ]);
  expect(replacementOf({ metadata: { annotations: 5 } }, live)).toEqual({
    metadata: { annotations: 5, resourceVersion: '7' },
  });
  expect([live, custom].map(patchTypeOf)).toEqual([
    'application/strategic-merge-patch+json',
    'application/merge-patch+json',
  ]);
});
