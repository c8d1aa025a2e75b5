// Paints an autoscaler: its arithmetic, and below it the pods with what each of them uses.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import { paintHexagon } from '../../legend/shapes.ts';
import { pair, short } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { type Canvas, inFull, MUTED, NAME, STRONG, toned } from '../kit/canvas.ts';
import { paintBody, stackedBands } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import {
  CENTRED,
  MARGIN,
  memberText,
  noticeHeight,
  paintFrame,
  paintNotice,
  paintOrder,
  paintTitle,
} from './pieces.ts';
import type { AutoscalerBody, MeasuredPod, WorkloadBox } from './workload-types.ts';

const LABELS = 100;
const MIN_PITCH = 36;
const MAX_PITCH = 96;
const MAX_METERS = 12;

export function paintAutoscaler(canvas: Canvas, box: WorkloadBox, body: AutoscalerBody): void {
  const width = canvas.width - 2 * MARGIN;
  const notice = noticeHeight(canvas, box.notice);
  const band = stackedBands(canvas.height, [62 + notice, 16, 74], [94 + notice, 32, 204]);
  const [head, gap, frame] = [band(0, MARGIN, width), band(1), band(2, MARGIN, width)];
  const pitch = (width - 12) / body.terms.length;
  const xOf = (term: number): number => MARGIN + 6 + (term + 0.5) * pitch;
  const sum = body.terms.map(({ sign, value, caption }) => `${sign} ${value} (${inFull(caption)})`).join(' ');
  const label =
    `Autoscaler ${body.name}, ${body.range}:${sum}; ${inFull(body.order)}. ${inFull(box.notice?.words)}`.trim();
  canvas.part({ id: 'autoscaler', label, box: head, place: box.notice?.place ?? body.place }, () => {
    const isHigh = head.height - notice >= 76;
    const [titleY, captionY] = [head.y + (isHigh ? 18 : 13), head.bottom - notice - (isHigh ? 14 : 11)];
    paintBody(canvas, head, 'decide', 'plain', 10);
    paintHexagon(canvas.pen, 'autoscaler', at(head.x + 18, titleY), 'decide', { size: 19 });
    const used = canvas.text(body.range, head.right - 10, titleY, width / 3, { ...MUTED, anchor: 'end' });
    canvas.text(`Autoscaler ${body.name}`, head.x + 34, titleY, width - used - 56, { ...NAME, cut: 'middle' });
    const isLarge =
      isHigh && body.terms.every(({ value }) => canvas.widthOf(value, { ...STRONG, size: 22 }) <= pitch - 16);
    for (const [index, { sign, value, caption, tone }] of body.terms.entries()) {
      const y = captionY - (isLarge ? 20 : 16);
      canvas.text(sign, xOf(index - 0.5), y, 16, { ...MUTED, ...CENTRED, size: 14 });
      canvas.text(value, xOf(index), y, pitch - 16, {
        ...(tone ? toned(tone) : STRONG),
        ...CENTRED,
        size: isLarge ? 22 : 15,
      });
      canvas.text(caption, xOf(index), captionY, pitch - 3, { ...MUTED, ...CENTRED });
    }
    paintNotice(canvas, head, box.notice);
  });
  paintArrow(canvas.pen, walk(xOf(1), gap.bottom, { y: gap.y }), { ink: 'edge', line: 'dashed' });
  canvas.text('read every 15 s', xOf(1) - 9, gap.midY, 120, { ...MUTED, anchor: 'end' });
  const last = xOf(body.terms.length - 1);
  paintOrder(canvas, last, gap);
  canvas.text(body.order, last - 9, gap.midY, last - xOf(1) - 20, { ...STRONG, anchor: 'end' });
  const title = areaAt(frame.x, frame.y, width, frame.height > 120 ? 34 : 24);
  canvas.part({ id: 'workload', label: `${body.target}: ${inFull(box.status.words)}`, box: frame }, () => {
    paintFrame(canvas, frame, box.look);
    paintTitle(canvas, title, { ...box, title: body.target });
  });
  paintMeters(
    canvas,
    areaAt(frame.x + LABELS, title.bottom, width - LABELS - 8, frame.bottom - title.bottom - 3),
    body,
    box.look,
  );
}

function paintMeters(
  canvas: Canvas,
  room: Area,
  { pods, request, targetWords }: AutoscalerBody,
  look: Look | undefined,
): void {
  if (pods.length === 0)
    return void canvas.text('no pods', canvas.width / 2, room.midY, room.width, { ...MUTED, ...CENTRED });
  const fitting = Math.min(MAX_METERS, Math.floor(room.width / MIN_PITCH));
  const shown = pods.length > fitting ? pods.slice(0, fitting - 1) : pods;
  const pitch = Math.min(MAX_PITCH, room.width / Math.min(fitting, pods.length));
  const base = room.bottom - 18;
  const top = Math.max(1.25, request?.level ?? 2, ...shown.map(({ use }) => use?.level ?? 0));
  const yOf = (level: number): number => base - ((base - room.y) * level) / top;
  for (const [index, pod] of shown.entries())
    paintMeter(canvas, areaAt(room.x + index * pitch, room.y, pitch, room.height), pod, yOf, look);
  if (shown !== pods)
    canvas.text(`+${pods.length - shown.length}`, room.x + (shown.length + 0.5) * pitch, base + 9, pitch, {
      ...STRONG,
      ...CENTRED,
    });
  const across = (level: number): string => `M${pair(at(room.x - 2, yOf(level)))}H${short(room.right)}`;
  canvas.pen.path(across(1), { stroke: 'strong', width: 1.4, dashes: '5 4' });
  canvas.text(targetWords, room.x - 7, yOf(1), LABELS - 12, { ...STRONG, anchor: 'end' });
  if (request === undefined || Math.abs(yOf(request.level) + 2 - yOf(1)) < 12) return;
  if (request.level < top) canvas.pen.path(across(request.level), { stroke: 'edge', dashes: '1 3' });
  canvas.text(request.words, room.x - 7, yOf(request.level) + 2, LABELS - 12, { ...MUTED, anchor: 'end' });
}

function paintMeter(
  canvas: Canvas,
  cell: Area,
  pod: MeasuredPod,
  yOf: (level: number) => number,
  look: Look | undefined,
): void {
  const { pen } = canvas;
  const { use, status } = pod;
  const width = Math.min(46, cell.width - 6);
  const glass = areaAt(cell.midX - width / 2, cell.y, width, yOf(0) - cell.y);
  const between = (low: number, high: number): Area => areaAt(glass.x + 1, yOf(high), width - 2, yOf(low) - yOf(high));
  const label = `${memberText(pod)}, ${use ? `uses ${use.amount}` : 'not measured'}`;
  canvas.part({ id: `pod/${pod.name}`, label, box: cell, opens: pod.opens }, () => {
    const isReady = pod.state === 'ready';
    const rim = isReady ? 'edge' : shadesOf(status.tone ?? 'idle').line;
    pen.rect(glass, 5, use ? { fill: 'paper', stroke: 'quiet' } : { fill: 'paper', stroke: rim, dashes: '3 3' });
    const words = isReady ? (use?.amount ?? ['not measured', 'no data', '?']) : status.words;
    canvas.text(words, cell.midX, yOf(0) + 9, cell.width - 1, { ...(!isReady && toned(status.tone)), ...CENTRED });
    if (use === undefined) return;
    pen.rect(between(0, Math.min(1, use.level)), 3, { fill: `fill${look?.colour ?? 0}` });
    const excess = between(1, use.level);
    if (use.level > 1) pen.rect(excess, 3, { fill: 'warnSoft', stroke: 'warnRim' });
    const isInside = excess.height >= 13;
    const fitsBelowTarget = yOf(use.level) - yOf(1) >= 18;
    const y = isInside ? excess.midY : yOf(fitsBelowTarget ? use.level : Math.max(1, use.level)) - 9;
    if (y - 6 >= cell.y)
      canvas.text(use.share, cell.midX, y, width, {
        ...(use.level > 1 ? toned('warn') : MUTED),
        ...CENTRED,
        cut: 'all',
      });
  });
}
