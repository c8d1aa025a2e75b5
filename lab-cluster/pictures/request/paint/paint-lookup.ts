// Paints a look-up. It sends no request, so its frames are namespaces, and below them stand the names that were tried.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { type Canvas, MUTED, STRONG, toned } from '../../inside/kit/canvas.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Tone } from '../../inside/lane-types.ts';
import type { Path } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import type { RequestCause } from '../cause-types.ts';
import { chainThrough, type Connection, senderNode, senderOf } from '../connections.ts';
import type { PathLookup, RequestPath } from '../request-types.ts';
import { senderBlock } from '../rows/pod-blocks.ts';
import type { Block } from '../rows/row-types.ts';
import { earlierChips } from '../rows/rows.ts';
import { gateLines } from '../rows/station-blocks.ts';
import { bareName } from '../wording.ts';
import { chipWidth, LINE, naturalWidth, sized } from './block-size.ts';
import { EDGE, headAbove, paintHead } from './head.ts';
import { paintBlock, paintEdgeChip, placed } from './paint-block.ts';
import { paintMarked, paintTries, triesHeight } from './paint-tries.ts';

const LOW_BELOW = 340;
const MAX_WIDTH = 720;

/** Returns the height used, and the way of the question. */
export function paintLookup(
  canvas: Canvas,
  path: RequestPath,
  call: Connection,
  lookup: PathLookup,
): { readonly height: number; readonly way: Path } {
  const isLow = canvas.height < LOW_BELOW;
  const cause =
    path.failure?.call === call.number && path.failure.station === 'lookup' ? path.failure.cause : undefined;
  const earlier = chainThrough(path, call.number).filter(({ number }) => number < call.number);
  const head = headAbove(canvas, path, earlierChips(earlier), { isLow });
  paintHead(canvas, path, head);

  const width = Math.min(MAX_WIDTH, canvas.width - 2 * EDGE);
  const left = (canvas.width - width) / 2;
  const frames = areaAt(left, head.bottom + (isLow ? 6 : 14), width, isLow ? 64 : 92);
  const { sender, service } = paintNamespaces(canvas, frames, askerBlock(path, call, lookup), lookup);
  const [askX, answerX] = [sender.midX + 8, sender.midX + 32];
  const noteWidth = width - (answerX - left) - (service ? 56 : 14);
  const notes = notesOn(lookup, cause).flatMap((note) => canvas.wrap(note, noteWidth, 4, STRONG));
  const top = frames.bottom + notes.length * LINE + (isLow ? 24 : 48);
  const { least, most } = triesHeight(lookup);
  const server = areaAt(left, top, width, Math.max(least, Math.min(most, canvas.height - top - 6)));
  const y = (frames.bottom + top - notes.length * LINE) / 2;

  const isDropped = lookup.gate?.result === 'dropped';
  const way = walk(askX, sender.bottom, { y: isDropped ? y : top });
  const [words, tone] = outcomeOf(lookup, cause);
  paintArrow(canvas.pen, way, { ink: 'traffic', width: 3, head: 7.5 });
  canvas.text([`where is ${lookup.asked}?`, 'where is it?'], askX - 14, y, askX - left - 14, {
    ...STRONG,
    anchor: 'end',
  });
  if (isDropped) canvas.pen.rect(areaAt(askX - 11, y, 42, 4), 2, { fill: 'bad' });
  else
    paintArrow(canvas.pen, walk(answerX, top, { y: sender.bottom }), {
      ink: shadesOf(tone).line,
      ...(lookup.tries.at(-1)?.code === 'timeout' && { line: 'dotted', head: 0 }),
    });
  const chip = { words, tone, isSolid: cause !== undefined, isCross: cause !== undefined };
  paintEdgeChip(canvas, chip, at(answerX + 8 + Math.min(noteWidth, chipWidth(canvas, chip)) / 2, y), noteWidth);
  for (const [index, note] of notes.entries())
    canvas.text(note, answerX + 10, y + 3 + (index + 1) * LINE, noteWidth, toned(tone));
  paintTries(canvas, server, lookup, service);
  return { height: server.bottom + 4, way };
}

function askerBlock(path: RequestPath, call: Connection, { asked }: PathLookup): Block {
  const pod = senderOf(path, call);
  if (pod !== undefined) return senderBlock(pod, call.assumedFrom ? `≈ ${call.assumedFrom}` : `asks for ${asked}`);
  const name = senderNode(path, call) ?? 'The client';
  return {
    id: 'sender',
    label: `${name} asks for ${asked}.`,
    tone: 'human',
    form: 'plain',
    lines: [
      { words: name, look: STRONG },
      { words: `asks for ${asked}`, look: MUTED },
    ],
  };
}

/** Returns where the sender stands, and the Service that was probably meant. */
function paintNamespaces(
  canvas: Canvas,
  row: Area,
  asker: Block,
  { namespace, meant }: PathLookup,
): { readonly sender: Area; readonly service?: Area } {
  const other = meant?.service.split('/').at(-2);
  const isApart = other !== undefined && other !== namespace;
  const half = row.width / 2 - 36;
  const paintFrame = (x: number, width: number, name: string | undefined, tone: Tone | undefined): void => {
    canvas.pen.rect(areaAt(x, row.y, width, row.height), 10, { fill: 'frame', stroke: 'quiet' });
    const used = canvas.text(name === undefined ? 'not in a pod' : 'namespace', x + 10, row.y + 12, half, MUTED);
    if (name !== undefined)
      paintMarked(canvas, ['', name, ''], at(x + used + 17, row.y + 12), { width: half - used - 24, tone, size: 12 });
  };
  const paintMember = (block: Block, x: number): Area => {
    const size = sized(canvas, block, Math.min(half - 16, Math.max(150, naturalWidth(canvas, block) + 6)));
    const member = placed(size, x + (half - size.width) / 2, row.midY + 9 - size.height / 2);
    paintBlock(canvas, member);
    return member.area;
  };
  paintFrame(row.x, isApart ? half : row.width, namespace, isApart ? 'bad' : undefined);
  if (isApart) paintFrame(row.right - half, half, other, 'good');
  const sender = paintMember(asker, row.x);
  if (meant === undefined) return { sender };
  const [name, pods] = [bareName(meant.service), counted(meant.readyPods, 'ready pod')];
  const heading = [
    { words: [`Service ${name}`, name], look: STRONG },
    { words: pods, look: MUTED },
  ];
  const label = `Service ${name} in namespace ${other}: ${pods}.`;
  const service = paintMember(
    { id: 'meant', label, tone: 'traffic', form: 'plain', sign: { icon: 'service' }, heading, lines: [] },
    row.right - half,
  );
  paintArrow(canvas.pen, walk(sender.right + 3, sender.midY, { x: service.x - 3 }), {
    ink: 'edge',
    line: 'dotted',
    head: 0,
  });
  canvas.text('never sent', row.midX, sender.midY - 11, 70, { ...MUTED, anchor: 'middle' });
  return { sender, service };
}

function outcomeOf({ addresses }: PathLookup, cause: RequestCause | undefined): readonly [string, Tone] {
  if (cause !== undefined) return [cause.label, 'bad'];
  const more = addresses.length > 2 ? ` +${addresses.length - 2}` : '';
  return addresses.length === 0 ? ['no address', 'bad'] : [`${addresses.slice(0, 2).join(', ')}${more}`, 'good'];
}

function notesOn(
  { gate, record }: PathLookup,
  cause: RequestCause | undefined,
): readonly (string | readonly string[])[] {
  if (gate?.result === 'dropped') return gateLines(gate).map(({ words }) => words);
  if (cause?.detail) return [cause.detail];
  if (record === undefined) return [];
  return [
    record.kind === 'headless'
      ? 'headless: the addresses of its ready pods'
      : `ExternalName: an alias of ${record.alias ?? 'another name'}`,
  ];
}
