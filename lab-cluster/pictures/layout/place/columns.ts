// Orders the groups in each column so that few lines cross. A caller keeps one lane free in each column that its lines
// pass.
import type { Group } from './groups.ts';
import { type Stand, TIER } from './ranks.ts';
import type { Columns, Slot } from './slots.ts';
import { untangle } from './untangle.ts';

const SWEEPS = 6;
/** Above this number of slots, neighbours are not tried in exchanged order. */
const MAX_EXCHANGED = 120;
const MAX_UNTANGLED = 24;

export function columnsOf(stands: ReadonlyMap<Group, Stand>): Columns {
  const columns: Slot[][] = [];
  const add = (rank: number, stand?: Stand): Slot => {
    while (columns.length <= rank) columns.push([]);
    const slot = { ...(stand && { stand }), left: [], right: [], index: columns[rank]?.length ?? 0 };
    columns[rank]?.push(slot);
    return slot;
  };
  const slots = new Map([...stands.values()].map((stand) => [stand.group, add(stand.rank, stand)]));
  const lanes = new Map<string, Slot>();
  for (const { from, to, line } of [...stands.keys()].flatMap((group) => group.out)) {
    const [a, b] = [slots.get(from), slots.get(to)];
    if (!a?.stand || !b?.stand || a.stand.rank === b.stand.rank) continue;
    const step = Math.sign(b.stand.rank - a.stand.rank);
    const tie = (near: Slot, far: Slot): void => {
      const each = step > 0 ? { left: near, right: far, line } : { left: far, right: near, line };
      each.left.right.push(each);
      each.right.left.push(each);
    };
    let last = a;
    for (let rank = a.stand.rank + step; rank !== b.stand.rank; rank += step) {
      const key = `${rank} ${line.from}`;
      const lane = lanes.get(key) ?? add(rank);
      if (!lanes.has(key)) tie(last, lane);
      lanes.set(key, lane);
      last = lane;
    }
    tie(last, b);
  }
  return ordered(columns.filter((column) => column.length > 0));
}

const tierOf = (slot: Slot): number => slot.stand?.tier ?? TIER.free;

function ordered(columns: Slot[][]): Columns {
  const count = columns.flat().length;
  let best = { columns, crossings: Infinity };
  if (columns[0]) sortBy(columns[0], (slot) => slot.index);
  for (let sweep = 0; sweep < SWEEPS && best.crossings > 0; sweep++) {
    const side = sweep % 2 === 0 ? 'left' : 'right';
    for (const column of side === 'left' ? columns.slice(1) : columns.toReversed().slice(1))
      sortByNeighbours(column, side);
    if (count <= MAX_EXCHANGED) for (const column of [...columns, ...columns]) exchange(column);
    const crossings = columns.reduce((sum, column) => sum + crossingsAfter(column), 0);
    if (crossings < best.crossings) best = { columns: columns.map((column) => [...column]), crossings };
  }
  for (const column of best.columns) column.forEach((slot, index) => (slot.index = index));
  if (best.crossings > 0 && count <= MAX_UNTANGLED) untangle(best.columns, (slot) => tierOf(slot) === TIER.free);
  return best.columns;
}

function sortBy(column: Slot[], placeOf: (slot: Slot) => number): void {
  const places = new Map(column.map((slot) => [slot, placeOf(slot)]));
  column.sort((a, b) => tierOf(a) - tierOf(b) || (places.get(a) ?? 0) - (places.get(b) ?? 0));
  column.forEach((slot, index) => (slot.index = index));
}

/** A slot without a neighbour on that side stays behind the slot above it, or goes to the end. */
function sortByNeighbours(column: Slot[], side: 'left' | 'right'): void {
  let place = side === 'left' ? column.length * 1e3 : -1;
  sortBy(column, (slot) => {
    if (slot[side].length > 0) place = slot[side].reduce((sum, tie) => sum + tie[side].index, 0) / slot[side].length;
    return place;
  });
}

function exchange(column: Slot[]): void {
  const crossings = (upper: Slot, lower: Slot): number => {
    let count = 0;
    for (const side of ['left', 'right'] as const) {
      for (const a of upper[side]) for (const b of lower[side]) if (a[side].index > b[side].index) count++;
    }
    return count;
  };
  for (let index = 1; index < column.length; index++) {
    const [upper, lower] = [column[index - 1], column[index]];
    if (!upper || !lower || tierOf(upper) !== tierOf(lower) || crossings(lower, upper) >= crossings(upper, lower))
      continue;
    [column[index - 1], column[index], lower.index, upper.index] = [lower, upper, index - 1, index];
  }
}

function crossingsAfter(column: readonly Slot[]): number {
  const ends: number[] = [];
  let count = 0;
  for (const slot of column) {
    for (const { right } of slot.right)
      for (let index = right.index + 1; index < ends.length; index++) count += ends[index] ?? 0;
    for (const { right } of slot.right) ends[right.index] = (ends[right.index] ?? 0) + 1;
  }
  return count;
}
