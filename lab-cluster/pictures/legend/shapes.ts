// The shape of each kind of object. A kind has the same shape in every picture and at every size. `pod-tile.ts` draws
// pods.
import { grown } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import { pair, short } from '../paint/geometry.ts';
import type { Icon } from '../paint/icons.ts';
import type { Ink, Role } from '../paint/inks.ts';
import { Pen, type Style } from '../paint/pen.ts';

export type Shape = 'tile' | 'stack' | 'pill' | 'signpost' | 'page' | 'ticket' | 'box';

interface ShapeRow {
  /** What has this shape, as the Legend page says it. */
  readonly title: string;
  readonly name: string;
  readonly kinds: readonly string[];
}

export const SHAPES: Readonly<Record<Shape, ShapeRow>> = {
  tile: { title: 'Pod', name: 'a tile', kinds: ['Pod'] },
  stack: {
    title: 'Workload',
    name: 'a stacked card',
    kinds: ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Job', 'CronJob'],
  },
  pill: { title: 'Service', name: 'a pill', kinds: ['Service'] },
  signpost: {
    title: 'Ingress or route',
    name: 'a signpost',
    kinds: ['Ingress', 'Gateway', 'HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'],
  },
  page: { title: 'ConfigMap or Secret', name: 'a page', kinds: ['ConfigMap', 'Secret'] },
  ticket: { title: 'Claim', name: 'a ticket', kinds: ['PersistentVolumeClaim'] },
  box: { title: 'Any other object', name: 'a plain box', kinds: [] },
};

/** The style of any shape whose object is not there. Nothing else has a dashed outline. */
export const ABSENT = { fill: 'paper', stroke: 'edge', dashes: '4 3' } as const satisfies Style;

/** How far the back card of a stack rises above its box. */
export const STACK_RISE = 4;

const BY_KIND = new Map(
  Object.entries(SHAPES).flatMap(([shape, { kinds }]) => kinds.map((kind) => [kind, shape as Shape] as const)),
);

export function shapeOf(kind: string): Shape {
  return BY_KIND.get(kind) ?? 'box';
}

/** The stroke lies inside the box. */
export function paintShape(pen: Pen, shape: Shape, box: Box, style: Style): void {
  const inner = grown(box, style.stroke === undefined ? 0 : -(style.width ?? 1) / 2);
  switch (shape) {
    case 'tile':
    case 'box':
      return pen.rect(box, Math.min(7, box.height * 0.27), style);
    case 'stack':
      pen.path(backCard(box), { ...style, width: 1 });
      return pen.rect(box, Math.min(8, box.height * 0.27), style);
    case 'pill':
      return pen.rect(box, Math.min(box.height, box.width) / 2, style);
    case 'signpost':
      return pen.path(signpost(inner), style);
    case 'page':
      return pen.path(page(inner), style);
    case 'ticket':
      return pen.path(ticket(inner), style);
  }
}

/** The part of the box in which a text does not touch the outline. */
export function textArea(shape: Shape, box: Box): Box {
  const end = Math.min(14, Math.max(6, box.height / 3));
  const sides: Partial<Record<Shape, readonly [number, number]>> = {
    pill: [end, end],
    signpost: [6, end],
    page: [6, 10],
    ticket: [9, 9],
  };
  const [left, right] = sides[shape] ?? [6, 6];
  return { ...box, x: box.x + left, width: box.width - left - right };
}

function backCard({ x, y, width }: Box): string {
  return `M${pair({ x: x + 7, y })}q0 ${-STACK_RISE} 5 ${-STACK_RISE}H${short(x + width - 12)}q5 0 5 ${STACK_RISE}`;
}

function signpost({ x, y, width, height }: Box): string {
  const neck = short(x + width - Math.min(14, height / 3));
  const tip = pair({ x: x + width, y: y + height / 2 });
  return `M${pair({ x: x + 5, y })}H${neck}L${tip}L${neck} ${short(y + height)}H${short(x + 5)}q-5 0-5-5V${short(y + 5)}q0-5 5-5z`;
}

function page({ x, y, width, height }: Box): string {
  const fold = short(Math.min(11, height / 3));
  const corner = pair({ x: x + width - fold, y });
  return `M${pair({ x, y })}L${corner}l${fold} ${fold}V${short(y + height)}H${short(x)}zM${corner}v${fold}H${short(x + width)}H${short(x + width - fold)}`;
}

function ticket({ x, y, width, height }: Box): string {
  const notch = short(Math.min(5, height / 6));
  const side = short(height / 2 - notch);
  const arc = `a${notch} ${notch} 0 0 0 0`;
  return `M${pair({ x, y })}h${short(width)}v${side}${arc} ${2 * notch}v${side}H${short(x)}v${-side}${arc} ${-2 * notch}z`;
}

/** `calm`: not involved. `faint`: not taught yet, or switched off. `absent`: not there, and dashed. */
export type Strength = 'acting' | 'normal' | 'calm' | 'faint' | 'absent';

/** The sign of a part of Kubernetes. */
export function paintHexagon(
  pen: Pen,
  icon: Icon,
  centre: Point,
  ink: Ink,
  { size = 21, strength = 'normal' }: { readonly size?: number; readonly strength?: Strength } = {},
): void {
  const radius = strength === 'absent' ? size / 2 + 0.5 : size / 2 - 1;
  const corners = [0, 1, 2, 3, 4, 5].map((index) => {
    const angle = (index * Math.PI) / 3;
    return pair({ x: centre.x + radius * Math.sin(angle), y: centre.y + radius * Math.cos(angle) });
  });
  const outline = `M${corners.join('L')}z`;
  if (strength === 'absent') pen.path(outline, { fill: 'paper', stroke: ink, dashes: '2 2.5' });
  else if (strength !== 'faint')
    pen.path(outline, { fill: ink, stroke: ink, width: 3, ...(strength === 'calm' && { opacity: 0.17 }) });
  const iconInks = { acting: 'onRole', normal: 'onRole', calm: ink, absent: ink, faint: 'edge' } as const;
  pen.icon(icon, centre, iconInks[strength], { size: size * 0.64, width: 1.65 });
}

/** A whole `svg` element, for a page that has the picture's styles. */
export function hexagonSvg(icon: Icon, ink: Role | 'ok' | 'warn' | 'bad' | 'edge', size = 20): string {
  const pen = new Pen(() => 0);
  paintHexagon(pen, icon, { x: size / 2, y: size / 2 }, ink, { size });
  return `<svg class="kl-tile" width="${size}" height="${size}" aria-hidden="true">${pen.markup}</svg>`;
}
