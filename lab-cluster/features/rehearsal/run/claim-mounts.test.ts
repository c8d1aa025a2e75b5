// Tests when a path of a new container leads to the same data as a path of an old one.
import { expect, test } from 'vitest';
import { keepsData, type RunningMount } from './claim-mounts.ts';

function mount(at: string, more: Partial<RunningMount> = {}): RunningMount {
  return { at, claim: 'old', namespace: 'default', subPath: '', isReadOnly: false, ...more };
}

const scratch = mount('/data/tmp', { claim: undefined });
const before = { mounts: [mount('/data'), scratch], path: '/data' };

test.each([
  ['the same mounts', true, [mount('/data'), scratch]],
  ['a further mount elsewhere', true, [mount('/data'), mount('/database', { claim: 'new' })]],
  ['a part of the claim mounted again in its place', true, [mount('/data'), mount('/data/a', { subPath: 'a' })]],
  ['no mount', false, []],
  ['another claim, and the old one elsewhere', false, [mount('/data', { claim: 'new' }), mount('/old')]],
  ['a claim of the same name in another namespace', false, [mount('/data', { namespace: 'other' })]],
  ['another sub-path', false, [mount('/data', { subPath: 'v2' })]],
  ['a read-only mount', false, [mount('/data', { isReadOnly: true })]],
  ['a new volume that hides a part of the claim', false, [mount('/data'), mount('/data/a', { claim: undefined })]],
])('a container with %s keeps its data: %s', (_, isKept, mounts) => {
  expect(keepsData(before, { mounts, path: '/data' })).toBe(isKept);
});

test('a data folder that moves keeps its data only at the same folder of the claim', () => {
  const after = (subPath: string) => ({ mounts: [mount('/db', { subPath })], path: '/db' });
  expect(['a', ''].map((subPath) => keepsData({ ...before, path: '/data/a' }, after(subPath)))).toEqual([true, false]);
});

test('an unknown sub-path equals no other', () => {
  const unknown = { mounts: [mount('/data', { subPath: undefined })], path: '/data' };
  expect(keepsData(unknown, unknown)).toBe(false);
});
