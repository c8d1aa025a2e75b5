// Paints one block: its body, its sign and texts, its tally, and the chips on its edges.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { boxOfObject } from '../../inside/box-address.ts';
import { type Canvas, ON_SOLID, STRONG, toned } from '../../inside/kit/canvas.ts';
import { paintBody } from '../../inside/kit/shapes.ts';
import { paintHexagon } from '../../legend/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Point } from '../../layout-types.ts';
import { paintTile, TILE } from '../../legend/pod-tile.ts';
import type { Block, EdgeChip } from '../rows/row-types.ts';
import { CHIP, chipWidth, CROSS, INSET, LINE, type SizedBlock, TALLY } from './block-size.ts';

export interface PlacedBlock extends SizedBlock {
  readonly area: Area;
}

/** Names the gradients of the tiles. */
export const TILE_PREFIX = 'kr';
const RADIUS = 9;
const DOT_STEP = 11;

export function placed(block: SizedBlock, x: number, y: number): PlacedBlock {
  return { ...block, area: areaAt(x, y, block.width, block.height) };
}

export function paintBlock(
  canvas: Canvas,
  { block, area, signSize, headingTop, headingHeight, heading, lines }: PlacedBlock,
): void {
  const { id, label, top, bottom, tally, pod, leadsTo } = block;
  const [above, below] = [top ? CHIP / 2 : 0, bottom ? CHIP / 2 : 0];
  const middle = area.y + headingTop + headingHeight / 2;
  const linesTop = middle + headingHeight / 2;
  const action = leadsTo && ({ kind: 'follow', place: leadsTo } as const);
  canvas.part({ id, label, box: area, opens: boxOfObject(pod ?? ''), action }, () => {
    paintFace(canvas, block, areaAt(area.x, area.y + above, area.width, area.height - above - below));
    if (signSize > 0)
      paintBlockSign(canvas, block, at(heading.length === 0 ? area.midX : area.x + INSET - 1 + signSize / 2, middle));
    for (const [index, { text, look }] of heading.entries()) {
      const y = middle + (index - (heading.length - 1) / 2) * LINE;
      if (signSize > 0) canvas.text(text, area.x + INSET + signSize + 3, y, area.width, look);
      else canvas.text(text, area.midX, y, area.width, { ...look, anchor: 'middle' });
    }
    for (const [index, { text, look }] of lines.entries())
      canvas.text(text, area.midX, linesTop + (index + 0.5) * LINE, area.width, { ...look, anchor: 'middle' });
    if (tally !== undefined) paintTally(canvas, tally, area, linesTop + lines.length * LINE + TALLY / 2 + 1);
    if (top) paintEdgeChip(canvas, top, at(area.midX, area.y + above), area.width);
    if (bottom) paintEdgeChip(canvas, bottom, at(area.midX, area.bottom - below), area.width);
  });
}

export function paintEdgeChip(canvas: Canvas, chip: EdgeChip, centre: Point, maxWidth: number): void {
  const { tone, isSolid, isCross } = chip;
  const indent = isCross ? CROSS : 0;
  const words = canvas.fit(chip.words, maxWidth - indent - 6, { ...STRONG, cut: 'middle' });
  const width = Math.min(maxWidth, chipWidth(canvas, { ...chip, words }));
  const box = areaAt(centre.x - width / 2, centre.y - CHIP / 2, width, CHIP);
  paintBody(canvas, box, tone, isSolid ? 'solid' : 'outline', CHIP / 2);
  if (isCross) canvas.pen.icon('cross', at(box.x + 9, box.midY), 'onRole', { size: 14, width: 2.4 });
  canvas.within(box, () =>
    canvas.text(words, box.midX + indent / 2, box.midY, width, {
      ...(isSolid ? ON_SOLID : toned(tone)),
      anchor: 'middle',
    }),
  );
}

function paintFace(canvas: Canvas, { form, tone, sign, shape }: Block, body: Area): void {
  const hue = sign && 'tile' in sign ? (sign.tile.look?.colour ?? 0) : 0;
  if (form === 'shell') canvas.pen.rect(body, RADIUS, { fill: `face${hue}`, stroke: `line${hue}`, width: 1.6 });
  else if (form === 'quiet') canvas.pen.rect(body, RADIUS, { fill: 'paper', stroke: 'quiet' });
  else if (form === 'excluded') canvas.pen.rect(body, RADIUS, { fill: 'machine', stroke: 'quiet' });
  else paintBody(canvas, body, tone, form, shape ?? RADIUS);
}

function paintBlockSign({ pen }: Canvas, { sign, tone }: Block, centre: Point): void {
  if (sign === undefined) return;
  if ('tile' in sign) paintTile(pen, at(centre.x - TILE / 2, centre.y - TILE / 2), sign.tile, TILE_PREFIX);
  else if (sign.isComponent) paintHexagon(pen, sign.icon, centre, shadesOf(tone).line, { size: 20 });
  else pen.icon(sign.icon, centre, shadesOf(tone).line, { size: 13, width: 1.8 });
}

/** Many dots move closer, until they are a bar. */
function paintTally(canvas: Canvas, tally: number, area: Area, y: number): void {
  const used = canvas.text(`${tally}×`, area.right - 7, y, area.width - 14, { ...STRONG, size: 14, anchor: 'end' });
  const dots = Math.min(tally, 40);
  const step = Math.min(DOT_STEP, (area.width - used - 24) / dots);
  for (let dot = 0; dot < dots; dot++)
    canvas.pen.disc(at(area.x + 12 + dot * step, y), Math.max(2, step * 0.4), { fill: 'traffic' });
}
