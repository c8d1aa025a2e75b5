// The architecture diagram as an SVG file that stands alone, for Save Picture and `kubelab flow --picture`.
import type { ArchitectureScene } from '../../../pictures/architecture/architecture-types.ts';
import { paintArchitecture } from '../../../pictures/architecture/paint-architecture.ts';
import type { Flow } from '../../../pictures/flow-types.ts';
import type { FileTheme } from '../../../pictures/paint/file-styles.ts';
import { boxAt, short } from '../../../pictures/paint/geometry.ts';
import { Pen } from '../../../pictures/paint/pen.ts';
import { wrapped } from '../../../pictures/paint/words.ts';
import { svgDocument } from '../../../pictures/svg-document.ts';
import { tableMeasure } from '../../../pictures/table-measure.ts';
import type { DrawnRows } from './drawn-rows.ts';
import { architectureOf } from './architecture-of.ts';
import type { PodChoice } from './shown-pods.ts';

interface ArchitectureInput extends PodChoice, Pick<ArchitectureScene, 'taught' | 'isUnfolded'> {
  readonly picture: DrawnRows;
  readonly flow?: Flow | undefined;
  readonly step?: number | undefined;
  readonly nowUs?: number | undefined;
  readonly width?: number;
  readonly height?: number;
}

const LINE_HEIGHT = 22;

/** In a replay, the sentence of the step stands below the diagram. */
export function architectureFile(
  input: ArchitectureInput,
  {
    title = 'Kubernetes cluster',
    theme = 'auto',
  }: { readonly title?: string | undefined; readonly theme?: FileTheme } = {},
): string {
  const { picture, flow, step, nowUs = picture.timeUs } = input;
  const size = { width: input.width ?? 1100, height: input.height ?? 680 };
  const { plan, parts, stops } = paintArchitecture({
    ...size,
    cluster: architectureOf(picture, input),
    measure: tableMeasure,
    nowUs,
    flow,
    step,
    taught: input.taught,
    isUnfolded: input.isUnfolded,
  });
  const [width, bottom] = [Math.round(plan.width * plan.scale), Math.round(plan.height * plan.scale)];
  const text = stops.find(({ key }) => key === `step ${step}`)?.label;
  const lines = text === undefined ? [] : wrapped(tableMeasure, { text, size: 15, ink: 'strong' }, width - 32, 3);
  const height = bottom + (text === undefined ? 0 : lines.length * LINE_HEIGHT + 14);
  const pen = new Pen(tableMeasure);
  pen.rect(boxAt(0, 0, width, height), 12, { fill: 'paper', stroke: 'hairline' });
  for (const [index, line] of lines.entries()) pen.text(line, 16, bottom + 12 + index * LINE_HEIGHT);
  const body = [
    pen.markup,
    `<g transform="scale(${short(plan.scale)})">`,
    ...parts.map(({ markup }) => markup),
    '</g>',
  ].join('\n');
  return svgDocument(body, { width, height, title, theme, description: stops.map(({ label }) => label).join('\n') });
}
