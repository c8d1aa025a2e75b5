// Paints the head, the bands and the legend of a sequence diagram. Each part begins at y = 0, so a view can paint only
// those in sight.
import { paintHexagon } from '../legend/shapes.ts';
import { boxAt } from '../paint/geometry.ts';
import type { Ink } from '../paint/inks.ts';
import { type ArrowStyle, paintArrow, paintNumber } from '../paint/marks.ts';
import { Pen } from '../paint/pen.ts';
import type { Part } from '../paint/scene.ts';
import { type Run, shortened, widthOf } from '../paint/words.ts';
import { PARTS } from '../part-table.ts';
import { listed } from '../../base/text/phrases.ts';
import { isStored } from './lanes.ts';
import { type Band, LINE_HEIGHT, linesHeight, type SequenceLayout } from './lay-out-sequence.ts';
import { paintMessage } from './paint-message.ts';
import { actorText, elapsedText, messageText, stepText, summaryText, TRUNCATED_TEXT } from './texts.ts';

interface BandState {
  readonly index: number;
  /** The current step of the replay, or 0. */
  readonly step: number;
  readonly isCurrent: boolean;
}

export function paintHead({ flow, isUnfolded, lanes, measure, width, titleHeight, headHeight }: SequenceLayout): Part {
  const pen = new Pen(measure);
  if (titleHeight > 0) {
    const summary = summaryText(flow, isUnfolded ? flow.everyMessage : undefined);
    const used = pen.text([{ text: summary, ink: 'job', size: 11 }], width - 12, 21, 'end');
    pen.text(
      shortened(measure, [{ text: flow.title, ink: 'strong', face: 'strong', size: 14 }], width - used - 36),
      12,
      20,
    );
  }
  const y = headHeight - 42;
  for (const [index, { part, actors, lines, x }] of lanes.all.entries()) {
    const isAbove = lanes.isStaggered && index % 2 === 0;
    pen.group({ hover: listed(actors.map(actorText)) }, () => {
      paintHexagon(pen, part, { x, y }, PARTS[part].role, { size: 22 });
      for (const [row, line] of lines.entries())
        pen.text(line, x, y + row * 12 + (isAbove ? -8 - lines.length * 12 : 20), 'middle');
    });
  }
  return pen.part({ key: 'head', role: 'caption', box: boxAt(0, 0, width, headHeight) });
}

export function paintBand(layout: SequenceLayout, band: Band, { index, step, isCurrent }: BandState): Part {
  const { flow, lanes, width, rowHeight } = layout;
  const { number, messages, lines, height } = band;
  const pen = new Pen(layout.measure);
  const isFailed = (band.step ?? messages[0])?.isFailed === true;
  const role = flow.kind === 'packet' ? 'traffic' : 'lit';
  const face: Ink = isFailed
    ? 'badFace'
    : isCurrent
      ? role === 'lit'
        ? 'currentBand'
        : 'requestFace'
      : index % 2 === 0
        ? 'machine'
        : 'paper';
  const box = boxAt(5, 0, width - 10, height);
  pen.rect(box, 6, { fill: face });
  for (const { part, x } of lanes.all) {
    const thickness = part === 'api' ? 4 : 1;
    pen.rect(boxAt(x - thickness / 2, 0, thickness, height), 0, {
      fill: part === 'api' ? 'storeLine' : `${PARTS[part].role}Low`,
    });
  }
  const top = (height + linesHeight(lines) - messages.length * rowHeight) / 2;
  const firstY = lines.length === 0 ? top + rowHeight / 2 : Math.floor(top - linesHeight(lines)) + 11;
  if (messages.length > 0) paintSentence(pen, layout, band, { y: firstY, face });
  else pen.group({ data: ['span', String(band.span)] }, () => paintSentence(pen, layout, band, { y: firstY, face }));
  if (number > 0 && (isCurrent || layout.bands[index - 1]?.number !== number)) {
    const state = number === step ? 'now' : step > 0 && number > step ? 'next' : 'done';
    paintNumber(pen, number, { x: 18, y: firstY }, { ink: isFailed ? 'bad' : role, state });
  }
  for (const [row, message] of messages.entries()) {
    pen.group({ hover: messageText(message, flow.startUs), data: ['span', String(message.span)] }, () =>
      paintMessage({
        pen,
        layout,
        band,
        message,
        row,
        middle: Math.floor(top + (row + 0.5) * rowHeight),
        face,
        isCurrent,
      }),
    );
  }
  if (isCurrent) pen.rect(box, 6, { stroke: isFailed ? 'bad' : `${role}Active` });
  const label = band.step
    ? stepText(band.step, flow.startUs)
    : messages.map((message) => messageText(message, flow.startUs)).join(' ');
  return pen.part({ key: `band ${index}`, role: 'card', box: boxAt(0, 0, width, height), label });
}

/** `y` is the middle of the first line. The lines cover the lifelines with `face`. */
function paintSentence(
  pen: Pen,
  { flow, timeRight }: SequenceLayout,
  { step, lines, messages }: Band,
  { y, face }: { y: number; face: Ink },
): void {
  for (const [row, line] of lines.entries()) {
    pen.rect(boxAt(timeRight + 11, y + (row - 0.5) * LINE_HEIGHT, widthOf(pen.measure, line) + 6, LINE_HEIGHT), 0, {
      fill: face,
    });
    pen.text(line, timeRight + 14, y + row * LINE_HEIGHT);
  }
  if (step !== undefined && messages.length === 0)
    pen.text([{ text: elapsedText(step.atUs - flow.startUs), ink: 'job', size: 11 }], timeRight, y, 'end');
}

/** Explains the kinds of arrows that the diagram has, as far as `room` reaches. */
export function paintLegend({ flow, bands, measure, width, footHeight }: SequenceLayout, room: number): Part {
  const pen = new Pen(measure);
  const messages = bands.flatMap((band) => band.messages);
  const kinds = new Set(messages.map(({ kind }) => kind));
  const entries: readonly (readonly [boolean, string, ArrowStyle?])[] = [
    [kinds.has('traffic'), 'traffic', { ink: 'traffic', width: 3, head: 7.5 }],
    [kinds.has('request'), 'request', { ink: 'human' }],
    [kinds.has('watch'), 'watch event', { ink: 'human', line: 'dashed' }],
    [kinds.has('reply') && flow.kind === 'packet', 'reply', { ink: 'traffic' }],
    [messages.some(isStored), 'rev: revision in etcd'],
  ];
  const y = footHeight - 12;
  let x = 12;
  for (const [isUsed, text, arrow] of entries) {
    const runs: readonly Run[] = [{ text, ink: 'job', size: 11 }];
    const start = arrow === undefined ? x : x + 30;
    if (!isUsed || start + widthOf(measure, runs) > room) continue;
    if (arrow !== undefined)
      paintArrow(
        pen,
        [x, x + 24].map((end) => ({ x: end, y })),
        arrow,
      );
    x = start + pen.text(runs, start, y) + 15;
  }
  if (flow.isTruncated) pen.text([{ text: TRUNCATED_TEXT, ink: 'warnText', size: 11 }], 12, 11);
  return pen.part({ key: 'legend', role: 'caption', box: boxAt(0, 0, width, footHeight) });
}
