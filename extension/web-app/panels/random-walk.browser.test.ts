// Makes random moves in the playground. After each, whatever the cluster view calls "Now" must agree with kubectl,
// and a reload must show the same screen. KUBELAB_MOVES sets the number of moves, and KUBELAB_SEED draws other ones.
import { expect } from '@playwright/test';
import { diceOf } from '../../../lab-cluster/pictures/layout/testing.ts';
import { sampleSeed } from '../../../scripts/lib/sample-seed.mjs';
import { ready } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { moves } from '../../test/web-app/walk/moves.ts';
import { expectSameAfterHiding } from '../../test/web-app/walk/same-screen.ts';
import { expectTrueScreen } from '../../test/web-app/walk/true-screen.ts';
import type { Walk } from '../../test/web-app/walk/walk.ts';

const count = Number(process.env['KUBELAB_MOVES'] ?? 8);

test(`after each of ${count} random moves, the cluster view is up to date`, async ({ openPage }) => {
  test.setTimeout(120_000 + count * 60_000);
  const tab = await ready(openPage('#/playground'));
  const roll = diceOf(sampleSeed());
  const walk: Walk = { tab, roll, sample: await tab.copyText(), commands: 0, checked: {} };
  await tab.apply();
  // The first Apply is replayed, and any click ends that.
  await tab.cluster.locator('.clock-chip.replay').waitFor();
  await tab.cluster.getByRole('button', { name: 'To now' }).click();

  // The moves come in rounds, so that even a short walk has most of them.
  let round: string[] = [];
  for (let number = 1; number <= count; number++) {
    if (round.length === 0) round = Object.keys(moves);
    const [name = ''] = round.splice(roll(round.length), 1);
    await test.step(`move ${number} of seed ${sampleSeed()}: ${name}`, async () => {
      await moves[name]?.(walk);
      await expectTrueScreen(walk);
      await expectSameAfterHiding(walk);
    });
  }
  console.log('Checked:', walk.checked);
  expect(walk.checked['pods']).toBeGreaterThan(0);
  expect(tab.errors).toEqual([]);
});
