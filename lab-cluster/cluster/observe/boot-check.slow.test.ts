// Tests when a start counts as finished, how often that needs all boot steps, and how long a start may take.
import { expect, test, vi } from 'vitest';
import { createCluster } from '../create-cluster.ts';
import { bootLimitUs, createBootCheck } from './boot-check.ts';

test('reports a start only when all steps are done, and rarely lists them', () => {
  const cluster = createCluster({ workers: 40, addons: false });
  const boot = vi.spyOn(cluster, 'boot');
  const isUp = createBootCheck(cluster);
  while (!isUp()) cluster.step();
  expect(boot.mock.calls.length).toBeLessThan(25);
  expect(cluster.boot().filter(({ done }) => !done)).toEqual([]);
});

test('the limit for a start grows with the number of nodes', () => {
  expect(bootLimitUs(createCluster({ workers: 3 }))).toBe(120_000_000);
  expect(bootLimitUs(createCluster({ workers: 1210 }))).toBe(121_000_000);
});
