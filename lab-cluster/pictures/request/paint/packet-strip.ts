// The packet of the open connection at each stage, with what has changed marked.
import { type Area, areaAt, walk } from '../../architecture/area.ts';
import { type Canvas, MUTED, STRONG } from '../../inside/kit/canvas.ts';
import { most } from '../../layout/lists.ts';
import { paintArrow } from '../../paint/marks.ts';
import type { Call, PacketHeader } from '../request-types.ts';
import { LINE } from './block-size.ts';

interface Stage {
  readonly header: PacketHeader;
  /** What led to it. */
  readonly change: readonly string[];
}

const HEIGHT = 36;
const MIN_ARROW = 20;
const MAX_ARROW = 50;
const WIDE_ARROW = 110;

/** From top to bottom, at most `room` high. The remark goes first, and then the middle stage. */
export function packetColumn(
  canvas: Canvas,
  call: Call,
  { x, width, room }: { readonly x: number; readonly width: number; readonly room: number },
) {
  const names = canvas.wrap(lookupWords(call), width, 2, { cut: 'middle' });
  const leastOf = (count: number): number =>
    names.length * LINE + 2 + count * (HEIGHT + MIN_ARROW) - (count > 0 ? MIN_ARROW : 0);
  const stages = stagesOf(call, (count) => leastOf(count) <= room);
  const wrapped = canvas.wrap(remarkOn(call), width, 3);
  const remarks = leastOf(stages.length) + wrapped.length * LINE + 4 <= room ? wrapped : [];
  const least = leastOf(stages.length) + (remarks.length > 0 ? remarks.length * LINE + 4 : 0);
  const arrows = Math.max(0, stages.length - 1);
  const arrow = Math.min(MAX_ARROW, MIN_ARROW + Math.max(0, room - least - 160) / 3);
  const height = least + arrows * (arrow - MIN_ARROW);
  const paint = (top: number): void => {
    for (const [index, text] of names.entries()) canvas.text(text, x + 1, top + (index + 0.5) * LINE, width);
    for (const [index, { header, change }] of stages.entries()) {
      const y = top + names.length * LINE + 2 + index * (HEIGHT + arrow);
      paintHeader(canvas, areaAt(x, y, width, HEIGHT), header, stages[index - 1]?.header);
      if (index === 0) continue;
      paintArrow(canvas.pen, walk(x + 14, y - arrow, { y }), { ink: 'traffic' });
      canvas.text(change, x + 22, y - arrow / 2, width - 22, MUTED);
    }
    for (const [index, text] of remarks.entries())
      canvas.text(text, x + 1, top + height - (remarks.length - index - 0.5) * LINE, width, MUTED);
  };
  return { height, paint };
}

/** From left to right, in the middle of the strip. */
export function paintPacketRow(canvas: Canvas, call: Call, strip: Area): void {
  const addresses = stagesOf(call, () => true).flatMap(({ header }) => [header.from, header.to]);
  const width = Math.min(180, most(addresses, (address) => canvas.widthOf(address, STRONG)) + 36);
  const widthOf = (count: number): number => Math.max(0, count * (width + WIDE_ARROW) - WIDE_ARROW);
  const stages = stagesOf(call, (count) => widthOf(count) <= strip.width);
  const free = strip.width - widthOf(stages.length) - 20;
  const wrap = (words: string, room: number) =>
    room < 110 ? [] : canvas.wrap(words, Math.min(room, 240), 2, { cut: 'middle' });
  const widest = (lines: readonly string[]): number => most(lines, (line) => canvas.widthOf(line));
  const names = wrap(lookupWords(call), free);
  const remarks = free - widest(names) < 160 ? [] : wrap(remarkOn(call), 160);
  const left = strip.x + 10 + (free + widest(names) - widest(remarks)) / 2;
  const yOf = (lines: readonly string[], index: number): number => strip.midY + (index - (lines.length - 1) / 2) * LINE;
  for (const [index, text] of names.entries()) canvas.text(text, left - 10, yOf(names, index), free, { anchor: 'end' });
  for (const [index, text] of remarks.entries())
    canvas.text(text, left + widthOf(stages.length) + 10, yOf(remarks, index), free, MUTED);
  for (const [index, { header, change }] of stages.entries()) {
    const x = left + index * (width + WIDE_ARROW);
    paintHeader(canvas, areaAt(x, strip.midY - HEIGHT / 2, width, HEIGHT), header, stages[index - 1]?.header);
    if (index === 0) continue;
    paintArrow(canvas.pen, walk(x - WIDE_ARROW, strip.midY + 7, { x }), { ink: 'traffic' });
    canvas.text(change, x - WIDE_ARROW / 2, strip.midY - 5, WIDE_ARROW - 6, { ...MUTED, anchor: 'middle' });
  }
}

function stagesOf({ packet }: Call, fits: (count: number) => boolean): readonly Stage[] {
  if (packet === undefined || !fits(1)) return [];
  const first = { header: packet.before, change: [] };
  const middle = { header: packet.atNode ?? packet.before, change: ['sent to a node'] };
  const last = { header: packet.after, change: ['packet rewritten', 'rewritten'] };
  const stages = fits(3) ? [first, middle, last] : fits(2) ? [first, last] : [first];
  return stages.filter(
    ({ header }, index) => header.from !== stages[index - 1]?.header.from || header.to !== stages[index - 1]?.header.to,
  );
}

function lookupWords({ lookup }: Call): string {
  const [first, ...others] = lookup?.addresses ?? [];
  if (lookup === undefined || first === undefined) return '';
  const addresses = `${first}${others.length > 0 ? ` +${others.length}` : ''}`;
  if (lookup.record?.kind === 'headless') return `DNS (headless): ${addresses}`;
  const name = lookup.asked.length > 12 ? '' : ` ${lookup.asked} =`;
  return `DNS${name || ':'} ${addresses}`;
}

function remarkOn({ packet, service, port }: Call): string {
  if (packet === undefined || service?.node === undefined || port === undefined) return '';
  if (packet.before.from !== packet.after.from) return 'The pod sees the node, not the client.';
  return service.localPolicy === 'externalTrafficPolicy' ? 'The pod sees the client’s address.' : '';
}

function paintHeader(canvas: Canvas, box: Area, header: PacketHeader, before: PacketHeader | undefined): void {
  canvas.pen.rect(box, 5, { fill: 'paper', stroke: 'traffic' });
  canvas.within(box, () => {
    for (const [index, end] of (['from', 'to'] as const).entries()) {
      const y = box.y + 11 + index * LINE;
      const isChanged = before !== undefined && before[end] !== header[end];
      const isBold = isChanged && canvas.widthOf(header[end], STRONG) + canvas.widthOf(end) <= box.width - 13;
      const look = { ...(isBold && STRONG), anchor: 'end', cut: 'middle' } as const;
      const width = Math.min(box.width - 6, canvas.widthOf(header[end], look));
      if (isChanged)
        canvas.pen.rect(areaAt(box.right - width - 6, y - 6.5, width + 4, 13), 3, {
          fill: 'trafficSoft',
          stroke: 'contrastRim',
        });
      canvas.text(header[end], box.right - 4, y, width, look);
      canvas.text(end, box.x + 5, y, box.width - width - 12, { ...MUTED, cut: 'all' });
    }
  });
}
