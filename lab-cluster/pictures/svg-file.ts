// The Application picture as an SVG file, for a README or a review.
import { describeDiagram } from './describe.ts';
import type { CardKey, Diagram, Traffic } from './diagram-types.ts';
import { boundsOf, grown } from './layout/boxes.ts';
import { layOut } from './layout/lay-out.ts';
import type { Level } from './layout-types.ts';
import type { FileTheme } from './paint/file-styles.ts';
import { boxAt, short } from './paint/geometry.ts';
import { fileLegend } from './paint/file-legend.ts';
import { paint } from './paint/paint.ts';
import { Pen } from './paint/pen.ts';
import type { Scene } from './paint/scene.ts';
import { shortened } from './paint/words.ts';
import { svgDocument } from './svg-document.ts';
import { tableMeasure } from './table-measure.ts';

export interface SvgFileOptions {
  readonly title?: string | undefined;
  /** `auto`, the default, is light, and dark where the reader prefers that. */
  readonly theme?: FileTheme | undefined;
  /** By default the most detailed level that suits the width of a README, but at least Pods. */
  readonly level?: Level | 'fit' | undefined;
  /** By default the system namespaces without problems. */
  readonly folded?: readonly string[] | undefined;
  readonly focus?: CardKey | undefined;
  readonly traffic?: Traffic | undefined;
  /** The size that the layout aims at. The file is as large as the picture needs. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
}

const PAGE = { width: 1100, height: 900 };
const MARGIN = 16;
const HEADING = 30;
const MIN_WIDTH = 420;

export function svgFile(diagram: Diagram, options: SvgFileOptions = {}): string {
  const scene = savedScene(diagram, options);
  const parts = paint(scene);
  const bounds = grown(boundsOf(parts.filter(({ role }) => role !== 'decoration').map(({ box }) => box)), 8);
  const inner = Math.max(Math.ceil(bounds.width), MIN_WIDTH);
  const key = fileLegend(scene, inner - 8);
  const top = MARGIN + (options.title ? HEADING : 0);
  const [width, height] = [inner + 2 * MARGIN, Math.ceil(top + bounds.height + key.height + MARGIN)];
  const pen = new Pen(tableMeasure);
  paintPaper(pen, diagram, width, height);
  pen.text(
    shortened(tableMeasure, [{ text: options.title ?? '', ink: 'strong', face: 'strong', size: 15 }], inner - 8),
    MARGIN + 4,
    MARGIN + 10,
  );
  const body = [
    pen.markup,
    `<g transform="translate(${short(Math.round(MARGIN + (inner - bounds.width) / 2 - bounds.x))} ${short(Math.round(top - bounds.y))})">`,
    ...parts.map(({ markup }) => markup),
    '</g>',
    `<g transform="translate(${MARGIN + 4} ${height - MARGIN / 2 - key.height})">${key.markup}</g>`,
  ].join('\n');
  const title = options.title || 'Kubernetes application';
  return svgDocument(body, { width, height, title, description: descriptionOf(scene), theme: options.theme });
}

/** The scene that the file shows. */
export function savedScene(diagram: Diagram, options: SvgFileOptions): Scene {
  const { level = 'fit', folded, focus, traffic, width = PAGE.width, height = PAGE.height } = options;
  const quiet = diagram.namespaces.filter(
    ({ name, isSystem }) => isSystem && !diagram.problems.some(({ namespace }) => namespace === name),
  );
  const isAllSystem = quiet.length === diagram.namespaces.length;
  const wish = {
    width,
    height,
    level,
    focus,
    folded: folded ?? (isAllSystem ? [] : quiet.map(({ name }) => name)),
    measure: tableMeasure,
  };
  const fitted = layOut(diagram, wish);
  const layout =
    level === 'fit' && options.width === undefined && fitted.level === 'names'
      ? layOut(diagram, { ...wish, level: 'pods' })
      : fitted;
  return { diagram, layout, measure: tableMeasure, traffic, isSaved: true };
}

function paintPaper(pen: Pen, { source }: Diagram, width: number, height: number): void {
  const page = boxAt(0, 0, width, height);
  pen.rect(page, 12, { fill: 'paper' });
  pen.raw('<defs><pattern id="paper" width="20" height="20" patternUnits="userSpaceOnUse">');
  if (source === 'files') pen.path('M0 10.5h20M10.5 0v20', { stroke: 'squares' });
  else pen.rect(boxAt(9, 9, 2, 2), 1, { fill: 'dots' });
  pen.raw(`</pattern></defs><rect width="${width}" height="${height}" rx="12" fill="url(#paper)"/>`);
  pen.rect(page, 12, { stroke: 'hairline' });
}

/** What the user has folded away or left out of the focus must not travel with the file. */
function descriptionOf({ diagram, layout, traffic = {} }: Scene): string {
  const shown = new Set(layout.cards.map(({ key }) => key));
  return describeDiagram({ ...diagram, cards: diagram.cards.filter(({ key }) => shown.has(key)) }, traffic)
    .flatMap(({ title, entries }) => [
      title,
      ...entries.map(({ name, sentences }) => `${name}: ${sentences.join(' ')}`),
    ])
    .join('\n');
}
