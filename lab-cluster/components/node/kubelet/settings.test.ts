// Tests what a kubelet's settings leave for pods, and the periods of its loops.
import { expect, test } from 'vitest';
import { allocatableOf, defaultSettings, periodMs } from './settings.ts';

test.each<[object, object]>([
  [{}, {}],
  [{ podsPerCore: 10 }, { pods: '40' }],
  [{ podsPerCore: 10, maxPods: 30 }, { pods: '30' }],
  [{ evictionHard: { 'memory.available': '9Gi', 'nodefs.available': '100%' } }, { memory: '0' }],
  [
    { evictionHard: { 'memory.available': '50%', 'nodefs.available': '10%' } },
    { memory: '4Gi', 'ephemeral-storage': '90Gi' },
  ],
])('with %j, the allocatable resources differ by %j', (fields, expected) => {
  const whole = { cpu: '4', memory: '8Gi', 'ephemeral-storage': '100Gi', pods: '110' };
  expect(allocatableOf({ ...defaultSettings, ...fields })).toEqual({ ...whole, ...expected });
});

test('a loop runs at most once a second', () => {
  expect(['1ms', '1m30s'].map(periodMs)).toEqual([1000, 90_000]);
});
