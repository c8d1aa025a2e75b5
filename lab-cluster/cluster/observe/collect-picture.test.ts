// Tests which processes run in a picture of the past.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

test('the past shows that a kubelet was down, although no fault had stopped it', () => {
  const cluster = bootedCluster({ workers: 1 });
  const { kernel } = cluster.parts;
  const kubelet = 'kubelet/node-1';
  const instants = [() => undefined, () => kernel.kill(kubelet), () => kernel.restart(kubelet)].map((act) => {
    act();
    cluster.runUntil(cluster.nowUs + 1_000_000);
    return cluster.nowUs - 1;
  });
  expect(instants.map((atUs) => cluster.picture(atUs).components.find(({ name }) => name === kubelet)?.up)).toEqual([
    true,
    false,
    true,
  ]);
});
