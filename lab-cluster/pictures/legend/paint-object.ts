// Paints an object in the shape of its kind, with its kind, its name and at most one more line.
import type { Box } from '../layout-types.ts';
import { centreOf } from '../paint/geometry.ts';
import type { Pen, Style } from '../paint/pen.ts';
import { firstThatFits, type Run } from '../paint/words.ts';
import { ABSENT, paintShape, shapeOf, textArea } from './shapes.ts';
import { fittedName, shortKind } from './short-names.ts';
import { paintAssumedCorner } from './state-marks.ts';

export interface ShownObject {
  readonly kind: string;
  readonly name: string;
  /** Wordings of the last line, the longest first. It is left out if none fits. */
  readonly detail?: readonly Run[] | undefined;
  /** By default it is grey, or dashed if the object is absent. */
  readonly style?: Style | undefined;
  readonly isAbsent?: boolean | undefined;
  readonly isAssumed?: boolean | undefined;
}

const LINE = 15;

/** A box under 34 px of height has only the name, and one under 49 px has no detail. */
export function paintObject(
  pen: Pen,
  box: Box,
  { kind, name, detail = [], style, isAbsent, isAssumed }: ShownObject,
): void {
  const shape = shapeOf(kind);
  const area = textArea(shape, box);
  const fitting = (runs: readonly Run[]): readonly Run[] =>
    firstThatFits(
      pen.measure,
      runs.map((run): readonly Run[] => [{ size: 11, ink: 'job', ...run }]),
      area.width,
    );
  const nameRun: Run = isAbsent ? { text: name, ink: 'muted' } : { text: name, ink: 'strong', face: 'strong' };
  const lines = [
    box.height >= 2 * LINE + 4 ? fitting([{ text: shortKind(kind) }]) : [],
    fittedName(pen.measure, nameRun, area.width),
    box.height >= 3 * LINE + 4 ? fitting(detail) : [],
  ].filter((line) => line.length > 0);
  const usual: Style = isAbsent ? ABSENT : { fill: 'raised', stroke: 'edge' };
  paintShape(pen, shape, box, { ...usual, ...style });
  const { x, y } = centreOf(area);
  for (const [index, line] of lines.entries()) pen.text(line, x, y + (index - (lines.length - 1) / 2) * LINE, 'middle');
  if (isAssumed) paintAssumedCorner(pen, { x: box.x + box.width, y: box.y });
}
