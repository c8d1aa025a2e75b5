// Tests the order and the counts of the queue of events.
import { expect, test } from 'vitest';
import { EventQueue } from './event-queue.ts';
import { createRng } from './rng.ts';

test.each([10, 4000])('gives %i events by time, then by arrival, without the cancelled ones', (count) => {
  const queue = new EventQueue();
  const rng = createRng(1, 'times');
  const events = Array.from({ length: count }, (_, sequence) => ({
    sequence,
    atUs: rng.below(50),
    background: sequence % 2 === 0,
  }));
  const timers = events.map(({ atUs, background }) => queue.push(atUs, undefined, background, () => {}));
  for (const [index, timer] of [...timers.entries(), ...timers.entries()]) if (index % 3 !== 0) timer.cancel();
  const left = events.filter(({ sequence }) => sequence % 3 === 0);
  expect([queue.size, queue.foreground]).toEqual([left.length, left.filter(({ background }) => !background).length]);
  expect(left.map(() => queue.pop()?.sequence)).toEqual(
    left.toSorted((a, b) => a.atUs - b.atUs).map(({ sequence }) => sequence),
  );
  expect([queue.pop(), queue.size, queue.foreground]).toEqual([undefined, 0, 0]);
});

test('drops the events of one owner', () => {
  const queue = new EventQueue();
  const owners = [{ alive: true }, { alive: true }] as const;
  for (const owner of owners) queue.push(1, owner, false, () => {});
  queue.dropOwner(owners[0]);
  expect([queue.size, queue.peek()?.sequence]).toEqual([1, 1]);
});
