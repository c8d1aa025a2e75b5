// Moves the slots of each column up or down, in their order, until as many lines as possible are straight.
import { cheapest, most } from '../lists.ts';
import type { Columns, Slot, Tie } from './slots.ts';
import { TIER } from './ranks.ts';

export interface Extents {
  /** How far a slot reaches above and below its axis. */
  readonly up: (slot: Slot) => number;
  readonly down: (slot: Slot) => number;
  readonly gap: (upper: Slot, lower: Slot) => number;
  /** Where a tie meets its slot, from the axis. */
  readonly offset: (tie: Tie, side: 'left' | 'right') => number;
}

type Side = 'left' | 'right';

const PASSES: readonly (readonly Side[])[] = [
  ['left'],
  ['right'],
  ['left'],
  ['right', 'left'],
  ['left', 'right'],
  ['right', 'left'],
  ['left', 'right'],
];
const LANE_WEIGHT = 5;
/** In the first column, a stacked caller moves this far away if there is room. The rate of its calls stands there. */
const STACK_SLACK = { above: 24, below: 56 };

/** The axis of each slot. The flow grows higher than its highest column only within the room. */
export function heightsOf(columns: Columns, extents: Extents, room: number): Map<Slot, number> {
  const packed = new Map<Slot, number>();
  const heights = columns.map((column) =>
    column.reduce((top, slot, index) => {
      const upper = column[index - 1];
      const axis = top + (upper ? extents.gap(upper, slot) : 0) + extents.up(slot);
      packed.set(slot, axis);
      return axis + extents.down(slot);
    }, 0),
  );
  const highest = most(heights, (height) => height);
  const limit = Math.max(highest, Math.min(room, highest * 1.3 + 60));
  const axes = new Map<Slot, number>();
  columns.forEach((column, rank) => {
    for (const slot of column) axes.set(slot, (packed.get(slot) ?? 0) + Math.round((limit - (heights[rank] ?? 0)) / 2));
  });
  for (const sides of columns.length > 1 ? PASSES : []) {
    const ranks = [...columns.keys()];
    for (const rank of sides[0] === 'left' ? ranks : ranks.reverse()) {
      const column = columns[rank] ?? [];
      const wishes = column.map((slot) => {
        const values: number[] = [];
        for (const side of sides) {
          for (const tie of slot[side]) {
            const shift = wishOf(tie, side, axes, extents) - (packed.get(slot) ?? 0);
            // A trunk that passes a column carries several lines, and should not bend.
            for (let weight = tie.right.stand ? 1 : LANE_WEIGHT; weight > 0; weight--) values.push(shift);
          }
        }
        return values;
      });
      if (wishes.every((values) => values.length === 0)) continue;
      const shifts = risingMedians(wishes, column);
      const slack = Math.floor(limit - (heights[rank] ?? 0));
      column.forEach((slot, index) =>
        axes.set(slot, (packed.get(slot) ?? 0) + Math.max(0, Math.min(slack, shifts[index] ?? 0))),
      );
    }
  }
  for (const column of columns) straighten(column, axes, extents, limit);
  loosenStack(columns, axes, extents);
  return axes;
}

/** A slot without a straight line moves to one, if its neighbours leave room. */
function straighten(column: readonly Slot[], axes: Map<Slot, number>, extents: Extents, limit: number): void {
  const axis = (slot: Slot): number => axes.get(slot) ?? 0;
  column.forEach((slot, index) => {
    const [upper, lower] = [column[index - 1], column[index + 1]];
    const top = (upper ? axis(upper) + extents.down(upper) + extents.gap(upper, slot) : 0) + extents.up(slot);
    const bottom = (lower ? axis(lower) - extents.up(lower) - extents.gap(slot, lower) : limit) - extents.down(slot);
    const wishes = (['left', 'right'] as const).flatMap((side) =>
      slot[side].map((tie) => wishOf(tie, side, axes, extents)),
    );
    const possible = wishes.filter((y) => y >= top && y <= bottom);
    axes.set(slot, cheapest(possible, (y) => Math.abs(y - axis(slot))) ?? axis(slot));
  });
}

/** The axis at which a tie to that side is straight. */
function wishOf(tie: Tie, side: Side, axes: ReadonlyMap<Slot, number>, extents: Extents): number {
  return (
    (axes.get(tie[side]) ?? 0) + extents.offset(tie, side) - extents.offset(tie, side === 'left' ? 'right' : 'left')
  );
}

/**
 * The shifts that are nearest to the wishes and never fall, so that slots keep their order and gaps ("pool adjacent
 * violators").
 */
function risingMedians(wishes: readonly number[][], column: readonly Slot[]): number[] {
  const pools: { values: number[]; start: number; median: number }[] = [];
  const medianOf = (values: number[]): number => values.sort((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;
  wishes.forEach((values, index) => {
    if (values.length === 0) return;
    // Slots without a wish stay with the slot below them, except those that feed the slot above.
    let start = index;
    while (wishes[start - 1]?.length === 0 && column[start - 1]?.stand?.tier !== TIER.feeder) start--;
    let pool = { values, start, median: medianOf(values) };
    for (let last = pools.at(-1); last && last.median > pool.median; last = pools.at(-1)) {
      pools.pop();
      const joined = last.values.concat(pool.values);
      pool = { values: joined, start: last.start, median: medianOf(joined) };
    }
    pools.push(pool);
  });
  const shifts = wishes.map(() => pools[0]?.median ?? 0);
  pools.forEach((pool, index) => shifts.fill(pool.median, pool.start, pools[index + 1]?.start));
  return shifts;
}

function loosenStack(columns: Columns, axes: Map<Slot, number>, extents: Extents): void {
  const [first, last] = [columns[0]?.[0], columns[0]?.at(-1)];
  const slots = columns.flat();
  const axis = (slot: Slot): number => axes.get(slot) ?? 0;
  if (first?.stand && first.right.length === 0) {
    const free = most(slots, (slot) => axis(first) - extents.up(first) - axis(slot) + extents.up(slot));
    axes.set(first, axis(first) - Math.min(free, STACK_SLACK.above));
  }
  if (last?.stand?.tier === TIER.feeder && last.right.length === 0) {
    const free = most(slots, (slot) => axis(slot) + extents.down(slot) - axis(last) - extents.down(last));
    axes.set(last, axis(last) + Math.min(free, STACK_SLACK.below));
  }
}
