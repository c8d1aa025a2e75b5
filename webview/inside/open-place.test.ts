// Checks that the button Look Inside leaves the neighbouring pods free.
import { expect, test } from 'vitest';
import { placeOpenButton } from './open-place.ts';

const room = { x: 0, y: 0, width: 500, height: 400 };

test('covers no tile of three full rows', () => {
  const tiles = Array.from({ length: 12 }, (_, index) => ({
    x: 100 + (index % 4) * 26,
    y: 100 + Math.floor(index / 4) * 26,
    width: 22,
    height: 22,
  }));
  for (const own of tiles) {
    const { x, y, width, height } = placeOpenButton(own, room, tiles, false);
    expect(
      tiles.filter((tile) => tile.x < x + width && x < tile.x + 22 && tile.y < y + height && y < tile.y + 22),
    ).toEqual([]);
  }
});

test('stands above a tile at the bottom of the picture', () => {
  expect(placeOpenButton({ x: 0, y: 375, width: 22, height: 22 }, room, [], false)).toMatchObject({ x: 0, y: 351 });
});
