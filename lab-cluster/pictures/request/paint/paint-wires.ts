// Paints the lines of a request. Solid: it went there. Dashed: it could have, or the call is assumed. Dotted: it never
// came that far.
import { type Area, at, joined } from '../../architecture/area.ts';
import { type Canvas, MUTED, STRONG } from '../../inside/kit/canvas.ts';
import type { Point } from '../../layout-types.ts';
import { around, type Path } from '../../paint/geometry.ts';
import { type ArrowStyle, paintArrow } from '../../paint/marks.ts';
import { crossingText } from '../request-text.ts';
import { passedBlock } from './paint-lanes.ts';
import { FOLD_INDENT, type PlacedRow, type Plan, within } from './plan.ts';
import { CHIP } from './block-size.ts';

const CANDIDATE: ArrowStyle = { ink: 'trafficLine', line: 'dashed', width: 1.4 };

/** Where wires begin, and where they turn towards their lanes. `along` is the direction of the request. */
interface Outlet {
  readonly along: number;
  readonly across: number;
  readonly turn: number;
}

/** Returns the way that the open connection really took. */
export function paintWires(canvas: Canvas, plan: Plan): Path {
  const { rows } = plan;
  const taken: Path[] = [];
  paintNodeTallies(canvas, plan);
  for (const [index, row] of rows.entries()) if (row.kind === 'server') paintCandidates(canvas, plan, row, index);
  for (const [index, row] of rows.entries()) {
    if (row.lane === undefined || row.kind === 'sender' || row.kind === 'elsewhere') continue;
    const outlet = outletBefore(plan, index, row.lane);
    const wire = wireTo(plan, outlet, row, row.lane);
    paintArrow(canvas.pen, wire, styleOf(row));
    if (!row.isOpen || !row.isReached) continue;
    if (row.call.assumedFrom === undefined) taken.push(wire);
    const before = rows[index - 1];
    const isArrival = row.kind === 'server' || row.kind === 'ingress';
    if (isArrival && before && before.kind !== 'crossing' && before.lane !== row.lane)
      paintCrossing(canvas, plan, row, outlet, row.start - before.end);
  }
  return joined(...taken);
}

function styleOf({ isReached, isOpen, call, kind }: PlacedRow): ArrowStyle {
  if (!isReached) return { ink: 'edge', line: 'dotted', head: 0 };
  const head = kind === 'branch' ? 0 : isOpen ? 7.5 : 5.5;
  if (call.assumedFrom !== undefined) return { ink: 'edge', line: 'dashed', width: 1.8, head };
  return { ink: 'traffic', width: isOpen ? 3 : 1.6, head };
}

/** The choice falls before the packet leaves its node. */
function paintCandidates(canvas: Canvas, plan: Plan, row: PlacedRow, index: number): void {
  const fork = plan.rows.slice(0, index).findLastIndex(({ kind }) => kind !== 'ingress') + 1;
  if (row.lane === undefined || plan.rows[fork]?.isReached !== true) return;
  for (const [lane, [first]] of row.cells.entries())
    if (first?.form === 'quiet')
      paintArrow(canvas.pen, wireTo(plan, outletBefore(plan, fork, row.lane), row, lane), CANDIDATE);
}

/** How a load balancer spread the user's repeats over the nodes. */
function paintNodeTallies(canvas: Canvas, plan: Plan): void {
  const [row] = plan.rows;
  const tallies = Object.entries(row?.call.entry?.nodeTallies ?? {});
  if (row?.kind !== 'service' || row.lane === undefined || !row.isOpen || tallies.length < 2) return;
  const outlet = outletBefore(plan, 0, row.lane);
  for (const [lane, { nodes, axis }] of plan.lanes.entries()) {
    const count = tallies.reduce((total, [node, tally]) => total + (nodes.includes(node) ? tally : 0), 0);
    if (count === 0) continue;
    paintArrow(canvas.pen, wireTo(plan, outlet, row, lane), { ink: 'trafficLine', width: 1.4 });
    if (plan.framing.isWide)
      canvas.text(`${count}×`, plan.area.x + 5, axis - 10, row.start - plan.area.x - 12, { ...STRONG, cut: 'all' });
    else if (plan.area.y - outlet.turn >= 18) canvas.text(`${count}×`, axis + 7, plan.area.y - 9, 40, STRONG);
  }
}

function outletBefore({ rows, lanes, head, area, framing: { isWide } }: Plan, index: number, towards: number): Outlet {
  const endOf = (box: Area): number => (isWide ? box.right : box.bottom);
  const before = rows[index - 1];
  if (before === undefined) {
    const from = head.blocks.at(-1)?.area ?? head.client;
    const axis = lanes[towards]?.axis ?? 0;
    const [low, high, middle] = isWide
      ? [from.y + 10, from.bottom - 10, from.midY]
      : [from.x + 10, from.right - 10, from.midX];
    return {
      along: endOf(from),
      across: within(axis, low, high) === axis ? axis : middle,
      turn: isWide ? area.x - 7 : (head.bottom + area.y) / 2,
    };
  }
  const from = passedBlock(before)?.area;
  const hasFolds = !isWide && (before.blocks[before.lane ?? -1]?.length ?? 0) > 1;
  const across = from && hasFolds ? from.x + FOLD_INDENT / 2 + 1 : (lanes[before.lane ?? towards]?.axis ?? 0);
  return { along: from ? endOf(from) : before.end, across, turn: (before.end + (rows[index]?.start ?? 0)) / 2 - 3 };
}

function wireTo(plan: Plan, { along, across, turn }: Outlet, row: PlacedRow, lane: number): Path {
  const axis = plan.lanes[lane]?.axis ?? 0;
  const target = row.blocks[lane]?.[0];
  const missesChip = target?.block.top !== undefined && Math.abs(target.area.midX - axis) > 4 * CHIP;
  const end = plan.framing.isWide || target === undefined ? row.start : target.area.y + (missesChip ? CHIP / 2 : 0);
  return joined([
    pointOf(plan, along, across),
    pointOf(plan, turn, across),
    pointOf(plan, turn, axis),
    pointOf(plan, end, axis),
  ]);
}

/** A lens on the border of the receiver's node opens the crossing. */
function paintCrossing(
  canvas: Canvas,
  plan: Plan,
  { call, lane }: PlacedRow,
  { across, turn }: Outlet,
  gap: number,
): void {
  const target = plan.lanes[lane ?? -1];
  if (call.crossing === undefined || target === undefined) return;
  const { isWide } = plan.framing;
  const [low, high] = isWide ? [target.area.y, target.area.bottom] : [target.area.x, target.area.right];
  const centre = pointOf(plan, turn, across < low ? low - 2 : high + 2);
  const action = { kind: 'follow', place: { call: call.number, station: 'crossing' } } as const;
  canvas.part(
    { id: `crossing ${call.number}`, label: crossingText(call.crossing), box: around(centre, 9), action },
    () => {
      canvas.pen.disc(centre, 8, { fill: 'paper', stroke: 'traffic', width: 1.4 });
      canvas.pen.icon('open', centre, 'traffic', { size: 11, width: 1.8 });
    },
  );
  const { kind, means, to } = call.crossing;
  const words = [`${kind === 'overlay' ? means : 'route'} to ${to}`, `to ${to}`, kind];
  if (isWide)
    canvas.text(words, turn + 12, centre.y + (across < low ? 12 : -12), gap / 2 - 12, { ...MUTED, cut: 'all' });
  else if (gap >= 44)
    canvas.text(words, target.axis, turn - 12, target.area.width - 18, { ...MUTED, anchor: 'middle', cut: 'all' });
}

export function pointOf({ framing }: Plan, along: number, across: number): Point {
  return framing.isWide ? at(along, across) : at(across, along);
}
