// Draws the mark of a state. Each has its own shape, so colour is never the only sign.
import type { Point } from '../layout-types.ts';
import { pair, short } from '../paint/geometry.ts';
import { Pen } from '../paint/pen.ts';
import { type ObjectState, STATES } from './states.ts';
import { shadesOf } from './tones.ts';

export function paintStateMark(pen: Pen, state: ObjectState, centre: Point, radius = 8): void {
  const { line, text } = shadesOf(STATES[state].tone);
  if (state === 'ready') return pen.disc(centre, radius * 0.62, { fill: line });
  if (state === 'failing') {
    pen.disc(centre, radius, { fill: line, stroke: 'paper' });
    return pen.icon('cross', centre, 'onRole', { size: radius * 1.5, width: 2.4 });
  }
  const inner = short(radius - 0.7);
  pen.disc(centre, inner, { fill: 'paper', stroke: line, width: 1.4 });
  switch (state) {
    case 'starting':
      return pen.path(`M${pair({ x: centre.x - inner, y: centre.y })}a${inner} ${inner} 0 0 0 ${2 * inner} 0z`, {
        fill: line,
      });
    case 'waiting':
      return pen.icon('hourglass', centre, text, { size: radius * 1.25, width: 1.9 });
    case 'stopping': {
      const reach = radius * 0.6;
      const from = pair({ x: centre.x - reach, y: centre.y + reach });
      return pen.path(`M${from}l${pair({ x: 2 * reach, y: -2 * reach })}`, { stroke: line, width: 1.6 });
    }
    case 'done':
      return pen.icon('tick', centre, 'text', { size: radius * 1.25, width: 2.2 });
    case 'assumed':
      return pen.icon('assumed', centre, 'text', { size: radius * 1.3, width: 1.8 });
  }
}

/** A whole `svg` element, for a page that has the picture's styles. */
export function stateMarkSvg(state: ObjectState, size = 18): string {
  const pen = new Pen(() => 0);
  paintStateMark(pen, state, { x: size / 2, y: size / 2 }, size / 2);
  return `<svg class="kl-tile" width="${size}" height="${size}" aria-hidden="true">${pen.markup}</svg>`;
}

/** The ≈ on the top right corner of an object. The word itself is written once, at the foot of the picture. */
export function paintAssumedCorner(pen: Pen, corner: Point, radius = 7): void {
  paintStateMark(pen, 'assumed', { x: corner.x - 1, y: corner.y + 1 }, radius);
}
