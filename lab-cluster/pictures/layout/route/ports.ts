// Where a line may leave and enter a card, and what each choice costs.
import type { Line } from '../../diagram-types.ts';
import type { Box, Point } from '../../layout-types.ts';
import { bottomOf, centreOf, rightOf } from '../boxes.ts';
import { podRowsIn } from '../card-sizes.ts';
import type { Seat } from '../place/blocks.ts';
import { axisOf, hasTags } from '../place/card-forms.ts';
import { DATA_INDENT } from '../place/group-shape.ts';

export interface Port {
  /** On the border of the card. */
  readonly at: Point;
  /** The end of the straight piece before it. */
  readonly outside: Point;
  readonly cost: number;
}

type Side = 'left' | 'right' | 'top' | 'bottom';

/** An arrowhead needs a longer piece, and so do the branches to the pods at the level Labels. */
const STUB = { plain: 6, arrow: 11, fork: 32 } as const;
const MAX_SIDE_PORTS = 3;
/** A line meets the round end of a large pill only near its middle. */
const MAX_INSET = 3;

/** The first port is the usual one. */
export function exitsOf(seat: Seat, other: Seat, role: Line['role'] | 'shared'): Port[] {
  const { card } = seat;
  const [x, y] = [centreOf(card).x, axisOf(card)];
  const port = (side: Side, along: number, cost: number): Port[] => portOf(seat, side, along, cost, STUB.plain);
  if (role === 'shared')
    return [
      ...port('left', y, 0),
      ...port('right', y, 0),
      ...port('bottom', x, 10),
      ...port('top', rightOf(card) - 20, 30),
    ];
  if (role === 'needs')
    return [
      ...port('bottom', card.x + DATA_INDENT / 2, 0),
      ...port('bottom', rightOf(card) - 24, 20),
      ...sidePorts(seat, 40),
    ];
  const facing = facingOf(card, other.card);
  const isAbove = facing > other.card.x && facing < rightOf(other.card);
  const isOwnService = other.anchor.x === seat.anchor.x && other.anchor.y === seat.anchor.y && other.card.x < card.x;
  return [
    ...port('right', y, 0),
    ...(card.form === 'small-pill' ? [] : port('right', axisOf(other.card), 14)),
    ...(['bottom', 'top'] as const).flatMap((side) => [
      ...port(side, x, isAbove ? 10 : 70),
      ...(isAbove ? port(side, facing, 16) : []),
    ]),
    ...port('left', y, isAbove ? 20 : 110),
    ...(isServiceBelow(seat, other) ? port('bottom', card.x + 28, 10) : []),
    ...(isOwnService ? port('top', card.x + 16, 0) : []),
    ...port('right', y + pitchOf(seat), 60),
    ...port('right', y - pitchOf(seat), 60),
  ];
}

/** The target is the Service of a lower group in the same column. */
export function isServiceBelow(from: Seat, to: Seat): boolean {
  return from.anchor.x === to.anchor.x && from.anchor.y < to.anchor.y && rightOf(to.card) <= from.card.x;
}

/** `callers` is the number of trunks that end at the card. */
export function entriesOf(seat: Seat, other: Seat, role: Line['role'] | 'shared', callers: number): Port[] {
  const { card } = seat;
  const [x, y] = [centreOf(card).x, axisOf(card)];
  const isForked =
    role === 'selects' && podRowsIn(card) > 0 && rightOf(other.card) + STUB.fork + 2 * STUB.plain <= card.x;
  const stub = isForked
    ? STUB.fork
    : role === 'selects' || role === 'needs' || role === 'shared'
      ? STUB.plain
      : STUB.arrow;
  const port = (side: Side, along: number, cost: number): Port[] => portOf(seat, side, along, cost, stub);
  if (role === 'shared') {
    const bottom = [card.x + 16, rightOf(card) - 16, rightOf(card) - 24, x].flatMap((along, index) =>
      port('bottom', along, 4 * index),
    );
    return [...bottom, ...sidePorts(seat, 10), ...port('top', card.x + 16, 40)];
  }
  const facing = facingOf(other.card, card);
  const isAbove = Math.abs(facing - x) < card.width / 2;
  const beside = Array.from(
    { length: Math.min(callers - 1, MAX_SIDE_PORTS) },
    (_, index) => (index + 1) * pitchOf(seat),
  ).flatMap((by) => [-by, by]);
  const detour = role === 'selects' ? 200 : 0;
  return [
    ...port('left', y, 0),
    ...beside.flatMap((by) => port('left', y + by, 4 + Math.abs(by) / 4)),
    ...(['top', 'bottom'] as const).flatMap((side) => [
      ...port(side, x, (isAbove || (card.form !== 'small-pill' && isServiceBelow(other, seat)) ? 0 : 65) + detour),
      ...(card.form === 'small-pill'
        ? []
        : port(side, facing, (facing > other.card.x && facing < rightOf(other.card) ? 8 : 80) + detour)),
      ...(callers > 2 ? [-1, 1].flatMap((by) => port(side, x + by * pitchOf(seat), 75 + detour)) : []),
    ]),
    ...port('right', y, 110 + detour),
    ...port('right', y - pitchOf(seat), 115 + detour),
  ];
}

/** Where an upright line can connect both cards: at the middle of the target, or else as near to it as possible. */
function facingOf(from: Box, to: Box): number {
  return Math.max(from.x + 14, Math.min(rightOf(from) - 14, centreOf(to).x));
}

const pitchOf = ({ card }: Seat): number => (card.form === 'small-pill' ? 5 : 8);

/** Lines to data stay below the calls. */
function sidePorts(seat: Seat, cost: number): Port[] {
  const bottom = bottomOf(seat.card);
  const heights = seat.card.height > 40 ? [bottom - 12, bottom - 20, seat.card.y + 12] : [bottom - 6, seat.card.y + 6];
  return (['left', 'right'] as const).flatMap((side) =>
    heights.flatMap((y, index) => portOf(seat, side, y, cost + 6 * index, STUB.plain)),
  );
}

function portOf({ card, outer }: Seat, side: Side, along: number, cost: number, stub: number): Port[] {
  const isSideways = side === 'left' || side === 'right';
  const fromEnd = isSideways
    ? Math.min(along - card.y, bottomOf(card) - along)
    : Math.min(along - card.x, rightOf(card) - along);
  const radius = card.form === 'small-pill' || card.form === 'pill' ? card.height / 2 : 9;

  if (
    fromEnd < (card.form === 'small-pill' ? 2 : isSideways ? 6 : 12) ||
    (side === 'top' && hasTags({ card, outer }) && along > card.x + 16)
  )
    return [];
  // A round corner is further inside.
  const inset = fromEnd < radius ? Math.floor(radius - Math.sqrt(radius ** 2 - (radius - fromEnd) ** 2)) : 0;
  if (inset > MAX_INSET) return [];
  const [border, beyond] = {
    left: [card.x + inset, Math.min(card.x - stub, outer.x - STUB.plain)],
    right: [rightOf(card) - inset, Math.max(rightOf(card) + stub, rightOf(outer) + STUB.plain)],
    top: [card.y + inset, Math.min(card.y - stub, outer.y - STUB.plain)],
    bottom: [bottomOf(card) - inset, Math.max(bottomOf(card) + stub, bottomOf(outer) + STUB.plain)],
  }[side] as [number, number];
  const point = (out: number): Point => (isSideways ? { x: out, y: along } : { x: along, y: out });
  return [{ at: point(border), outside: point(beyond), cost }];
}
