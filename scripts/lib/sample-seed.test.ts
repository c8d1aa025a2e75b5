// Tests the seed from which tests draw their samples.
import { expect, test } from 'vitest';
import { sampleSeed } from './sample-seed.mjs';

test('each release has a seed of its own', () => {
  expect(['0.1.0', '0.10.0', '0.10.1', '1.2.3-rc.1'].map((version) => sampleSeed(version, ''))).toEqual([
    1000, 10_000, 10_001, 1_002_003,
  ]);
});

test('KUBELAB_SEED takes its place, and must be a whole number', () => {
  expect(sampleSeed('0.10.0', '0')).toBe(0);
  expect(() => sampleSeed('0.10.0', '1.5')).toThrow('KUBELAB_SEED must be a whole number');
});
