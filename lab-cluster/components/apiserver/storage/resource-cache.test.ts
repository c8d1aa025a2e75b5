// Tests that watches of one object, or of one node's pods, do not check changes of other objects.
import { expect, test } from 'vitest';
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { WatchEvent } from '../../../api/shared/requests/request.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { bucketOf } from './matcher.ts';
import { registryKey } from './registry-key.ts';
import { ResourceCache } from './resource-cache.ts';

const ctx = {} as Context;

function filled(kind: typeof configMaps | typeof pods, objects: readonly object[]): ResourceCache {
  const cache = new ResourceCache(kind as never, 1);
  for (const [index, object] of objects.entries()) put(cache, index + 2, object);
  return cache;
}

function put(cache: ResourceCache, revision: number, object: object): void {
  const { metadata } = object as KubeObject;
  const key = registryKey(cache.kind, metadata.namespace, metadata.name);
  cache.apply(
    { key, value: object, createRevision: revision, modRevision: revision, version: 1, lease: 0, commit: ctx } as never,
    0,
  );
}

function named(name: string, spec: object = {}): object {
  return { metadata: { name, namespace: 'default' }, spec };
}

/** Opens a watch with this field selector. Records the events that it gets, and the objects that it checks. */
function watch(
  cache: ResourceCache,
  field: string,
  value: string,
): { readonly sent: string[]; readonly checked: string[] } {
  const selection = { namespace: 'default', labels: [], fields: [{ field, negated: false, value }] };
  const [sent, checked]: [string[], string[]] = [[], []];
  const matches = ({ metadata }: KubeObject): boolean => checked.push(metadata.name) > 0;
  const options = {
    bucket: bucketOf(cache.kind, selection),
    matches,
    after: undefined,
    bookmarks: false,
    announceInitialEnd: false,
  };
  const send = (frame: unknown): void => {
    const { type, object } = frame as WatchEvent;
    sent.push(`${type} ${(object as KubeObject).metadata.name}`);
  };
  cache.watch(options, { send, end: () => {} }, 9, ctx);
  return { sent, checked };
}

test('a watch of one name checks no other object', () => {
  const cache = filled(
    configMaps,
    ['a', 'b', 'c'].map((name) => named(name)),
  );
  const { sent, checked } = watch(cache, 'metadata.name', 'b');
  put(cache, 10, named('c'));
  put(cache, 11, named('b'));
  expect(sent).toEqual(['ADDED b', 'MODIFIED b']);
  expect(new Set(checked)).toEqual(new Set(['b']));
});

test('a watch of one node checks only changes of its pods, and of pods that leave it', () => {
  const cache = filled(pods, []);
  const { checked } = watch(cache, 'spec.nodeName', 'oak');
  put(cache, 10, named('here', { nodeName: 'oak' }));
  put(cache, 11, named('there', { nodeName: 'elm' }));
  put(cache, 12, named('waiting'));
  put(cache, 13, named('here', { nodeName: 'elm' }));
  put(cache, 14, named('here', { nodeName: 'elm' }));
  expect(new Set(checked)).toEqual(new Set(['here']));
  expect(checked).toHaveLength(3);
});
