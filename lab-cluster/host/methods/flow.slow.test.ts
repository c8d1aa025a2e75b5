// Tests when the lab derives a large flow again.
import { expect, test } from 'vitest';
import { playScenario } from '../../testing/fixtures/flow-scenarios.ts';
import type { Lab } from '../lab.ts';
import { flow } from './flow.ts';

test('reuses a large flow for a while, but not once the cluster is idle or paused', async () => {
  const { cluster, root } = playScenario({
    action: 'kubectl create deployment web --image=nginx --replicas=200',
    seconds: 7,
  });
  let nowMs = 0;
  let costMs = 10;
  const pace = { paused: false };
  const lab = { cluster, pace, platform: { nowMs: () => (nowMs += costMs) } } as unknown as Lab;
  const ask = async () => flow.run(lab, { root });
  const first = await ask();
  expect(await ask()).toBe(first);
  nowMs += 1000;
  costMs = 100;
  const second = await ask();
  expect(second).not.toBe(first);
  nowMs += 10_000;
  expect(await ask()).toBe(second);
  pace.paused = true;
  expect(await ask()).not.toBe(second);
  pace.paused = false;
  const third = await ask();
  cluster.runToIdle(120_000_000);
  expect(await ask()).not.toBe(third);
});
