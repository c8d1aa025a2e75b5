// Tests the seed from which tests draw their samples.
import { expect, test } from 'vitest';
import { sampleSeed } from './sample-seed.mjs';

test('KUBELAB_SEED replaces the usual seed, even with 0', () => {
  expect(['', '0', '7'].map((chosen) => sampleSeed(chosen))).toEqual([41_000, 0, 7]);
});

test('KUBELAB_SEED must be a whole number', () => {
  expect(() => sampleSeed('1.5')).toThrow('KUBELAB_SEED must be a whole number');
});
