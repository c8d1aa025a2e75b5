// The drawings of the Legend page. Each is painted by the function that the pictures use.
import type { Measure } from '../layout-types.ts';
import { boxAt } from '../paint/geometry.ts';
import { DOTS } from '../paint/lines.ts';
import { Pen, type Style } from '../paint/pen.ts';
import { paintObject } from './paint-object.ts';
import { paintTile, podTileSvg, tileGradients } from './pod-tile.ts';
import { ABSENT, paintHexagon, SHAPES, type Shape } from './shapes.ts';
import { withShortNames } from './short-names.ts';
import type { ObjectState } from './states.ts';

export interface Sample {
  readonly title: string;
  readonly text: string;
  /** A whole `svg` element. */
  readonly svg: string;
}

export const SAMPLE_POD = 'web-65c4cf84c4-5g6g7';
const LOOK = { colour: 1, symbol: 'W' } as const;
const BODY = boxAt(1, 6, 128, 42);
const BAR = boxAt(1, 13, 128, 28);

const OBJECTS: Readonly<Record<Exclude<Shape, 'tile'>, readonly [kind: string, name: string]>> = {
  stack: ['Deployment', 'web'],
  pill: ['Service', 'web :80'],
  signpost: ['Ingress', 'shop'],
  page: ['ConfigMap', 'orders-conf'],
  ticket: ['PersistentVolumeClaim', 'data-db-0'],
  box: ['Role', 'reader'],
};

export function podSample(state: ObjectState): string {
  return podTileSvg(state === 'assumed' ? { look: LOOK, state: 'ready', isAssumed: true } : { look: LOOK, state });
}

export function kindSamples(measure: Measure): readonly Sample[] {
  const drawn = (draw: (pen: Pen) => void): string => svgOf(measure, 130, 50, draw);
  const shapes = Object.entries(SHAPES).map(([shape, { title, name }]) => ({
    title,
    text: name,
    svg: drawn((pen) => paintKind(pen, shape as Shape)),
  }));
  return [
    ...shapes,
    { title: 'Part of Kubernetes', text: 'a hexagon', svg: drawn((pen) => paintKubelet(pen, 'normal')) },
    { title: 'Not there', text: 'a dashed outline', svg: drawn((pen) => paintKubelet(pen, 'absent')) },
  ];
}

export function lineSamples(measure: Measure): readonly Sample[] {
  const line = (style: Style): string => svgOf(measure, 48, 16, (pen) => pen.path('M2 8h44', style));
  return [
    { title: 'solid', text: 'Requests took this way.', svg: line({ stroke: 'line1', width: 1.5 }) },
    {
      title: 'dotted',
      text: 'Only a setting names this call.',
      svg: line({ stroke: 'line1', width: 1.8, dashes: DOTS }),
    },
    { title: 'red', text: 'Its requests fail.', svg: line({ stroke: 'bad', width: 2 }) },
  ];
}

function paintKind(pen: Pen, shape: Shape): void {
  if (shape === 'tile') {
    pen.raw(tileGradients([LOOK.colour], 'kt'));
    paintTile(pen, { x: 2, y: 16 }, { look: LOOK, state: 'ready' }, 'kt');
    pen.text([{ text: withShortNames(SAMPLE_POD), ink: 'strong', face: 'strong' }], 31, 27);
    return;
  }
  const [kind, name] = OBJECTS[shape];
  paintObject(pen, BODY, { kind, name, style: shape === 'stack' ? { fill: 'face1', stroke: 'line1' } : undefined });
}

function paintKubelet(pen: Pen, strength: 'normal' | 'absent'): void {
  const isThere = strength === 'normal';
  pen.rect(BAR, 7, isThere ? { fill: 'onMachine', stroke: 'runRim' } : ABSENT);
  paintHexagon(pen, 'kubelet', { x: 16, y: 27 }, isThere ? 'run' : 'edge', { size: isThere ? 21 : 17, strength });
  pen.text([isThere ? { text: 'kubelet', ink: 'strong', face: 'strong' } : { text: 'kubelet' }], 31, 27);
}

function svgOf(measure: Measure, width: number, height: number, draw: (pen: Pen) => void): string {
  const pen = new Pen(measure);
  draw(pen);
  return `<svg class="kl-tile" width="${width}" height="${height}" aria-hidden="true">${pen.markup}</svg>`;
}
