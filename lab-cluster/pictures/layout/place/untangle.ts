// Improves the order of a small flow by moving single slots. It counts crossings as they are drawn: one trunk for each
// caller.
import { listsBy } from '../lists.ts';
import type { Slot, Tie } from './slots.ts';

const ROUNDS = 3;
/** In crossings: a trunk as high as the picture, and a lane that far from the middle. */
const COST = { trunk: 0.6, outerLane: 0.5 } as const;

export function untangle(columns: readonly Slot[][], canMove: (slot: Slot) => boolean): void {
  const trunks = columns.map((column) => [
    ...listsBy(
      column.flatMap((slot) => slot.right),
      (tie) => tie.line.from,
    ).values(),
  ]);
  const costAfter = (rank: number): number =>
    costOf(trunks[rank] ?? [], columns[rank]?.length ?? 1, columns[rank + 1]?.length ?? 1);
  for (let round = 0, isBetter = true; round < ROUNDS && isBetter; round++) {
    isBetter = false;
    for (const [rank, column] of columns.entries()) {
      const move = (slot: Slot, to: number): number => {
        column.splice(to, 0, ...column.splice(slot.index, 1));
        column.forEach((each, index) => (each.index = index));
        return costAfter(rank - 1) + costAfter(rank);
      };
      const first = column.findIndex(canMove);
      for (const slot of column.filter(canMove)) {
        let best = { index: slot.index, cost: move(slot, slot.index) };
        for (let index = first; index < column.length; index++) {
          const cost = move(slot, index);
          if (cost < best.cost - 0.01) [best, isBetter] = [{ index, cost }, true];
        }
        move(slot, best.index);
      }
    }
  }
}

function costOf(trunks: readonly Tie[][], leftCount: number, rightCount: number): number {
  let cost = 0;

  const spans = trunks.map((ties) => {
    const lefts = [...new Set(ties.map((tie) => (tie.left.index + 0.5) / leftCount))];
    const rights = ties.map((tie) => (tie.right.index + 0.5) / rightCount);
    const [top, bottom] = [Math.min(...lefts, ...rights), Math.max(...lefts, ...rights)];
    cost += COST.trunk * (bottom - top);
    for (const [index, tie] of ties.entries())
      if (!tie.right.stand && ties.length > 2) cost += COST.outerLane * Math.abs((rights[index] ?? 0) - 0.5);
    return { lefts, rights, top, bottom };
  });
  const within = (heights: readonly number[], { top, bottom }: { top: number; bottom: number }): number =>
    heights.reduce((count, height) => count + Number(height > top && height < bottom), 0);
  for (const [index, a] of spans.entries()) {
    // Either trunk may take the left track.
    for (const b of spans.slice(0, index)) {
      if (a.top > b.bottom || b.top > a.bottom) continue;
      const isSwapped = ((a.lefts[0] ?? 0) - (b.lefts[0] ?? 0)) * ((a.rights[0] ?? 0) - (b.rights[0] ?? 0)) < 0;
      const least = isSwapped && a.rights.length + b.rights.length === 2 ? 1 : 0;
      cost += Math.max(
        least,
        Math.min(within(a.rights, b) + within(b.lefts, a), within(b.rights, a) + within(a.lefts, b)),
      );
    }
  }
  return cost;
}
