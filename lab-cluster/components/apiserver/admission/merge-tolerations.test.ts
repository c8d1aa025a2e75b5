// Tests which tolerations remain when two lists are merged.
import { expect, test } from 'vitest';
import type { Toleration } from '../../../api/core/pod/spec/pod-spec.ts';
import { mergeTolerations } from './merge-tolerations.ts';

const GPU: Toleration = { key: 'gpu', operator: 'Equal', value: 'a', effect: 'NoExecute' };

test.each<[string, Toleration, Toleration]>([
  ['an equal one', GPU, { ...GPU }],
  ['any key', { operator: 'Exists' }, GPU],
  ['any value', { key: 'gpu', operator: 'Exists', effect: 'NoExecute' }, GPU],
  ['any effect', { key: 'gpu', operator: 'Equal', value: 'a' }, GPU],
  ['no time limit', GPU, { ...GPU, tolerationSeconds: 5 }],
  ['a longer time', { ...GPU, tolerationSeconds: 6 }, { ...GPU, tolerationSeconds: 5 }],
  [
    'any key for the same time',
    { operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
    { ...GPU, tolerationSeconds: 5 },
  ],
])('a toleration is dropped for %s, in either order', (_, wide, narrow) => {
  expect([mergeTolerations([wide], [narrow]), mergeTolerations([narrow], [wide])]).toEqual([[wide], [wide]]);
});

test.each<Toleration>([{ key: 'disk' }, { value: 'b' }, { effect: 'NoSchedule' }])(
  'both remain if they differ in %j',
  (difference) => {
    const other = { ...GPU, ...difference };
    expect(mergeTolerations([GPU], [other])).toEqual([GPU, other]);
  },
);
