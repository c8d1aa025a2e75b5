// What the cards of workloads and of other objects share: the head with icon and name, and the chip of a label.
import type { Card } from '../diagram-types.ts';
import { grown } from '../layout/boxes.ts';
import type { Box } from '../layout-types.ts';
import { fittedName } from '../legend/short-names.ts';
import { boxAt } from './geometry.ts';
import { iconOf } from './icons.ts';
import type { Ink } from './inks.ts';
import type { Pen } from './pen.ts';
import { firstThatFits, type Run, widthOf } from './words.ts';

export const CHIP_PADDING = 5;

interface Head {
  readonly iconInk: Ink;
  readonly size?: 12 | 13;
  /** For the right end, best first. The name has priority. */
  readonly asides?: readonly (readonly Run[])[];
}

/** The head runs through the middle of `line`, from its left to its right edge. Returns the aside that had room. */
export function paintHead(pen: Pen, card: Card, line: Box, { iconInk, size = 12, asides = [] }: Head): readonly Run[] {
  const y = line.y + line.height / 2;
  const isAbsent = card.presence === 'missing' || card.presence === 'elsewhere';
  const name: Run = isAbsent
    ? { text: card.name, ink: 'muted' }
    : { text: card.name, ink: 'strong', face: 'strong', size };
  pen.icon(iconOf(card), { x: line.x + 8, y }, iconInk);
  const used = pen.field('name', () => pen.text(nameRuns(pen, card, name, line.width - 22), line.x + 22, y));
  const aside = firstThatFits(pen.measure, asides, line.width - 22 - used - 6);
  pen.text(aside, line.x + line.width, y, 'end');
  return aside;
}

/** A card that stands for others like it counts them after its name, even if that must be shortened. */
export function nameRuns({ measure }: Pen, card: Card, name: Run, width: number): readonly Run[] {
  const others = /^and (\d+) more$/.exec(card.facts[0] ?? '')?.[1];
  const count = others === undefined ? [] : muted(` +${others}`);
  return [...fittedName(measure, name, width - widthOf(measure, count)), ...count];
}

export function muted(text: string): readonly Run[] {
  return [{ text, ink: 'muted' }];
}

export function paintChip(pen: Pen, runs: readonly Run[], left: number, y: number, fill: Ink): void {
  const box = boxAt(left, y - 9, widthOf(pen.measure, runs) + 2 * CHIP_PADDING, 18);
  pen.rect(box, 5, { fill, stroke: 'contrastRim' });
  pen.fields.push({ part: 'labels', box: grown(box, -2) });
  pen.text(runs, left + CHIP_PADDING, y);
}
