// An open box as an SVG file that stands alone: its picture, its sentence and its lanes.
import { paintHexagon } from '../legend/shapes.ts';
import { boxAt } from '../paint/geometry.ts';
import { Pen } from '../paint/pen.ts';
import { wrapped } from '../paint/words.ts';
import { sentenceText } from '../sequence/texts.ts';
import { svgDocument } from '../svg-document.ts';
import { tableMeasure } from '../table-measure.ts';
import { badgeOf } from './badge.ts';
import type { Box } from './box.ts';
import { paintLanes } from './lanes/paint-lanes.ts';
import { lanesOf, paintBox } from './paint-box.ts';

const WIDTH = 880;
const LINE_HEIGHT = 20;

/** `selected` is the id of a part that must not be folded. */
export function boxFile(box: Box, selected?: string): string {
  const room = { width: WIDTH, measure: tableMeasure, isSaved: true };
  const picture = paintBox(box, { ...room, height: 500, selected });
  const lanes = paintLanes(lanesOf(box), { ...room, height: 200, hasAxis: true, isUnfolded: true });
  const { note } = box.point;
  const sentence = sentenceText(box.point.sentence);
  const lines = [
    ...wrapped(tableMeasure, { text: sentence, size: 15, ink: 'strong', face: 'strong' }, WIDTH - 60, 3),
    ...(note === '' ? [] : wrapped(tableMeasure, { text: note, size: 13 }, WIDTH - 60, 3)),
  ];
  const lanesTop = picture.height + lines.length * LINE_HEIGHT + 18;
  const height = lanesTop + lanes.height;
  const pen = new Pen(tableMeasure);
  pen.rect(boxAt(0, 0, WIDTH, height), 12, { fill: 'paper', stroke: 'hairline' });
  const { icon, ink } = badgeOf(box.point);
  paintHexagon(pen, icon, { x: 24, y: picture.height + 14 }, ink, { size: 22 });
  for (const [index, line] of lines.entries()) pen.text(line, 44, picture.height + 14 + index * LINE_HEIGHT);
  const body = [pen.markup, picture.markup, `<g transform="translate(0 ${lanesTop})">${lanes.markup}</g>`].join('\n');
  const description = [sentence, note, ...picture.lines, ...lanes.lines].join('\n');
  return svgDocument(body, { width: WIDTH, height, title: box.title, description });
}
