// Turns the columns of a flow into a block: cards with positions, which the packer moves as one.
import type { Box, PlacedCard, Point } from '../../layout-types.ts';
import { bottomOf, boundsOf, boxBetween, moved, movedCard, rightOf } from '../boxes.ts';
import { listsBy, most } from '../lists.ts';
import { axisOf, type Sizing } from './card-forms.ts';
import type { Columns, Slot, Tie } from './slots.ts';
import { type Shape, shapeOf, type Widths, widthsOf } from './group-shape.ts';
import { type Extents, heightsOf } from './heights.ts';
import { TIER } from './ranks.ts';

export interface Seat {
  readonly card: PlacedCard;
  /** With fence and tags. */
  readonly outer: Box;
  /** The cards of a group share it. Gaps are spread by moving the anchors apart. */
  readonly anchor: Point;
  /** The key of its frame, or empty. */
  readonly zone: string;
}

/** Its top left corner is the origin. */
export interface Block {
  readonly seatsAt: (x: number, y: number) => Seat[];
  readonly width: number;
  readonly height: number;
  /** Blocks in one row line up at this height. */
  readonly axis: number;
  readonly isLone?: boolean;
  /** What its groups and lines cover. By default, all of it. */
  readonly taken?: readonly Box[];
  /** Places under its columns. */
  readonly columnEnds?: readonly Point[];
}

const MAX_SPARE_TRACKS = 3;

function movedSeat(seat: Seat, x: number, y: number): Seat {
  return {
    card: movedCard(seat.card, x, y),
    outer: moved(seat.outer, x, y),
    anchor: { x: seat.anchor.x + x, y: seat.anchor.y + y },
    zone: seat.zone,
  };
}

export function blockOf(
  columns: Columns,
  sizing: Sizing,
  options: { room: number; widths?: Widths | undefined },
): Block {
  const { spacing } = sizing;
  const shapes = new Map<Slot, Shape>();
  const widths = columns.map((column) => {
    const own =
      options.widths ??
      widthsOf(
        column.flatMap((slot) => slot.stand ?? []),
        sizing,
      );
    for (const slot of column) if (slot.stand) shapes.set(slot, shapeOf(slot.stand, own, sizing));
    return own;
  });
  const extents = extentsOf(shapes, sizing);
  const axes = heightsOf(columns, extents, options.room);
  const heightOf = (tie: Tie, side: 'left' | 'right'): number => (axes.get(tie[side]) ?? 0) + extents.offset(tie, side);
  const boxes = new Map<Slot, Box>();
  let x = spacing.track * sideTracks(columns[0] ?? []);
  const placed = columns.map((column, rank) => {
    const own = widths[rank] ?? { service: 0, gap: 0, head: 0 };
    const head = { x: 0, y: 0, width: own.head, height: 0 };
    const outlines = column.map((slot) => boundsOf([shapes.get(slot)?.bounds ?? head, head]));
    const headX = x + Math.max(-boundsOf(outlines).x, own.service + own.gap);
    column.forEach((slot, index) => boxes.set(slot, moved(outlines[index] ?? head, headX, axes.get(slot) ?? 0)));
    const bounds = boundsOf(column.flatMap((slot) => boxes.get(slot) ?? []));
    const left = x;
    const tracks = Math.max(1, tracksFor(column, heightOf)) + spareTracks([...column, ...(columns[rank + 1] ?? [])]);
    x = rightOf(bounds) + spacing.columnGap + spacing.track * tracks;
    return { column, headX, left, bounds, anchor: { x: Math.round(own.head / 2), y: 0 } };
  });
  const bounds = boundsOf([...boxes.values()]);
  const ways = columns.flat().flatMap((slot) =>
    slot.right.map((tie) => {
      const [from = bounds, to = bounds] = [boxes.get(tie.left), boxes.get(tie.right)];
      return boxBetween({ x: rightOf(from), y: heightOf(tie, 'left') }, { x: to.x, y: heightOf(tie, 'right') });
    }),
  );
  const top = columns[0]?.[0];
  const seatsOf = ({ column, headX, anchor }: (typeof placed)[number], left: number, above: number): Seat[] =>
    column.flatMap((slot) => {
      const [zone, y] = [slot.stand?.group.zone ?? '', above - bounds.y + (axes.get(slot) ?? 0)];
      return (shapes.get(slot)?.parts ?? []).map((part) => movedSeat({ ...part, anchor, zone }, left + headX, y));
    });
  return {
    seatsAt: (left, above) => placed.flatMap((each) => seatsOf(each, left, above)),
    width: rightOf(bounds),
    height: bounds.height,
    axis: top && columns.every((column) => column.length === 1) ? (axes.get(top) ?? 0) - bounds.y : 0,
    isLone: boxes.size === 1,
    ...(boxes.size > 1 && {
      taken: [...boxes.values(), ...ways].map((box) => moved(box, 0, -bounds.y)),
      columnEnds: placed.flatMap((each, rank) => {
        const ends = [each.bounds, ...(columns[rank + 1] ?? []).flatMap((slot) => boxes.get(slot) ?? [])].map(bottomOf);
        return ends.filter((y) => y >= bottomOf(each.bounds)).map((y) => ({ x: each.left, y: y - bounds.y }));
      }),
    }),
  };
}

function extentsOf(shapes: ReadonlyMap<Slot, Shape>, { spacing }: Sizing): Extents {
  const boundsAt = (slot: Slot): Box => shapes.get(slot)?.bounds ?? { x: 0, y: 0, width: 0, height: 0 };
  return {
    up: (slot) => -boundsAt(slot).y,
    down: (slot) => bottomOf(boundsAt(slot)),
    gap: (upper, lower) => {
      if (!upper.stand || !lower.stand) return upper.stand || lower.stand ? Math.max(8, spacing.rowGap) : spacing.track;
      if (upper.stand.tier < TIER.free) return spacing.stackGap;
      // Data must be nearer to its own workload than to the next one.
      return spacing.rowGap + (upper.stand.group.data.size > 0 ? Math.min(8, spacing.rowGap) : 0);
    },
    offset: (tie, side) => {
      const part = shapes
        .get(tie[side])
        ?.parts.find(({ card }) => card.key === tie.line.from || card.key === tie.line.to);
      return part ? axisOf(part.card) : 0;
    },
  };
}

/** The largest number of trunks that run side by side after a column. */
function tracksFor(column: readonly Slot[], heightOf: (tie: Tie, side: 'left' | 'right') => number): number {
  const trunks = listsBy(
    column.flatMap((slot) => slot.right),
    (tie) => tie.line.from,
  );
  const changes = [...trunks.values()].flatMap((ties) => {
    const heights = ties.flatMap((tie) => [heightOf(tie, 'left'), heightOf(tie, 'right')]).sort((a, b) => a - b);
    const [top = 0, bottom = 0] = [heights[0], heights.at(-1)];
    return top === bottom
      ? []
      : [
          { y: top - 6, by: 1 },
          { y: bottom + 6, by: -1 },
        ];
  });
  let open = 0;
  return most(
    changes.sort((a, b) => a.y - b.y),
    (change) => (open += change.by),
  );
}

function spareTracks(slots: readonly Slot[]): number {
  const loose = slots
    .flatMap((slot) => slot.stand?.group.loose ?? [])
    .map((line) => (line.role === 'needs' ? line.to : line.from));
  return Math.min(MAX_SPARE_TRACKS, new Set(loose).size);
}

/** A line in the first column that passes a card runs at its left. */
function sideTracks(column: readonly Slot[]): number {
  const indexOf = new Map(column.map((slot) => [slot.stand?.group, slot.index]));
  const passing = column.filter((slot) =>
    slot.stand?.group.out.some((link) => Math.abs((indexOf.get(link.to) ?? slot.index) - slot.index) > 1),
  );
  return passing.length === 0 ? 0 : Math.min(passing.length, MAX_SPARE_TRACKS) + 2;
}
