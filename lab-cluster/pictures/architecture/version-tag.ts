// The tag with a component's version, while versions differ. It is filled once the component has the cluster's newest
// version.
import type { Point } from '../layout-types.ts';
import { boxAt } from '../paint/geometry.ts';
import { longestThatFits } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import { widthOf } from '../paint/words.ts';
import type { Version } from './architecture-types.ts';

export type Anchor = 'start' | 'middle' | 'end';

const PADDING = 5;
const HEIGHT = 13;

/** Returns false if it has no room. */
export function paintVersion(
  pen: Pen,
  { names, isNewest }: Version,
  { x, y }: Point,
  room: number,
  anchor: Anchor,
): boolean {
  const runs = longestThatFits(
    pen.measure,
    names,
    room - 2 * PADDING,
    isNewest ? { ink: 'onRole', face: 'strong' } : { ink: 'text' },
  );
  if (runs.length === 0) return false;
  const width = widthOf(pen.measure, runs) + 2 * PADDING;
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  pen.rect(
    boxAt(left, y - HEIGHT / 2, width, HEIGHT),
    HEIGHT / 2,
    isNewest ? { fill: 'okText' } : { fill: 'paper', stroke: 'quiet' },
  );
  pen.text(runs, left + width / 2, y, 'middle');
  return true;
}
