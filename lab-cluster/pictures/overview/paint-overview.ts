// Places and paints an overview. The caller puts the tiles of the pods on it, because they are buttons.
import type { Box, Measure, Point } from '../layout-types.ts';
import { boxAt, centreOf, pair, rounded } from '../paint/geometry.ts';
import type { Icon } from '../paint/icons.ts';
import type { Ink } from '../paint/inks.ts';
import { Pen } from '../paint/pen.ts';
import { type Run, shortened, widthOf } from '../paint/words.ts';
import type { Overview, OverviewPod } from './overview-types.ts';

export interface PlacedPod extends OverviewPod {
  readonly box: Box;
  /** The `d` of the line from the Service. */
  readonly way: string;
}

const PILL = 34;
const TILE = 44;
const ROOMY = { margin: 22, gap: 14, padding: 18, nodeHeight: 98, serviceTop: 80 };
/** A low picture leaves out the visitors. */
const LOW = { margin: 10, gap: 6, padding: 10, nodeHeight: 82, serviceTop: 10 };

export function paintOverview(overview: Overview, { width, height }: Pick<Box, 'width' | 'height'>, measure: Measure) {
  const { nodes, service, look } = overview;
  const spacing = height < 260 ? LOW : ROOMY;
  const { margin, gap, padding, nodeHeight, serviceTop } = spacing;
  const pen = new Pen(measure);
  const nodeWidth = (width - 2 * margin + gap) / nodes.length - gap;
  const start = { x: Math.round(width / 2), y: serviceTop + PILL };
  const pods = nodes.flatMap((node, place) => {
    const frame = boxAt(
      Math.round(margin + place * (nodeWidth + gap)),
      height - margin - nodeHeight,
      Math.round(nodeWidth),
      nodeHeight,
    );
    paintNode(pen, node, frame, frame.y + padding + TILE);
    const own = overview.pods.filter((pod) => pod.node === node.name);
    const pitch = Math.floor(Math.min(TILE + gap, (frame.width - 4) / own.length));
    const size = Math.min(TILE, pitch - 4);
    return own.map((pod, index): PlacedPod => {
      const x = centreOf(frame).x + (index - (own.length - 1) / 2) * pitch;
      const box = boxAt(Math.round(x - size / 2), frame.y + padding + (TILE - size) / 2, size, size);
      return { ...pod, box, way: wayOf(start, Math.round((start.y + frame.y) / 2), { x: centreOf(box).x, y: box.y }) };
    });
  });
  const hue = look?.colour ?? 0;
  for (const { way, isEndpoint } of pods) if (isEndpoint) pen.path(way, { stroke: `soft${hue}`, width: 2 });
  if (overview.hasVisitors === true && spacing === ROOMY) {
    pen.path(`M${pair({ x: start.x, y: margin + PILL })}V${serviceTop - 2}l-2.5-4h5l-2.5 4`, {
      stroke: 'edge',
      fill: 'edge',
      width: 1.5,
    });
    paintPill(pen, { x: start.x, y: margin }, ['outside', 'edge'], [strong('Visitors')]);
  }
  const kind: Run = { text: ' Service', ink: 'muted', size: 13 };
  if (service !== undefined)
    paintPill(pen, { x: start.x, y: serviceTop }, ['service', `line${hue}`], [strong(service), kind]);
  return { markup: pen.markup, pods };
}

function wayOf(start: Point, turnY: number, end: Point): string {
  if (Math.abs(start.x - end.x) < 2) return `M${pair(start)}V${end.y}`;
  return rounded([start, { x: start.x, y: turnY }, { x: end.x, y: turnY }, end], 8);
}

function paintNode(pen: Pen, { name, isReady }: Overview['nodes'][number], frame: Box, labelTop: number): void {
  pen.rect(frame, 12, { fill: 'frame', stroke: isReady ? 'faintLine' : 'bad' });
  const label = shortened(pen.measure, [{ text: name, ink: 'muted' }], frame.width - 30);
  const left = centreOf(frame).x - (widthOf(pen.measure, label) + 22) / 2;
  const y = (labelTop + frame.y + frame.height) / 2;
  pen.icon('node', { x: left + 8, y }, 'muted');
  pen.text(label, left + 22, y);
  if (!isReady) pen.text([{ text: 'NotReady', ink: 'badText' }], centreOf(frame).x, labelTop - TILE / 2, 'middle');
}

function paintPill(pen: Pen, top: Point, [icon, ink]: readonly [Icon, Ink], runs: readonly Run[]): void {
  const half = Math.ceil(widthOf(pen.measure, runs) / 2) + 24;
  const box = boxAt(top.x - half, top.y, 2 * half, PILL);
  pen.shadow(box, PILL / 2);
  pen.rect(box, PILL / 2, { fill: 'raised', stroke: 'quiet' });
  pen.icon(icon, { x: box.x + 21, y: centreOf(box).y }, ink);
  pen.text(runs, box.x + 35, centreOf(box).y);
}

function strong(text: string): Run {
  return { text, ink: 'strong', face: 'strong', size: 13 };
}
