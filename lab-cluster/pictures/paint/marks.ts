// The marks that the architecture diagram, the sequence diagram and the card share: step numbers and arrows.
import type { Measure, Point } from '../layout-types.ts';
import { distance, type Path, pair, rounded, towards } from './geometry.ts';
import type { Ink } from './inks.ts';
import type { Pen } from './pen.ts';
import { firstThatFits, type Run } from './words.ts';

export interface ArrowStyle {
  readonly ink: Ink;
  readonly width?: number;
  /** A request is solid, a watch event dashed, and a standing link dotted. */
  readonly line?: 'solid' | 'dashed' | 'dotted';
  /** The length of the head. 0 leaves it out. */
  readonly head?: number;
}

interface NumberStyle {
  readonly ink?: Ink;
  readonly state?: 'done' | 'now' | 'next';
  readonly radius?: number;
}

const DASHES = { solid: undefined, dashed: '3 4.5', dotted: '.1 4' };

export function paintNumber(
  pen: Pen,
  number: number,
  centre: Point,
  { ink = 'lit', state = 'done', radius = 9 }: NumberStyle = {},
): void {
  pen.disc(centre, radius, {
    fill: state === 'now' ? ink : 'paper',
    stroke: state === 'next' ? 'quiet' : ink,
    width: 1.4,
  });
  const look: Omit<Run, 'text'> =
    state === 'next' ? { ink: 'muted' } : { ink: state === 'now' ? 'onRole' : 'strong', face: 'strong' };
  pen.text([{ text: String(number), size: 11, ...look }], centre.x, centre.y, 'middle');
}

/** The path is orthogonal, and the tip of the head is its last point. */
export function paintArrow(pen: Pen, path: Path, { ink, width = 1.6, line = 'solid', head = 5.5 }: ArrowStyle): void {
  const [before, tip] = path.slice(-2);
  if (before === undefined || tip === undefined) return;
  const end = towards(tip, before, Math.min(head, distance(tip, before)));
  pen.path(rounded([...path.slice(0, -1), end], 9), { stroke: ink, width, dashes: DASHES[line] });
  if (head === 0) return;
  const base = towards(tip, before, head);
  const wing = (side: number): string =>
    pair({ x: base.x + side * (tip.y - base.y), y: base.y - side * (tip.x - base.x) });
  pen.path(`M${pair(tip)}L${wing(0.62)}L${wing(-0.62)}z`, { fill: ink });
}

/** The first wording that fits, or nothing. The text is 11 px high unless `look` says otherwise. */
export function longestThatFits(
  measure: Measure,
  wordings: readonly string[],
  width: number,
  look: Omit<Run, 'text'> = {},
): readonly Run[] {
  const choices = wordings.map((text): readonly Run[] => [{ size: 11, ...look, text }]);
  return firstThatFits(measure, choices, width);
}
