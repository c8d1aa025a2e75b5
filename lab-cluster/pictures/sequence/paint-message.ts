// Paints one row of a sequence diagram: its time, its arrow, its label, and the name of the actor if its lane has
// several.
import type { Actor, Gate, Message } from '../flow-types.ts';
import { boxAt } from '../paint/geometry.ts';
import type { Ink } from '../paint/inks.ts';
import { type ArrowStyle, longestThatFits, paintArrow } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import { type Run, shortened, widthOf } from '../paint/words.ts';
import { PARTS } from '../part-table.ts';
import { actorKey, isStored } from './lanes.ts';
import type { Band, SequenceLayout } from './lay-out-sequence.ts';
import { elapsedText, ownName } from './texts.ts';

interface Row {
  readonly pen: Pen;
  readonly layout: SequenceLayout;
  readonly band: Band;
  readonly message: Message;
  /** Its index in the band. */
  readonly row: number;
  readonly middle: number;
  /** The background of the band. Texts cover the lifelines with it. */
  readonly face: Ink;
  readonly isCurrent: boolean;
}

/** A stretch of the x axis. */
type Stretch = readonly [number, number];

const PADDING = 10;
const MARK_WIDTH = 14;
const MAX_TIGHT_ROW = 24;
const BAR_ROOM = 4;

export function paintMessage(row: Row): void {
  const { pen, layout, band, message, middle } = row;
  const [from, to] = [layout.lanes.of(message.from).x, layout.lanes.of(message.to).x];
  const ink = inkOf(row);
  const y = middle + 6;
  pen.text(
    [{ text: elapsedText(message.timeUs - layout.flow.startUs), ...lookOf(row, 'job') }],
    layout.timeRight,
    middle,
    'end',
  );
  if (isStored(message)) paintRevision(row);
  if (from === to) {
    const gates = message.to.part === 'api' ? band.step?.gates : undefined;
    if (gates === undefined || !paintGates(row, gates, from)) paintWords(row, [from, to], middle);
    pen.rect(boxAt(from - 4, middle - 8, 8, 16), 3, { fill: ink });
    return;
  }
  const [start, end] = paintWords(
    row,
    message.from.part === 'api' && message.to.part === 'etcd' ? [from, from] : [Math.min(from, to), Math.max(from, to)],
    labelY(row),
  );
  paintLine(row, [from, to], {
    ink,
    ...(message.kind === 'watch' && { line: 'dashed' }),
    ...(message.kind === 'traffic' && { width: 3, head: 7.5 }),
  });
  if (message.from.part === 'api') return;
  // A bar joins what an actor receives to what it sends next.
  if (reacts(row) && (from <= start - BAR_ROOM || from >= end + BAR_ROOM))
    pen.rect(boxAt(from - 3, y - layout.rowHeight - 3, 6, layout.rowHeight + 6), 3, { fill: ink });
  else pen.disc({ x: from, y }, 3, { fill: ink });
}

function labelY({ layout, middle }: Row): number {
  return middle - (layout.rowHeight > MAX_TIGHT_ROW ? 5 : 3);
}

function inkOf({ layout, message: { isFailed, kind, from, to } }: Row): Ink {
  if (isFailed) return 'bad';
  return kind === 'traffic' || layout.flow.kind === 'packet'
    ? 'traffic'
    : PARTS[(kind === 'watch' ? to : from).part].role;
}

function lookOf({ isCurrent }: Row, ink: Ink): Omit<Run, 'text'> {
  return isCurrent ? { size: 11, face: 'strong', ink: ink === 'badText' ? ink : 'strong' } : { size: 11, ink };
}

function reacts({ band, row, message }: Row): boolean {
  const before = band.messages[row - 1];
  return before !== undefined && actorKey(before.to) === actorKey(message.from);
}

function paintLine({ pen, layout, middle, isCurrent }: Row, [from, to]: Stretch, style: ArrowStyle): void {
  const direction = Math.sign(to - from);
  const path = [from + 2 * direction, to - 3 * direction].map((x) => ({ x, y: middle + 6 }));
  paintArrow(pen, path, { ...(isCurrent && layout.rowHeight > MAX_TIGHT_ROW && { width: 2.4, head: 7 }), ...style });
}

function paintRevision(row: Row): void {
  const { pen, layout, message } = row;
  const api = layout.lanes.of({ part: 'api' }).x;
  const etcd = layout.lanes.all.findLast(({ part }) => part === 'etcd')?.x ?? api;
  if (message.to.part === 'api') paintLine(row, [api - 1, etcd], { ink: 'store' });
  pen.text([{ text: `rev ${message.revision}`, ink: 'job', size: 11 }], (api + etcd) / 2 + 1, labelY(row), 'middle');
}

/** The gates that have no room after the lifeline stand before it. Returns false if that does not fit either. */
function paintGates({ pen, layout, middle, face }: Row, gates: readonly Gate[], lane: number): boolean {
  const widthOfGates = (start: number, end?: number): number =>
    gates.slice(start, end).reduce((sum, { name }) => sum + pen.measure(name, 11, 'regular') + MARK_WIDTH + PADDING, 0);
  const before = gates.findIndex((_, index) => lane + 12 + widthOfGates(index) <= layout.width);
  let x = lane - widthOfGates(0, before);
  if (before < 0 || x < layout.timeRight + 4) return false;
  for (const [index, { name, result }] of gates.entries()) {
    if (index === before) x = lane + 12;
    pen.rect(boxAt(x - 4, middle - 8, widthOfGates(index, index + 1) - 1, 16), 0, { fill: face });
    const centre = { x: x + 5, y: middle };
    if (result === 'not reached') pen.disc(centre, 3, { stroke: 'edge' });
    else
      pen.icon(result === 'passed' ? 'tick' : 'cross', centre, result === 'passed' ? 'ok' : 'bad', {
        size: 12,
        width: 2.2,
      });
    const ink = result === 'passed' ? 'text' : result === 'refused' ? 'badText' : 'muted';
    x += MARK_WIDTH + pen.text([{ text: name, ink, size: 11 }], x + MARK_WIDTH, middle) + PADDING;
  }
  return true;
}

/** Paints the label and the actor's name, and returns the stretch that covers the arrow. */
function paintWords(row: Row, [left, right]: Stretch, y: number): Stretch {
  const { pen, layout, message, middle } = row;
  const { measure } = pen;
  const first = isStored(message) ? layout.lanes.of({ part: 'api' }).x + PADDING : layout.timeRight + 14;
  const last = layout.width - PADDING;
  // Work inside a component has its mark on the lifeline, so the words take the wider side of it.
  const isBefore = left === right && left - first > last - left;
  const [min, max] = left !== right ? [first, last] : isBefore ? [first, left - PADDING] : [left + PADDING, last];
  const name = fittedName(row, (max - min) * 0.6);
  const nameWidth = name.length === 0 ? 0 : widthOf(measure, name) + PADDING;
  const mark = message.isFailed ? MARK_WIDTH : 0;
  const arrow = right - left - PADDING - mark - BAR_ROOM;
  const label = wordingOf(row, row.band.messages.length > 1 ? arrow : Infinity, max - min - nameWidth - mark);
  const look = lookOf(row, message.isFailed ? 'badText' : message.kind === 'watch' ? 'job' : 'text');
  const styled = label.map(({ text }): Run => ({ text, ...look }));
  const plain = styled.map((run): Run => ({ ...run, face: 'regular' }));
  // Bold letters must not push a label into the bar at the end of its arrow.
  const runs = reacts(row) && widthOf(measure, plain) <= arrow && widthOf(measure, styled) > arrow ? plain : styled;
  const width = mark + widthOf(measure, runs);
  const x = Math.min(left + PADDING, max - width - nameWidth);
  const end = paintCovering(row, runs, x + mark, y);
  if (message.isFailed) pen.icon('cross', { x: x + 5, y }, 'bad', { size: 12, width: 2.2 });
  if (name.length === 0) return [x, end];
  const beside = Math.max(right, x + width);
  if (beside + nameWidth > max) return [x, paintCovering(row, name, x + width + PADDING, y)];
  paintCovering(row, name, beside + PADDING, reacts(row) || beside > right ? y : middle + 2);
  return [x, end];
}

/** Prefers a wording that stays above its arrow, unless that leaves a single word. It must fit the room in bold too. */
function wordingOf({ pen: { measure }, message: { labels } }: Row, arrow: number, room: number): readonly Run[] {
  const look = { size: 11, face: 'strong' } as const;
  const phrases = labels.filter((label) => label.includes(' ') && measure(label, 11, 'regular') <= arrow);
  const choices = [longestThatFits(measure, phrases, room, look), longestThatFits(measure, labels, room, look)];
  return choices.find((runs) => runs.length > 0) ?? shortened(measure, [{ text: labels.at(-1) ?? '', ...look }], room);
}

/** Returns the right end. */
function paintCovering({ pen, face }: Row, runs: readonly Run[], x: number, y: number): number {
  pen.rect(boxAt(x - 2, y - 6, widthOf(pen.measure, runs) + 4, 13), 2, { fill: face });
  return x + pen.text(runs, x, y);
}

function fittedName(row: Row, room: number): readonly Run[] {
  const { measure } = row.pen;
  const name = nameOf(row);
  const shorter = name.map((run) => ({ ...run, text: run.text.replace(/ controller$/, '') }));
  return widthOf(measure, name) <= room ? name : shortened(measure, shorter, room);
}

/**
 * What the head of the lane does not say about the actor. Consecutive messages of one actor name it once, in their last
 * row.
 */
function nameOf({ layout, band, row, message }: Row): readonly Run[] {
  const actor = callerOf(message);
  const next = band.messages[row + 1];
  if (next !== undefined && actorKey(callerOf(next)) === actorKey(actor)) return [];
  const { actors } = layout.lanes.of(actor);
  const name =
    actor.part === 'controllers' || actors.some((other) => ownName(other) !== ownName(actor))
      ? ownName(actor)
      : undefined;
  const machine = actors.some((other) => other.machine !== undefined && other.machine !== actor.machine)
    ? actor.machine
    : undefined;
  const text = name ?? machine;
  return text === undefined ? [] : [{ text, ink: `${PARTS[actor.part].role}Text`, face: 'strong', size: 11 }];
}

function callerOf({ from, to }: Message): Actor {
  return from.part === 'api' ? to : from;
}
