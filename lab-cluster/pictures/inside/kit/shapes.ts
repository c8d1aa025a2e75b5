// The shapes that all open boxes share: bodies, named boxes, chips, signs of state, and bands that stretch.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { grown } from '../../layout/boxes.ts';
import type { Box, Point } from '../../layout-types.ts';
import { paintHexagon, paintShape, type Shape } from '../../legend/shapes.ts';
import { paintStateMark } from '../../legend/state-marks.ts';
import type { ObjectState } from '../../legend/states.ts';
import type { Icon } from '../../paint/icons.ts';
import type { Style } from '../../paint/pen.ts';
import type { Said, Tone, Words } from '../lane-types.ts';
import { type Canvas, NAME, ON_SOLID, STRONG, toned } from './canvas.ts';
import { shadesOf } from '../../legend/tones.ts';

export type BodyForm = 'plain' | 'acting' | 'soft' | 'solid' | 'outline' | 'due';

export interface NamedBox {
  readonly tone: Tone;
  readonly icon: Icon;
  readonly name: Words;
  readonly detail?: Said | undefined;
  /** A component has a hexagon, and an object a bare icon. */
  readonly isComponent?: boolean | undefined;
  readonly form?: BodyForm | undefined;
  readonly shape?: Shape | undefined;
}

/** `outline` is the shape of an object's kind, or the radius of anything else. */
export function paintBody(
  { pen }: Canvas,
  box: Box,
  tone: Tone,
  form: BodyForm = 'plain',
  outline: number | Shape = 8,
): void {
  const { line, solid, face, soft, rim, dashes } = shadesOf(tone);
  const draw = (style: Style, by = 0): void =>
    typeof outline === 'number'
      ? pen.rect(grown(box, by), outline + by, style)
      : paintShape(pen, outline, grown(box, by), style);
  if (form === 'acting') for (const by of [1, 2, 3, 5, 7]) draw({ fill: line, opacity: 0.06 }, by);
  const styles = {
    plain: { fill: face, stroke: rim, dashes },
    acting: { fill: face, stroke: line, width: 2, dashes },
    soft: { fill: soft, stroke: rim, dashes },
    solid: { fill: solid },
    outline: { fill: 'paper', stroke: line, dashes },
    due: { fill: 'paper', stroke: line, dashes: '3 3' },
  } as const;
  draw(styles[form]);
  if (form === 'acting') draw({ stroke: 'actingRim', width: 3 });
}

/** From 28 px of height the detail stands under the name, and from 40 px under the icon too. */
export function paintNamed(
  canvas: Canvas,
  body: Area,
  { tone, icon, name, detail, isComponent, form, shape }: NamedBox,
): void {
  const inset = shape === 'pill' || shape === 'ticket' ? 4 : 0;
  const box = areaAt(body.x + inset, body.y, body.width - 2 * inset, body.height);
  const isDeep = detail !== undefined && box.height >= 40;
  const isStacked = detail !== undefined && box.height >= 28 && !isDeep;
  const y = isDeep ? box.midY - 8 : box.midY;
  const x = box.x + (isComponent ? 28 : 24);
  const width = box.right - x - 4;
  // A long detail also takes the room under the icon.
  const isLong = isStacked && !isComponent && canvas.widthOf(detail.words, toned(detail.tone)) > width;
  paintBody(canvas, body, tone, form, shape);
  if (isComponent)
    paintHexagon(canvas.pen, icon, at(box.x + 15, y), shadesOf(tone).line, { size: Math.min(20, box.height - 5) });
  else
    canvas.pen.icon(icon, at(box.x + 13, isLong ? y - 6.5 : y), shadesOf(tone).line, {
      size: isLong ? 12 : 14,
      width: 1.4,
    });
  canvas.within(box, () => {
    const cut = 'name';
    const isLarge = isComponent && canvas.widthOf(name, NAME) <= width;
    const used = canvas.text(name, x, isStacked ? y - 6.5 : y, width, { ...(isLarge ? NAME : STRONG), cut });
    const look = { ...toned(detail?.tone), cut } as const;
    if (isDeep) canvas.text(detail.words, box.x + 8, y + 18, box.width - 12, look);
    else if (isLong) canvas.text(detail.words, box.x + 6, y + 6, box.width - 9, look);
    else if (isStacked) canvas.text(detail.words, x, y + 6, width, look);
    else canvas.text(detail?.words, box.right - 8, y, width - used - 12, { ...look, anchor: 'end', cut: 'all' });
  });
}

export function paintChip(canvas: Canvas, box: Area, words: Words, tone: Tone, form: BodyForm = 'outline'): void {
  paintBody(canvas, box, tone, form, 5);
  const look = form === 'solid' ? ON_SOLID : toned(tone);
  canvas.within(box, () =>
    canvas.text(words, box.midX, box.midY, box.width - 6, { ...look, anchor: 'middle', cut: 'middle' }),
  );
}

const TONE_STATES: Partial<Record<Tone, ObjectState>> = {
  bad: 'failing',
  warn: 'waiting',
  starting: 'starting',
  assumed: 'assumed',
};

/** The mark of the state that has this tone, 13 px wide. Any other tone gets a dot. */
export function paintSign({ pen }: Canvas, centre: Point, tone: Tone): void {
  const { line } = shadesOf(tone);
  const state = TONE_STATES[tone];
  if (state !== undefined) paintStateMark(pen, state, centre, 6.5);
  else pen.disc(centre, 4, tone === 'idle' ? { stroke: line } : { fill: line });
}

/**
 * Horizontal bands, centred in `height`. Each grows from its least to its most height. Returns the area of a band by
 * its index.
 */
export function stackedBands(
  height: number,
  least: readonly number[],
  most: readonly number[],
): (index: number, x?: number, width?: number) => Area {
  const total = (list: readonly number[]): number => list.reduce((sum, each) => sum + each, 0);
  const share = Math.max(0, Math.min(1, (height - 16 - total(least)) / (total(most) - total(least) || 1)));
  const heights = least.map((low, index) => low + ((most[index] ?? low) - low) * share);
  const topOf = (index: number): number =>
    Math.round(Math.max(2, (height - total(heights)) / 2) + total(heights.slice(0, index)));
  return (index, x = 0, width = 0) => areaAt(x, topOf(index), width, topOf(index + 1) - topOf(index));
}
