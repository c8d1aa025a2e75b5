// Tests the arrow keys in a picture: within a row, between rows, and at the edges.
import { expect, it } from 'vitest';
import { nextBox } from './next-box.ts';

const named = [
  ...[0, 1, 2, 3].map((at) => ({ name: `client ${at}`, box: { x: at * 100, y: 0, w: 90, h: 30 } })),
  { name: 'bar', box: { x: 0, y: 60, w: 400, h: 30 } },
  { name: 'etcd', box: { x: 420, y: 60, w: 60, h: 30 } },
  ...[0, 1, 2].flatMap((at) =>
    [`node ${at}`, `pod ${at}/0`, `pod ${at}/1`].map((name, row) => ({
      name,
      box: { x: at * 160, y: 120 + row * 30, w: 150, h: 24 },
    })),
  ),
];

it.each([
  ['client 0', 'right', 'client 1'],
  ['client 3', 'down', 'bar'],
  ['bar', 'right', 'etcd'],
  ['bar', 'down', 'node 1'],
  ['node 2', 'down', 'pod 2/0'],
  ['pod 0/1', 'up', 'pod 0/0'],
  ['pod 0/1', 'right', 'pod 1/1'],
  ['pod 2/0', 'left', 'pod 1/0'],
  ['node 0', 'up', 'bar'],
  ['client 0', 'up', undefined],
  ['pod 1/1', 'down', undefined],
] as const)('from %s %s leads to %s', (from, direction, to) => {
  const start = named.find(({ name }) => name === from);
  const boxes = named.map(({ box }) => box);
  expect(start && named[nextBox(boxes, start.box, direction)]?.name).toBe(to);
});
