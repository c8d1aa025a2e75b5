// Places the head, the lanes and the rows: from top to bottom in a narrow room, and from left to right in a wide one.
import { type Area, areaAt } from '../../architecture/area.ts';
import type { Canvas } from '../../inside/kit/canvas.ts';
import { most, totalOf } from '../../layout/lists.ts';
import { lanesFor } from '../rows/lanes.ts';
import type { Block, Framing, Lane, Row } from '../rows/row-types.ts';
import { leadBlocks, rowsOf } from '../rows/rows.ts';
import { leastWidth, naturalWidth, sized, type SizedBlock } from './block-size.ts';
import { EDGE, type Head, headAbove, headBeside } from './head.ts';
import { placed, type PlacedBlock } from './paint-block.ts';
import { evened, laneWidths } from './lane-sizes.ts';

export interface Plan {
  readonly framing: Framing;
  readonly head: Head;
  /** All lanes together. */
  readonly area: Area;
  readonly lanes: readonly PlacedLane[];
  readonly rows: readonly PlacedRow[];
  /** The least room that holds it. */
  readonly needs: { readonly width: number; readonly height: number };
}

export interface PlacedLane extends Lane {
  readonly area: Area;
  /** Where its wires run. */
  readonly axis: number;
}

export interface PlacedRow extends Row, Stretch {
  readonly blocks: readonly (readonly PlacedBlock[])[];
}

/** In the direction of the request. */
interface Stretch {
  readonly start: number;
  readonly end: number;
}

export const MARGIN = 152;
export const MAX_LANE_TITLE = 120;
/** The wire from a pod passes the folds below it on their left. */
export const FOLD_INDENT = 18;
/** Above the lanes, for their titles, and below the last row. */
const SPACINGS = { full: [12, 21, 14], tight: [10, 19, 10], least: [8, 17, 8] } as const;
const LANE_GAP = 4;
const FOLD_GAP = 3;
const MAX_STRETCH = 8;
const ROOMY_NAME = 176;

export function planOf(canvas: Canvas, framing: Framing): Plan {
  const lanes = lanesFor(framing);
  const rows = rowsOf(framing, lanes);
  if (!framing.isWide) return narrowPlan(canvas, framing, lanes, rows);
  const roomy = widePlan(canvas, framing, lanes, rows, ROOMY_NAME);
  if (roomy.needs.width <= canvas.width) return roomy;
  return widePlan(canvas, framing, lanes, rows, framing.density === 'full' ? 96 : 66);
}

function narrowPlan(canvas: Canvas, framing: Framing, lanes: readonly Lane[], rows: readonly Row[]): Plan {
  const isLow = framing.density !== 'full';
  const head = headAbove(canvas, framing.path, leadBlocks(framing), { isLow });
  const width = canvas.width - MARGIN - EDGE;
  const widths = laneWidths(canvas, lanes, rows, width - (lanes.length - 1) * LANE_GAP);
  const sizes = rows.map((row, index) =>
    row.cells.map((blocks, lane) => {
      const room = row.overhangs ? width - 12 : Math.min(250, (widths[lane] ?? 0) - 6);
      const own = Math.min(
        room,
        Math.max(
          row.overhangs ? 0 : 140,
          most(blocks, (block) => naturalWidth(canvas, block) + 8),
        ),
      );
      const indent = lane === row.lane && index < rows.length - 1 ? FOLD_INDENT : 0;
      return blocks.map((block, place) => sized(canvas, block, place === 0 ? own : own - indent));
    }),
  );
  // Pods with and without a chip have their bodies in line.
  const dropOf = (cells: readonly (readonly SizedBlock[])[], [first]: readonly SizedBlock[]): number =>
    first?.block.top === undefined && cells.some(([other]) => other?.block.top) ? 8 : 0;
  const lengths = sizes.map((cells) => most(cells, (cell) => dropOf(cells, cell) + stackHeight(cell)));
  const [headGap, title, tail] = SPACINGS[framing.density];
  const height = head.bottom + headGap + title + leastLength(rows, lengths) + tail;
  const spare = Math.max(0, canvas.height - height);
  const entersOpen = rows[0]?.kind !== 'sender' && rows[0]?.isOpen === true;
  const lead = entersOpen ? Math.min(44, spare / (rows.length + 2)) : 0;
  const top = head.bottom + headGap + lead;
  const area = areaAt(MARGIN, top, width, height + spare - top - tail / 2);
  const stretches = spread(rows, lengths, top + title + lead / 2, spare - 1.5 * lead);
  const placedLanes = lanes.map((lane, index): PlacedLane => {
    const frame = areaAt(area.x + offsetOf(widths, index), area.y, widths[index] ?? 0, area.height);
    return { ...lane, area: frame, axis: frame.midX };
  });
  const placedRows = stretches.map((row, index): PlacedRow => {
    const cells = sizes[index] ?? [];
    const blocks = cells.map((cell, lane) => {
      const own = cell[0]?.width ?? 0;
      const x = within((placedLanes[lane]?.axis ?? 0) - own / 2, area.x + 3, area.right - 3 - own);
      return stacked(cell, x + own, row.start + dropOf(cells, cell));
    });
    return { ...row, blocks };
  });
  return { framing, head, area, lanes: placedLanes, rows: placedRows, needs: { width: 0, height } };
}

/** `maxClosed`: the width of a block that shows only its name. */
function widePlan(
  canvas: Canvas,
  framing: Framing,
  lanes: readonly Lane[],
  rows: readonly Row[],
  maxClosed: number,
): Plan {
  const leads = leadBlocks(framing);
  const isFull = framing.density === 'full';
  const headWidth = leads.some(({ top }) => top?.isCross) ? 210 : isFull && rows.length < 6 ? 180 : 146;
  const widthOf = (row: Row, block: Block): number => {
    const isDetailed = row.isOpen || block.heading !== undefined || block.lines.length > 2;
    const limit = block.top?.isCross ? 230 : isDetailed ? (isFull ? 176 : 140) : maxClosed;
    return Math.max(Math.min(230, leastWidth(canvas, block)), Math.min(limit, naturalWidth(canvas, block)));
  };
  const lengths = rows.map((row) => most(row.cells.flat(), (block) => widthOf(row, block)));
  const sizes = rows.map((row, index) =>
    row.cells.map((blocks) => blocks.map((block) => sized(canvas, block, lengths[index] ?? 0))),
  );
  const extents = lanes.map((_, lane) => {
    const cells = sizes.map((row, index) => (rows[index]?.overhangs ? [] : (row[lane] ?? [])));
    const halfOf = (cell: readonly SizedBlock[] = []): number => (cell[0]?.height ?? 0) / 2;
    const underTitle = rows.at(-1)?.isOpen ? 0 : halfOf(cells.at(-1)) + 14;
    return {
      above: Math.max(14, underTitle, most(cells, halfOf)) + 3,
      below:
        Math.max(
          14,
          most(cells, (cell) => stackHeight(cell) - halfOf(cell)),
        ) + 3,
      last: halfOf(cells.at(-1)),
    };
  });
  const [left, top, foot, gaps] = [headWidth + EDGE + 14, 34, 48, (lanes.length - 1) * LANE_GAP];
  const leastHeight = Math.max(
    totalOf(extents, ({ above, below }) => above + below) + gaps,
    most(sizes.flat(), stackHeight) + 6,
  );
  const area = areaAt(left, top, canvas.width - left - EDGE, Math.max(leastHeight, canvas.height - top - foot));
  const heights = evened(
    extents.map(({ above, below }) => above + below),
    area.height - gaps,
  );
  const placedLanes = lanes.map((lane, index): PlacedLane => {
    const frame = areaAt(area.x, area.y + offsetOf(heights, index), area.width, heights[index] ?? 0);
    const { above = 0, below = 0 } = extents[index] ?? {};
    return { ...lane, area: frame, axis: frame.midY + (above - below) / 2 };
  });
  // The titles stand above the last row if that leaves them room, and otherwise behind it.
  const titleWidth =
    Math.min(
      MAX_LANE_TITLE,
      most(lanes, ({ title }) => canvas.widthOf(title)),
    ) + 12;
  const isClear =
    rows.at(-1)?.kind === 'server' &&
    placedLanes.every((lane, index) => lane.axis - (extents[index]?.last ?? 0) >= lane.area.y + 16);
  const tail = Math.max(8, titleWidth - (isClear ? (lengths.at(-1) ?? 0) + 10 : 0));
  const width = left + 10 + leastLength(rows, lengths) + tail + EDGE;
  const spare = Math.max(0, canvas.width - width);
  const lead = spare / (2 * rows.length + 2);
  const placedRows = spread(rows, lengths, left + 10 + lead, spare - 2 * lead).map((row, index): PlacedRow => {
    const blocks = (sizes[index] ?? []).map((cell, lane) => {
      const own = cell[0]?.height ?? 0;
      return stacked(
        cell,
        row.end,
        within((placedLanes[lane]?.axis ?? 0) - own / 2, area.y + 3, area.bottom - 3 - own),
      );
    });
    return { ...row, blocks };
  });
  const head = headBeside(canvas, framing.path, leads, headWidth, placedLanes[rows[0]?.lane ?? 0]?.axis ?? 0);
  return {
    framing,
    head,
    area,
    lanes: placedLanes,
    rows: placedRows,
    needs: { width, height: Math.max(top + leastHeight + foot, head.bottom + 4) },
  };
}

/** A wire that turns needs more room than a straight one. */
function gapsOf(rows: readonly Row[]): readonly number[] {
  return rows.map((row, index) => {
    const before = rows[index - 1];
    if (before === undefined) return 0;
    if (row.lane === undefined || row.kind === 'elsewhere') return 6;
    const forks =
      row.kind === 'server' && before.kind !== 'ingress' && row.cells.some(([first]) => first?.form === 'quiet');
    if (row.lane !== before.lane || forks) return row.isOpen ? 24 : 17;
    return row.isOpen ? 12 : 10;
  });
}

function leastLength(rows: readonly Row[], lengths: readonly number[]): number {
  return totalOf([...lengths, ...gapsOf(rows)], Number);
}

function spread(
  rows: readonly Row[],
  lengths: readonly number[],
  from: number,
  spare: number,
): readonly (Row & Stretch)[] {
  const gaps = gapsOf(rows);
  const stretch = Math.min(MAX_STRETCH, 1 + spare / (totalOf(gaps, Number) || 1));
  let end = from;
  return rows.map((row, index) => {
    const start = Math.floor(end + (gaps[index] ?? 0) * stretch);
    end = start + (lengths[index] ?? 0);
    return { ...row, start, end };
  });
}

function offsetOf(sizes: readonly number[], index: number): number {
  return totalOf(sizes.slice(0, index), (size) => size + LANE_GAP);
}

function stackHeight(cell: readonly SizedBlock[]): number {
  return totalOf(cell, ({ height }) => height + FOLD_GAP) - FOLD_GAP;
}

function stacked(cell: readonly SizedBlock[], right: number, top: number): readonly PlacedBlock[] {
  return cell.map((block, index) =>
    placed(block, right - block.width, top + stackHeight(cell.slice(0, index)) + FOLD_GAP),
  );
}

export function within(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}
