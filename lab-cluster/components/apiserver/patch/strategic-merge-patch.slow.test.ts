// Tests of strategic merge patches: the order of items, directives, and errors.
import { describe, expect, it } from 'vitest';
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { strategicMergePatch } from './strategic-merge-patch.ts';

type Json = Readonly<Record<string, unknown>>;

function withContainers(containers: readonly Json[]): Json {
  return { spec: { template: { spec: { containers } } } };
}

function patched(containers: readonly Json[], patch: Json): unknown {
  const result = strategicMergePatch(deployments, withContainers(containers), { spec: { template: { spec: patch } } });
  if (!result.ok) return [result.status.code, result.status.message];
  return (result.value as { spec: { template: { spec: { containers: unknown } } } }).spec.template.spec.containers;
}

const A = { name: 'a', image: 'x' };
const B = { name: 'b', image: 'x' };
const C = { name: 'c', image: 'x' };

describe('a list with a merge key', () => {
  it('gets new items at the front if the patch gives no order', () => {
    expect(patched([A, B], { containers: [C] })).toEqual([C, A, B]);
  });

  it('is sorted in the order that the patch gives', () => {
    expect(
      patched([A, B], {
        containers: [C],
        '$setElementOrder/containers': [{ name: 'b' }, { name: 'c' }, { name: 'a' }],
      }),
    ).toEqual([B, C, A]);
  });

  it('keeps items that the patch does not name next to their neighbours', () => {
    expect(patched([A, B, C], { '$setElementOrder/containers': [{ name: 'c' }, { name: 'b' }] })).toEqual([A, C, B]);
  });

  it('loses an item with the directive delete, and all items with the directive replace', () => {
    expect(patched([A, B], { containers: [{ name: 'a', $patch: 'delete' }] })).toEqual([B]);
    expect(patched([A, B], { containers: [C, { $patch: 'replace' }] })).toEqual([C]);
  });

  it('gets a new item if the key is null, because only an absent key is an error', () => {
    expect(patched([A], { containers: [{ name: null, image: 'y' }] })).toEqual([{ name: null, image: 'y' }, A]);
  });

  it('stays the same value if nothing changes', () => {
    const before = [A, B];
    expect(patched(before, { containers: [{ name: 'a', image: 'x' }] })).toBe(before);
  });

  it.each<[string, Json, number, string]>([
    [
      'an item without its key',
      { containers: [{ image: 'y' }] },
      500,
      'map: map[image:y] does not contain declared merge key: name',
    ],
    [
      'an unknown directive',
      { containers: [{ name: 'a', $patch: 'burn' }] },
      500,
      'unknown patch type: burn in map: map[$patch:burn name:a]',
    ],
    [
      'merging by directive',
      { containers: [{ name: 'a', $patch: 'merge' }] },
      500,
      'merging lists cannot yet be specified in the patch',
    ],
    ['retained keys that are not a list', { $retainKeys: 'x' }, 400, 'invalid patch format of retainKeys'],
    [
      'a key that is set and not retained',
      { $retainKeys: ['volumes'], containers: [] },
      400,
      'invalid patch format of retainKeys',
    ],
    [
      'an order that is not a list',
      { '$setElementOrder/containers': 'a' },
      500,
      'expected a []interface {}, but received a string',
    ],
  ])('rejects %s', (_, patch, code, message) => {
    expect(patched([A], patch)).toEqual([code, message]);
  });
});

it('directives replace or empty a map, and remove values from a set', () => {
  const target = { metadata: { labels: { a: '1' }, annotations: { a: '1' }, finalizers: ['f/1', 'f/2'] } };
  const patch = {
    metadata: {
      labels: { b: '2', $patch: 'replace' },
      annotations: { $patch: 'delete' },
      '$deleteFromPrimitiveList/finalizers': ['f/1'],
    },
  };
  expect(strategicMergePatch(deployments, target, patch)).toEqual({
    ok: true,
    value: { metadata: { labels: { b: '2' }, annotations: {}, finalizers: ['f/2'] } },
  });
});

it('a null in a set of texts is an error, unless the set was absent', () => {
  const patch = { metadata: { finalizers: [null] } };
  expect(strategicMergePatch(deployments, { metadata: { finalizers: ['f/1'] } }, patch)).toMatchObject({
    ok: false,
    status: { code: 500, message: 'list element types are not identical: [[f/1] [<nil>]]' },
  });
  expect(strategicMergePatch(deployments, { metadata: {} }, patch).ok).toBe(true);
});

it('removes 50,000 keys of a map, and leaves the stored map as it is', () => {
  const keys = Array.from({ length: 50_000 }, (_, index) => `key-${index}`);
  const withValue = (value: unknown): Json => Object.fromEntries(keys.map((key) => [key, value]));
  const annotations = Object.freeze({ ...withValue('x'), kept: 'y' });
  const result = strategicMergePatch(
    deployments,
    { metadata: { annotations } },
    { metadata: { annotations: withValue(null) } },
  );
  expect(result).toEqual({ ok: true, value: { metadata: { annotations: { kept: 'y' } } } });
});
