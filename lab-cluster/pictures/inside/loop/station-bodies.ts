// Paints what is inside the stations of a loop: rows, the tally of pods, the slots of the queue, and a waiting name.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { type Canvas, inFull, MUTED, STRONG, type TextLook, toned, wordingsOf } from '../kit/canvas.ts';
import { paintBody, paintChip } from '../kit/shapes.ts';
import type { Said, Words } from '../lane-types.ts';
import type { LoopBox, StationRow, Tally } from './loop-types.ts';

const MIN_LINE = 13.5;
const MAX_LINE = 18;
const CROSS = 10;
const SLOTS = 4;

export function rowsText(rows: readonly StationRow[]): string {
  return rows.map(({ words, value }) => `${inFull(words)} ${inFull(value?.words)}`.trim()).join(', ');
}

export function paintRows(canvas: Canvas, box: Area, rows: readonly StationRow[]): void {
  const room = Math.floor(box.height / MIN_LINE);
  const shown = rows.slice(0, room);
  let spare = room - shown.length;
  const lines = shown.flatMap((row): readonly (StationRow & { readonly isContinued?: boolean })[] => {
    const width = box.width - crossWidth(row);
    if (row.value !== undefined || canvas.fit(row.words, width, { ...lookOf(row), cut: 'all' }) !== '') return [row];
    const wrapped = canvas.wrap(row.words, width, spare + 1, lookOf(row));
    spare -= wrapped.length - 1;
    return wrapped.map((words, index) => ({ ...row, words, isContinued: index > 0 }));
  });
  const step = Math.min(MAX_LINE, box.height / lines.length);
  const cross = (x: number, y: number): void =>
    canvas.pen.icon('cross', at(x + 3.5, y), 'badText', { size: 12, width: 1.7 });
  for (const [index, line] of lines.entries()) {
    const y = box.midY + (index - (lines.length - 1) / 2) * step;
    const { value } = line;
    let taken = crossWidth(line);
    if (line.tone === 'bad' && !line.isContinued) cross(box.x, y);
    if (value !== undefined && value.words !== '') {
      const label = Math.min(box.width * 0.4, canvas.widthOf(wordingsOf(line.words).at(-1), lookOf(line)));
      const look: TextLook = { ...(value.tone ? toned(value.tone) : STRONG), anchor: 'end' };
      const used =
        canvas.text(value.words, box.right, y, box.width - label - 3 - crossWidth(value), look) + crossWidth(value);
      if (value.tone === 'bad') cross(box.right - used, y);
      taken += used + 3;
    }
    canvas.text(line.words, box.x + crossWidth(line), y, box.width - taken, { ...lookOf(line), cut: 'middle' });
  }
}

function lookOf({ tone, isStrong }: StationRow): TextLook {
  return tone ? toned(tone) : isStrong ? STRONG : {};
}

function crossWidth({ tone }: Said): number {
  return tone === 'bad' ? CROSS : 0;
}

/** One square for each pod, or a bar if they are too many. */
export function paintTally(canvas: Canvas, box: Area, { want, have, look }: Tally): void {
  const hue = look?.colour ?? 0;
  const most = Math.max(want, have, 1);
  const left = box.x + canvas.widthOf(`Want ${most}`, STRONG) + 6;
  const pitch = Math.min(20, (box.right - left + 3) / most);
  const step = Math.min(23, box.height / 2);
  const height = Math.min(17, step - 3, Math.max(11, pitch - 3));
  const draw = (y: number, from: number, to: number, paint: (area: Area) => void): void => {
    if (pitch >= 8)
      for (let index = from; index < to; index++)
        paint(areaAt(left + index * pitch, y - height / 2, pitch - 3, height));
    else if (to > from)
      paint(areaAt(left + from * pitch, y - height / 2, Math.max(2, (to - from) * pitch - 2), height));
  };
  const [upper, lower] = [box.midY - step / 2, box.midY + step / 2];
  const radius = Math.min(5, height / 4 + 1, pitch / 4 + 1);
  canvas.text(`Want ${want}`, box.x, upper, left - box.x, STRONG);
  canvas.text(`Have ${have}`, box.x, lower, left - box.x, STRONG);
  draw(upper, 0, want, (area) => canvas.pen.rect(area, radius, { fill: 'paper', stroke: `line${hue}`, width: 1.7 }));
  draw(lower, 0, have, (area) => canvas.pen.rect(area, radius, { fill: `fill${hue}`, stroke: `tileRim${hue}` }));
  draw(lower, have, want, (area) => paintBody(canvas, area, 'warn', 'due', radius));
}

export function queueWords({ queue: { length, changes }, topic }: LoopBox): Words {
  if (length > 0) return `${length} waiting`;
  return topic === 'merged' ? [`${changes} changes → 1 pass`, `${changes} → 1 pass`] : 'empty now';
}

export function paintQueue(canvas: Canvas, box: Area, loop: LoopBox): void {
  const { first, length, changes } = loop.queue;
  const [row, y] = chipAndLine(box);
  const pitch = (row.width + 4) / SLOTS;
  const slot = (index: number, count = 1): Area => areaAt(row.x + index * pitch, row.y, count * pitch - 4, row.height);
  const isMerged = first === undefined && loop.topic === 'merged';
  if (isMerged) {
    // The changes share one slot.
    const dots = Math.min(changes, 7);
    const shared = slot(1, SLOTS - 1);
    paintBody(canvas, shared, 'decide', 'outline', 5);
    for (let dot = 0; dot < dots; dot++)
      canvas.pen.disc(at(shared.midX + (dot - (dots - 1) / 2) * 11, shared.midY), 3.5, { fill: 'store' });
  }
  if (first !== undefined) paintChip(canvas, slot(1, SLOTS - 1), first, 'decide', 'solid');
  for (let index = 0; index < (first !== undefined || isMerged ? 1 : SLOTS); index++)
    canvas.pen.rect(
      slot(index),
      4,
      length > 1 ? { fill: 'decideSoft', stroke: 'decide' } : { stroke: 'quiet', dashes: '3 3' },
    );
  canvas.text(queueWords(loop), box.midX, y, box.width + 8, {
    ...(isMerged || length > 0 ? STRONG : MUTED),
    anchor: 'middle',
  });
}

export function paintWaiting(canvas: Canvas, box: Area, { first, count }: LoopBox['waiting']): void {
  if (first === undefined)
    return void canvas.text('nothing waits', box.midX, box.midY, box.width, { ...MUTED, anchor: 'middle' });
  const [row, y] = chipAndLine(box);
  const look = toned(first.isFailure ? 'warn' : undefined);
  const more = count > 1 ? canvas.text(`+${count - 1}`, row.right, row.midY, 40, { ...look, anchor: 'end' }) + 4 : 0;
  paintChip(
    canvas,
    areaAt(row.x, row.y, row.width - more, row.height),
    first.name,
    first.isFailure ? 'warn' : 'decide',
    first.isFailure ? 'solid' : 'outline',
  );
  canvas.text(first.until, box.midX, y, box.width + 8, { ...look, anchor: 'middle' });
}

function chipAndLine(box: Area): readonly [chip: Area, lineY: number] {
  const height = Math.min(21, box.height - 14);
  const gap = Math.min(5, box.height - 13 - height);
  const top = box.midY - (height + gap + 13) / 2;
  return [areaAt(box.x, top, box.width, height), top + height + gap + 6.5];
}
