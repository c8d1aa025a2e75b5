// Paints the margin: the answers on their way back to the client, and the packet of the open connection.
import { areaAt } from '../../architecture/area.ts';
import { type Canvas, toned } from '../../inside/kit/canvas.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Path } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { type Connection, isFromOutside, reaches } from '../connections.ts';
import type { RequestPath } from '../request-types.ts';
import { answerTone, answerWords, hasAnswer } from '../wording.ts';
import { packetColumn, paintPacketRow } from './packet-strip.ts';
import { pointOf } from './paint-wires.ts';
import { MARGIN, type Plan } from './plan.ts';

interface Slot {
  /** Its middle. */
  readonly at: number;
  readonly size: number;
}

interface Reply {
  readonly call: Connection;
  readonly at: number;
}

const TEXT_X = 22;
const TEXT_WIDTH = MARGIN - TEXT_X - 4;
const LABEL = 20;

/** Returns the way of the answers, which is empty if none came. */
export function paintMargin(canvas: Canvas, plan: Plan): Path {
  const { rows, head, framing } = plan;
  const replies = [...framing.earlier.slice(-1), ...framing.shown].flatMap((call): readonly Reply[] => {
    if (stayedOutside(framing.path, call)) return [];
    const own = rows.filter((row) => row.call.number === call.number && row.kind !== 'elsewhere');
    const last =
      own.findLast(({ isReached, lane, kind }) => isReached && kind !== 'route' && lane !== undefined) ?? own[0];
    return last === undefined ? [] : [{ call, at: (last.start + last.end) / 2 }];
  });
  const across = framing.isWide ? 24 : 13;
  const home = pointOf(plan, framing.isWide ? head.client.right : head.client.bottom, across);
  let [goal, way]: [typeof home, Path] = [home, []];
  let isUnbroken = true;
  for (const { call, at } of (framing.isWide ? labelAbove : labelBeside)(canvas, plan, replies)) {
    const tone = answerTone(call);
    const ink = shadesOf(tone).line;
    const point = pointOf(plan, at, across);
    const hasCome = hasAnswer(call);
    paintArrow(
      canvas.pen,
      [point, goal],
      hasCome ? { ink } : tone === 'assumed' ? { ink, line: 'dashed' } : { ink, line: 'dotted', head: 0 },
    );
    canvas.pen.disc(point, 3.5, { fill: ink });
    goal = pointOf(plan, at + 5, across);
    isUnbroken &&= hasCome;
    if (isUnbroken) way = [point, home];
  }
  return way;
}

/** Nothing in the cluster has seen such a request, so no tier has an answer. */
function stayedOutside(path: RequestPath, call: Connection): boolean {
  return (
    isFromOutside(path, call) &&
    call.entry === undefined &&
    (call.packet === undefined || !reaches(path, call, 'service'))
  );
}

/** The packet stands before the answer of its connection. Returns the replies at their final places. */
function labelBeside(canvas: Canvas, { rows, area, head, framing }: Plan, replies: readonly Reply[]): readonly Reply[] {
  const open = replies.find(({ call }) => call.number === framing.place.call);
  const top = head.client.bottom + 8;
  const packet =
    open &&
    packetColumn(canvas, open.call, { x: TEXT_X, width: TEXT_WIDTH, room: area.bottom - top - replies.length * LABEL });
  const rules = rows.find(({ isOpen, kind }) => isOpen && kind === 'service');
  const slots = replies.flatMap((reply): readonly (Slot & { readonly call?: Connection })[] => {
    const label = { ...reply, size: LABEL };
    if (reply !== open || packet === undefined) return [label];
    const lowest = reply.at - (LABEL + packet.height) / 2;
    return [{ at: Math.min(lowest, rules ? (rules.start + rules.end) / 2 : lowest), size: packet.height }, label];
  });
  return packed(slots, top, area.bottom).flatMap(({ call, at, size }) => {
    if (call === undefined) packet?.paint(at - size / 2);
    else
      canvas.text(replyText(canvas, framing.path, call, TEXT_WIDTH), TEXT_X, at, TEXT_WIDTH, toned(answerTone(call)));
    return call ? [{ call, at }] : [];
  });
}

function labelAbove(canvas: Canvas, { area, framing }: Plan, replies: readonly Reply[]): readonly Reply[] {
  const open = framing.shown.find(({ number }) => number === framing.place.call);
  if (open !== undefined) paintPacketRow(canvas, open, areaAt(area.x, area.bottom + 6, area.width, 36));
  const slots = replies.map(({ call, at }) => {
    const text = replyText(canvas, framing.path, call, Math.min(220, area.width / replies.length - 12));
    const size = canvas.widthOf(text, toned(answerTone(call))) + 12;
    return { call, text, size, at };
  });
  for (const { call, text, at, size } of packed(slots, area.x - 6, area.right))
    canvas.text(text, at, 12, size, { ...toned(answerTone(call)), anchor: 'middle' });
  return replies;
}

/** The name gives way before the answer does. */
function replyText(canvas: Canvas, { repeats }: RequestPath, call: Connection, width: number): string {
  const look = toned(answerTone(call));
  const answers = answerWords(call);
  const shortest = answers.at(-1) ?? '';
  const who = repeats && call.number === 0 ? `${repeats.alike} of ${repeats.count}` : call.name;
  const name = canvas.fit(who, width - canvas.widthOf(`: ${shortest}`, look), { ...look, cut: 'name' });
  return canvas.fit([...answers.map((answer) => `${name}: ${answer}`), shortest], width, look);
}

/** Keeps the order, and moves the slots apart until none overlaps. */
function packed<Item extends Slot>(slots: readonly Item[], from: number, to: number): readonly Item[] {
  let edge = from;
  const pushed = slots.map((slot) => {
    const at = Math.max(slot.at, edge + slot.size / 2);
    edge = at + slot.size / 2;
    return { ...slot, at };
  });
  edge = to;
  const pulled = pushed.toReversed().map((slot) => {
    const at = Math.min(slot.at, edge - slot.size / 2);
    edge = at - slot.size / 2;
    return { ...slot, at };
  });
  return pulled.toReversed();
}
