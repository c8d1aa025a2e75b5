// Fills the room: spreads the gaps between groups, scales the picture, and centres it. Cards keep their sizes and their
// order.
import type { Box, LayoutWish, Point } from '../../layout-types.ts';
import { bottomOf, boundsOf, moved, movedCard, rightOf } from '../boxes.ts';
import type { Seat } from './blocks.ts';
import { framesOf } from './frames.ts';
import { reducedScalesOf, type Spacing } from './spacings.ts';

export interface Spread {
  readonly seats: readonly Seat[];
  /** Each seat has moved by its anchor times this. */
  readonly stretch: Point;
  readonly scale: number;
  /** Free room at the left, as far as the panel has it. */
  readonly lead: number;
  /** The size of the picture at 100 %, with the free room around the cards. */
  readonly width: number;
  readonly height: number;
}

const MAX_SCALE = 1.5;
/** How far gaps are spread before and after the picture is enlarged. */
const STRETCH = { before: { x: 0.08, y: 0.15 }, after: { x: 0.2, y: 0.4 } };
const MAX_ADDED_GAP = { x: 56, y: 32 };
/** The picture is not enlarged into this much height, which the label of a cross needs. */
const NOTE_ROOM = 48;

/** Gaps never get smaller than `least`. */
export function spread(
  from: Pick<Spread, 'seats' | 'stretch' | 'lead'>,
  spacing: Spacing,
  wish: LayoutWish,
  least: Point = { x: 0, y: 0 },
): Spread {
  const framing = { spacing, measure: wish.measure };
  const boundsAt = (seats: readonly Seat[]): Box =>
    boundsOf([...seats.map((seat) => seat.outer), ...framesOf(seats, framing).values()]);
  const stretched = (to: Point): Seat[] =>
    from.seats.map((seat) => {
      const by = (axis: 'x' | 'y'): number =>
        Math.round(seat.anchor[axis] * to[axis]) - Math.round(seat.anchor[axis] * from.stretch[axis]);
      return shiftedSeat(seat, by('x'), by('y'));
    });
  const tight = boundsAt(stretched({ x: 0, y: 0 }));
  const anchors = boundsOf(from.seats.map(({ anchor }) => ({ ...anchor, width: 0, height: 0 })));
  // Lines may run outside the outermost cards.
  const margin = 2 * spacing.margin;
  const needed = {
    width: tight.width + anchors.width * STRETCH.before.x + margin + Math.max(24, from.lead),
    height: tight.height + anchors.height * STRETCH.before.y + margin + NOTE_ROOM,
  };
  const enlarged = Math.max(
    1,
    Math.min(MAX_SCALE, Math.floor(20 * Math.min(wish.width / needed.width, wish.height / needed.height)) / 20),
  );
  const fit = Math.min(wish.width / (tight.width + margin), wish.height / (tight.height + margin));
  const scale = [enlarged, ...reducedScalesOf(spacing, wish)].find((each) => each <= fit) ?? 1;
  const room = { width: Math.floor(wish.width / scale), height: Math.floor(wish.height / scale) };
  const share = (free: number, span: number, limit: number): number =>
    span > 0 ? Math.max(0, Math.min(limit, (0.8 * free - 2) / span)) : 0;
  const stretch = {
    x: Math.max(least.x, share(room.width - margin - tight.width - from.lead, anchors.width, limitOf(from.seats, 'x'))),
    y: Math.max(least.y, share(room.height - margin - tight.height, anchors.height, limitOf(from.seats, 'y'))),
  };
  const seats = stretched(stretch);
  const bounds = boundsAt(seats);
  const free = { x: room.width - bounds.width, y: room.height - bounds.height };
  const left = Math.max(
    free.x < 0 ? 16 : spacing.margin,
    Math.floor(free.x / 2),
    Math.min(from.lead + spacing.margin, free.x - spacing.margin),
  );
  const above = Math.min(free.y / 2, Math.max(free.y / 4, free.y - NOTE_ROOM), free.y - spacing.margin);
  const top = Math.max(free.y < 0 ? 12 : spacing.margin, Math.floor(above));
  const placed = { ...bounds, x: left, y: top };
  return {
    seats: seats.map((seat) => shiftedSeat(seat, left - bounds.x, top - bounds.y)),
    stretch,
    scale,
    lead: from.lead,
    width: Math.max(room.width, rightOf(placed) + spacing.margin),
    height: Math.max(room.height, bottomOf(placed) + spacing.margin),
  };
}

/** A gap grows with the distance of its anchors, so the gap after a large group would grow too much. */
function limitOf(seats: readonly Seat[], axis: 'x' | 'y'): number {
  const places = seats.map((seat) => seat.anchor[axis]).sort((a, b) => a - b);
  const widest = places.reduce((largest, place, index) => Math.max(largest, place - (places[index - 1] ?? place)), 1);
  return Math.min(STRETCH.after[axis], MAX_ADDED_GAP[axis] / widest);
}

function shiftedSeat(seat: Seat, x: number, y: number): Seat {
  return { ...seat, card: movedCard(seat.card, x, y), outer: moved(seat.outer, x, y) };
}
