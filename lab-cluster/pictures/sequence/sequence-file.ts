// Sequence diagrams as an SVG file that stands alone, for slides and articles.
import type { Flow } from '../flow-types.ts';
import { boxAt } from '../paint/geometry.ts';
import { Pen } from '../paint/pen.ts';
import { svgDocument } from '../svg-document.ts';
import { tableMeasure } from '../table-measure.ts';
import { layOutSequence } from './lay-out-sequence.ts';
import { paintBand, paintHead, paintLegend } from './paint-sequence.ts';

interface Options {
  /** The step to highlight. */
  readonly step?: number | undefined;
  readonly showsEveryMessage?: boolean | undefined;
}

const PAGE = { width: 900, height: 900 };
const MARGIN = 12;

/** Several flows stand one below the other. */
export function sequenceFile(flows: readonly Flow[], { step = 0, showsEveryMessage }: Options = {}): string {
  const parts = flows.flatMap((flow) => {
    const layout = layOutSequence(flow, { ...PAGE, measure: tableMeasure, showsEveryMessage, showsSentences: true });
    const bands = layout.bands.map((band, index) =>
      paintBand(layout, band, { index, step, isCurrent: band.step?.number === step }),
    );
    return [paintHead(layout), ...bands, paintLegend(layout, layout.width)];
  });
  let height = MARGIN;
  const groups = parts.map(({ key, markup, box }) => {
    const space = key === 'legend' ? MARGIN / 2 : 0;
    const y = height + space;
    height = y + box.height + 2 * space;
    return `<g transform="translate(${MARGIN} ${y})">${markup}</g>`;
  });
  const width = PAGE.width + 2 * MARGIN;
  const paper = new Pen(tableMeasure);
  paper.rect(boxAt(0, 0, width, height), 12, { fill: 'paper', stroke: 'hairline' });
  const title = `Sequence diagram: ${flows.map((flow) => flow.title).join(', ')}`;
  const description = parts.flatMap(({ label }) => label || []).join('\n');
  return svgDocument([paper.markup, ...groups].join('\n'), { width, height, title, description });
}
