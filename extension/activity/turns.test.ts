// Tests which work a newer click cancels.
import { expect, test } from 'vitest';
import { type TurnKind, Turns } from './turns.ts';

test.each<[TurnKind, TurnKind, boolean]>([
  ['move', 'move', true],
  ['move', 'page', true],
  ['move', 'duty', false],
  ['page', 'move', false],
  ['page', 'page', true],
  ['duty', 'move', false],
])('a newer %s cancels an older %s: %s', async (newer, older, isCancelled) => {
  const turns = new Turns();
  const first = turns.take(older, async (signal) => signal.aborted);
  void turns.take(newer, async () => undefined);
  expect(await first).toBe(isCancelled);
});

test('work waits for the earlier work, also if that fails', async () => {
  const turns = new Turns();
  const order: string[] = [];
  const failing = turns.take('move', async () => {
    await new Promise((resolve) => setImmediate(resolve));
    order.push('milestone');
    throw new Error('No cluster');
  });
  const page = turns.take('page', async () => order.push('Home'));
  await expect(failing).rejects.toThrow('No cluster');
  await page;
  expect(order).toEqual(['milestone', 'Home']);
});
