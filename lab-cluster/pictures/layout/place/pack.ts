// Packs blocks in rows, in their order. Small blocks also use the room beside and inside a high one.
import type { Box, Point } from '../../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, moved, rightOf } from '../boxes.ts';
import { most } from '../lists.ts';
import type { Block } from './blocks.ts';

interface Placed extends Box {
  readonly block: Block;
}

const MAX_CORNERS = 64;

export function pack(blocks: readonly Block[], width: number, gap: Point): Block {
  const widths = blocks.map((block) => block.width);
  const widest = widths.reduce((a, b) => Math.max(a, b), width);
  const waiting = blocks.toReversed();
  const placed: Placed[] = [];
  for (let top = 0; waiting.length > 0;) {
    const row = takeRow(waiting, top, widest, gap);
    const filled = [...row, ...fill(waiting, row, widest, gap)];
    placed.push(...filled);
    top = bottomOf(boundsOf(filled)) + gap.y;
  }
  const bounds = boundsOf(placed);
  const [first] = placed;
  return {
    seatsAt: (left, top) => placed.flatMap(({ block, x, y }) => block.seatsAt(left + x, top + y)),
    width: bounds.width,
    height: bounds.height,
    axis: first && first.block.axis > 0 ? first.y + first.block.axis : 0,
  };
}

function placedAt(block: Block, { x, y }: Point): Placed {
  return { block, x, y, width: block.width, height: block.height };
}

function takeRow(waiting: Block[], top: number, width: number, gap: Point): Placed[] {
  const blocks: Block[] = [];
  let free = width;
  for (let next = waiting.at(-1); next && next.width <= free; next = waiting.at(-1)) {
    blocks.push(next);
    waiting.pop();
    free -= next.width + gap.x;
  }
  const axis = most(blocks, (block) => block.axis);
  let x = 0;
  return blocks.map((block) => {
    // A lone group lines up with those of the other rows, if the row has room for that.
    const pitch = block.width + gap.x;
    const skip = block.isLone ? (pitch - (x % pitch)) % pitch : 0;
    if (skip <= free + gap.x && waiting.length > 0) [x, free] = [x + skip, free - skip];
    x += pitch;
    return placedAt(block, { x: x - pitch, y: top + (block.axis > 0 ? axis - block.axis : 0) });
  });
}

/** Takes the next blocks while they fit under the low blocks and the short columns of the row. */
function fill(waiting: Block[], row: readonly Placed[], width: number, gap: Point): Placed[] {
  const bottom = bottomOf(boundsOf(row));
  const taken = new BoxIndex<undefined>();
  let corners: Point[] = [];
  const take = (placed: Placed): void => {
    const { block, x, y } = placed;
    for (const box of block.taken?.map((each) => moved(each, x, y)) ?? [placed]) taken.add(box, undefined);
    corners.push(
      { x, y: bottomOf(placed) + gap.y },
      ...(block.columnEnds ?? []).map((end) => ({ x: end.x + x, y: end.y + y + gap.y })),
    );
  };
  if (waiting.length > 0) for (const placed of row) take(placed);
  const filled: Placed[] = [];
  for (let block = waiting.at(-1); block; block = waiting.at(-1)) {
    const size = { width: block.width + 2 * gap.x - 16, height: block.height + 2 * gap.y };
    const [right, lowest] = [width - block.width, bottom - block.height * 0.4];
    corners = corners.filter(({ y }) => y < bottom).sort((a, b) => a.y - b.y || a.x - b.x);
    const corner = corners
      .filter(({ x, y }) => x <= right && y <= lowest)
      .slice(0, MAX_CORNERS)
      .find(({ x, y }) => !taken.some({ x: x - gap.x + 8, y: y - gap.y, ...size }));
    if (!corner) break;
    const placed = placedAt(block, corner);
    corners = [...corners.filter((each) => each !== corner), { x: rightOf(placed) + gap.x, y: placed.y }];
    take(placed);
    filled.push(placed);
    waiting.pop();
  }
  return filled;
}
