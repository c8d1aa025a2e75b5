// A What if as an SVG file that stands alone: both runs, their axis, and the result with its notes.
import { boxAt } from '../../paint/geometry.ts';
import { Pen } from '../../paint/pen.ts';
import { wrapped } from '../../paint/words.ts';
import { sentenceText } from '../../sequence/texts.ts';
import { svgDocument } from '../../svg-document.ts';
import { tableMeasure } from '../../table-measure.ts';
import { headlineText, paintSharedAxis, paintWhatIf } from './paint-what-if.ts';
import type { RunComparison } from './what-if-types.ts';

const ROOM = { width: 880, height: 500, measure: tableMeasure, isSaved: true };
const LINE_HEIGHT = 19;

export function whatIfFile(comparison: RunComparison): string {
  const picture = paintWhatIf(comparison, ROOM);
  const axis = paintSharedAxis(comparison, ROOM, picture.scale);
  const texts = [`${sentenceText(comparison.sentence)} ${comparison.price}`, ...comparison.notes];
  const lines = texts.flatMap((text, index) =>
    wrapped(tableMeasure, { text, size: 13, face: index === 0 ? 'strong' : 'regular' }, ROOM.width - 32, 4),
  );
  const top = picture.height + axis.height + 14;
  const size = { width: ROOM.width, height: top + lines.length * LINE_HEIGHT };
  const pen = new Pen(tableMeasure);
  pen.rect(boxAt(0, 0, size.width, size.height), 12, { fill: 'paper', stroke: 'hairline' });
  for (const [index, line] of lines.entries()) pen.text(line, 16, top + index * LINE_HEIGHT);
  const body = [pen.markup, picture.markup, `<g transform="translate(0 ${picture.height})">${axis.markup}</g>`].join(
    '\n',
  );
  return svgDocument(body, {
    ...size,
    title: `What if: ${headlineText(comparison)}`,
    description: [...texts, ...picture.lines].join('\n'),
  });
}
