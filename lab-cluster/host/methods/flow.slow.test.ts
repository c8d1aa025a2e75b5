// Tests when the lab derives a large flow again.
import { expect, test } from 'vitest';
import { playScenario } from '../../testing/fixtures/flow-scenarios.ts';
import type { Lab } from '../lab.ts';
import { flow } from './flow.ts';

test('reuses a large flow for a while, but not once the cluster has become idle', async () => {
  const { cluster, root } = playScenario({ action: 'kubectl create deployment web --image=nginx --replicas=200', seconds: 7 });
  let nowMs = 0;
  const lab = { cluster, platform: { nowMs: () => (nowMs += 10) } } as unknown as Lab;
  const ask = async () => flow.run(lab, { root });
  const first = await ask();
  expect(await ask()).toBe(first);
  nowMs += 1000;
  const second = await ask();
  expect(second).not.toBe(first);
  cluster.runToIdle(120_000_000);
  expect(await ask()).not.toBe(second);
});
