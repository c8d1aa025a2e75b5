// Paints the CPU and memory of a node as bars that requests fill. The new pod's request lies on top, and sticks out if
// it does not fit.
import { RESOURCE_NAMES, type Resource } from '../../inside/amounts.ts';
import { ABSENT } from '../../legend/shapes.ts';
import { fittedName } from '../../legend/short-names.ts';
import { paintStateMark } from '../../legend/state-marks.ts';
import { boxAt, pair, short } from '../../paint/geometry.ts';
import { longestThatFits } from '../../paint/marks.ts';
import type { Pen, Style } from '../../paint/pen.ts';
import type { Run } from '../../paint/words.ts';
import { type Area, areaAt, at } from '../area.ts';
import { BAD, JOB, STRONG, type TextLook } from '../component-box.ts';
import type { Sheet } from '../sheet.ts';
import {
  freeIn,
  type NodeRoom,
  RESOURCES,
  type RequestShare,
  type ResourceRoom,
  requestText,
  roomText,
  type SchedulingSubject,
} from './scheduling-record.ts';

/** A lower body has its bars lying down, without names. */
const MIN_UPRIGHT_HEIGHT = 84;
const CAPTION_HEIGHT = 31;
const LINE = 11;
/** The share of a bar's height by which a request can stick out. A larger one is drawn with a break. */
const MAX_EXCESS = 0.5;
const MIN_BLOCK = 3;
/** The pod's block does not have the name of its workload, because running pods may have that too. */
const NEW_POD = 'new pod';

interface Bar {
  readonly subject: SchedulingSubject;
  readonly node: NodeRoom;
  readonly resource: Resource;
}

export function addRoomBars(sheet: Sheet, subject: SchedulingSubject, node: NodeRoom, body: Area, label: string): void {
  // All open nodes have their rims at one height.
  const shown = subject.nodes.filter(({ name }) => sheet.nodeOf(name) !== undefined);
  const excesses = shown.flatMap((each) => RESOURCES.map((resource) => excessOf({ subject, node: each, resource })));
  const excess = Math.min(MAX_EXCESS, Math.max(0, ...excesses));
  sheet.add('bodies', { key: `room ${node.name}`, role: 'note', box: body, label }, (pen) => {
    pen.solids.push(body);
    for (const [index, resource] of RESOURCES.entries()) {
      const bar = { subject, node, resource };
      if (body.height < MIN_UPRIGHT_HEIGHT) {
        const pitch = Math.min(30, body.height / 2);
        paintLying(pen, bar, areaAt(body.x + 4, body.y + index * pitch, body.width - 8, pitch), excess);
        continue;
      }
      const gap = body.width > 220 ? 14 : 8;
      const width = (body.width - 2 * gap + 2) / 2;
      paintUpright(pen, bar, areaAt(body.x + gap / 2 - 1 + index * (width + gap), body.y, width, body.height), excess);
    }
  });
}

/** A folded node has one thin bar, for the resource that is the most scarce there. */
export function addCellBar(sheet: Sheet, subject: SchedulingSubject, node: NodeRoom, cell: Area): void {
  const { fit } = node;
  const isRefused = fit.type === 'lacks' || (fit.type === 'refused' && !fit.isUsual);
  const fullness = (resource: Resource): number =>
    shareOf(node[resource], node[resource].requested + subject.requests[resource]);
  const resource = fullness('cpu') >= fullness('memory') ? 'cpu' : 'memory';
  sheet.add('marks', { key: `room ${node.name}`, role: 'decoration', box: cell }, (pen) => {
    pen.raw('<g pointer-events="none">');
    if (isRefused) pen.rect(cell, Math.min(6, cell.height / 4), { stroke: 'bad' });
    if (cell.height >= 17) {
      const track = areaAt(
        cell.x + 3,
        cell.bottom - (cell.height >= 27 ? 9 : 5),
        cell.width - 6,
        cell.height >= 27 ? 5 : 2.5,
      );
      paintTrack(pen, { subject, node, resource }, track, 0);
    }
    pen.raw('</g>');
  });
}

function shareOf({ allocatable }: ResourceRoom, amount: number): number {
  return amount / Math.max(1, allocatable);
}

/** A node that was ruled out for another reason than room, or was not checked, has no block for the pod. */
function drawnRequest({ subject, node: { fit }, resource }: Bar): number {
  return fit.type === 'refused' || fit.type === 'unchecked' ? 0 : subject.requests[resource];
}

/**
 * The share of the bar by which the request does not fit. A pod that requests nothing fits even on an overfull node.
 */
function excessOf(bar: Bar): number {
  const room = bar.node[bar.resource];
  return shareOf(room, Math.max(0, drawnRequest(bar) - freeIn(room)));
}

function freeWords(bar: Bar, width: number, pen: Pen): readonly Run[] {
  const { node, resource } = bar;
  const [free, all] = [roomText(resource, freeIn(node[resource])), roomText(resource, node[resource].allocatable)];
  if (excessOf(bar) > 0) {
    const needs = `needs ${requestText(resource, drawnRequest(bar))}`;
    const wordings = [`${free} of ${all} free, ${needs}`, `${free} free, ${needs}`, `${free} free`, free];
    return longestThatFits(pen.measure, wordings, width, BAD);
  }
  const past = node.fit.type === 'chosen' ? [`${free} of ${all} were free`, `${free} were free`] : [];
  return longestThatFits(pen.measure, [...past, `${free} of ${all} free`, `${free} free`, free], width, JOB);
}

/** The block is solid only on the chosen node. Elsewhere it shows where the pod would be. */
function requestStyle(bar: Bar): Style {
  if (bar.node.fit.type === 'chosen') return { fill: 'fill3', stroke: 'decide' };
  return excessOf(bar) > 0
    ? { ...ABSENT, fill: 'badFace', stroke: 'bad', width: 1.5 }
    : { ...ABSENT, stroke: 'decide' };
}

function paintLying(pen: Pen, bar: Bar, row: Area, excess: number): void {
  const used = pen.text([{ text: RESOURCE_NAMES[bar.resource], size: 11, ...STRONG }], row.x, row.y + 6);
  pen.text(freeWords(bar, row.width - used - 6, pen), row.right, row.y + 6, 'end');
  paintTrack(pen, bar, areaAt(row.x, row.y + 13, row.width / (1 + excess), Math.min(12, row.height - 14)), excess);
}

function paintTrack(pen: Pen, bar: Bar, track: Area, excess: number): void {
  const room = bar.node[bar.resource];
  const request = drawnRequest(bar);
  const used = Math.min(1, shareOf(room, room.requested)) * track.width;
  pen.rect(track, 1.5, { fill: 'paper', stroke: 'quiet' });
  pen.rect(boxAt(track.x, track.y, used, track.height), 1.5, { fill: 'runLine' });
  if (request === 0) return;
  const width = Math.min(shareOf(room, request) * track.width, track.width * (1 + excess) - used);
  const block = boxAt(track.x + used, track.y, Math.max(MIN_BLOCK, width), track.height);
  const isTooThinForDashes = track.height <= 5;
  pen.rect(block, 1.5, isTooThinForDashes && excessOf(bar) > 0 ? { fill: 'bad' } : requestStyle(bar));
  if (excess > 0)
    pen.path(`M${pair(at(track.right, track.y + 1))}v${track.height - 1}`, { stroke: 'strong', width: 1.4 });
}

function paintUpright(pen: Pen, bar: Bar, column: Area, excess: number): void {
  const { node, resource } = bar;
  const room = node[resource];
  const floor = column.bottom - CAPTION_HEIGHT;
  const ceiling = column.y + 7;
  const height = (floor - ceiling) / (1 + excess);
  const jar = areaAt(column.x, floor - height, column.width, height);
  const scale = height / Math.max(1, room.allocatable, room.requested);
  pen.rect(jar, 0, { fill: 'paper' });
  let top = floor;
  for (const share of mergedShares(room, LINE / scale)) {
    const block = areaAt(jar.x + 1.5, top - share.amount * scale, jar.width - 3, share.amount * scale);
    const amount = roomText(resource, share.amount);
    top = block.y;
    pen.group({ hover: `${share.name}: ${amount}` }, () => {
      pen.rect(boxAt(block.x, block.y + 0.5, block.width, Math.max(1, block.height - 1)), 3, {
        fill: 'runSoft',
        stroke: 'contrastRim',
      });
      if (block.height >= LINE) paintLabel(pen, block, share.name, amount, [{}, JOB]);
    });
  }
  const rim = `M${pair(at(jar.x - 3, jar.y))}h${short(jar.width + 6)}`;
  pen.path(`M${pair(jar)}V${short(floor)}H${short(jar.right)}V${short(jar.y)}${rim}`, { stroke: 'edge', width: 1.4 });
  paintRequest(pen, bar, jar, { top, ceiling, scale });
  pen.text([{ text: RESOURCE_NAMES[resource], size: 11, ...STRONG }], column.midX, floor + 10, 'middle');
  pen.text(freeWords(bar, column.width + 6, pen), column.midX, floor + 24, 'middle');
}

/** Shares under `least` have no room for their name, and merge into "others". One alone keeps its name. */
export function mergedShares({ shares, requested }: ResourceRoom, least: number): readonly RequestShare[] {
  const large = shares.filter(({ amount }) => amount >= least);
  const rest = large.reduce((left, { amount }) => left - amount, requested);
  const next = shares[large.length];
  if (rest === 0) return large;
  return [...large, next?.amount === rest ? next : { name: 'others', amount: rest }];
}

function paintRequest(
  pen: Pen,
  bar: Bar,
  jar: Area,
  { top, ceiling, scale }: Readonly<Record<'top' | 'ceiling' | 'scale', number>>,
): void {
  const { resource } = bar;
  const request = drawnRequest(bar);
  if (request === 0) return;
  const sticksOut = excessOf(bar) > 0;
  const whole = Math.max(MIN_BLOCK, request * scale, sticksOut ? top - jar.y + MIN_BLOCK : 0);
  const height = Math.min(whole, Math.max(MIN_BLOCK, top - ceiling + MIN_BLOCK));
  const block = areaAt(jar.x + 2, top - height, jar.width - 4, height);
  const style = requestStyle(bar);
  pen.rect(block, 3, style);
  if (sticksOut) {
    pen.rect(boxAt(block.x, block.y, block.width, jar.y - block.y), 3, { fill: 'bad', opacity: 0.3 });
    if (whole > height + 1) paintBreak(pen, block);
    paintStateMark(pen, 'failing', at(block.right - 1, block.y), 6);
  }
  const amount = requestText(resource, request);
  const look: TextLook = style.fill === 'fill3' ? { ink: 'onTile', face: 'strong' } : STRONG;
  if (height >= LINE) return paintLabel(pen, block, NEW_POD, amount, [look, look]);
  // The name of a thin block stands above it.
  const above = areaAt(block.x, block.y - LINE - 2, block.width, LINE);
  const outside: TextLook = { ink: 'decideText', face: 'strong' };
  if (above.y >= jar.y) paintLabel(pen, above, NEW_POD, amount, [outside, outside]);
}

/** Says that the block is higher than it is drawn. */
function paintBreak(pen: Pen, { x, y, width }: Area): void {
  const teeth = Math.round(width / 10);
  const tooth = short(width / teeth / 2);
  pen.path(`M${pair(at(x, y + 9))}${`l${tooth} -3l${tooth} 3`.repeat(teeth)}`, { stroke: 'machine', width: 3 });
}

/** A narrow block has only the name. */
function paintLabel(
  pen: Pen,
  block: Area,
  name: string,
  amount: string,
  [nameLook, amountLook]: readonly [TextLook, TextLook],
): void {
  const nameIn = (width: number): readonly Run[] =>
    fittedName(pen.measure, { text: name, size: 11, ...nameLook }, width);
  if (block.width < 92) {
    pen.text(nameIn(block.width - 6), block.midX, block.midY, 'middle');
    return;
  }
  const used = pen.text([{ text: amount, size: 11, ...amountLook }], block.right - 8, block.midY, 'end');
  pen.text(nameIn(block.width - used - 20), block.x + 6, block.midY);
}
