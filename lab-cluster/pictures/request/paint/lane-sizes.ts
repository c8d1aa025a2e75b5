// Shares the room among the lanes. They are equal if all fits. Otherwise the cross comes first, then the chips of
// ports, then names.
import type { Canvas } from '../../inside/kit/canvas.ts';
import { most, totalOf } from '../../layout/lists.ts';
import type { Block, Lane, Row } from '../rows/row-types.ts';
import { leastWidth, naturalWidth } from './block-size.ts';

/** How wide the texts of a block, and its chips, may make its lane. Each level asks for more than the one before. */
const LEVELS = [
  { closed: 34, open: 34, cross: 124, chips: 0 },
  { closed: 50, open: 50, cross: 124, chips: 200 },
  { closed: 80, open: 80, cross: 130, chips: 200 },
  { closed: 80, open: 106, cross: 176, chips: 200 },
  { closed: 104, open: 150, cross: 230, chips: 200 },
] as const;
const MAX_CROSS_CHIP = 200;
const PADDING = 6;

export function laneWidths(
  canvas: Canvas,
  lanes: readonly Lane[],
  rows: readonly Row[],
  room: number,
): readonly number[] {
  let fitting: readonly number[] = lanes.map(() => 0);
  for (const level of LEVELS) {
    const wishOf = (block: Block, { isOpen }: Row): number => {
      const [texts, chips] = block.top?.isCross
        ? [level.cross, MAX_CROSS_CHIP]
        : [isOpen ? level.open : level.closed, level.chips];
      return Math.max(Math.min(texts, naturalWidth(canvas, block)), Math.min(chips, leastWidth(canvas, block)));
    };
    const widest = (lane: number): number =>
      most(rows, (row) => (row.overhangs ? 0 : most(row.cells[lane] ?? [], (block) => wishOf(block, row))));
    const wished = lanes.map((_, lane) => Math.max(Math.min(level.closed, 68), widest(lane)) + PADDING);
    const [used, needed] = [totalOf(fitting, Number), totalOf(wished, Number)];
    if (needed > room)
      return fitting.map((width, lane) => width + (((wished[lane] ?? 0) - width) * (room - used)) / (needed - used));
    fitting = wished;
  }
  return evened(fitting, room);
}

/** Raises the smallest sizes until they fill the room. */
export function evened(sizes: readonly number[], room: number): readonly number[] {
  let [left, count] = [room, sizes.length];
  for (const size of sizes.toSorted((a, b) => b - a))
    if (count > 1 && size > left / count) [left, count] = [left - size, count - 1];
  return sizes.map((size) => Math.max(size, left / count));
}
