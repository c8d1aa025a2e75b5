// The tile of a pod, and its small cell, for all pictures. Each state has its own shape, so colour is never the only
// sign.
import type { Look, PodState } from '../diagram-types.ts';
import { grown } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import { boxAt, centreOf, pair, short } from '../paint/geometry.ts';
import type { Hue, Ink } from '../paint/inks.ts';
import { Pen, placeOf, type Style } from '../paint/pen.ts';
import { paintAssumedCorner } from './state-marks.ts';
import { STATES } from './states.ts';
import { shadesOf } from './tones.ts';

export interface Tile {
  /** A system pod has none, and is grey. */
  readonly look?: Look | undefined;
  /** `none` stands for a workload without pods. */
  readonly state: PodState | 'none';
  /** A ready pod of an old revision is grey. */
  readonly isOld?: boolean | undefined;
  /** It gets ≈ on its corner. */
  readonly isAssumed?: boolean | undefined;
  /** Apply would remove it. It has the slash of a stopping pod, but a dashed outline. */
  readonly isRemoved?: boolean | undefined;
}

export const TILE = 22;
export const CELL = 8;
/** A smaller tile has no room for a letter, and is drawn as a cell. */
const MIN_LETTERED_SIZE = 16;

/** A whole `svg` element, for a page that has the picture's styles. */
export function podTileSvg(tile: Tile): string {
  const pen = new Pen(() => 0);
  if (tile.look && tile.state === 'ready') pen.raw(tileGradients([tile.look.colour], 'kt'));
  paintTile(pen, { x: 0, y: 0 }, tile, 'kt');
  return `<svg class="kl-tile" width="${TILE}" height="${TILE}" aria-hidden="true">${pen.markup}</svg>`;
}

export function podCellSvg(tile: Tile): string {
  const pen = new Pen(() => 0);
  paintCell(pen, { x: 0, y: 0 }, tile);
  return `<svg class="kl-tile" width="${CELL}" height="${CELL}" aria-hidden="true">${pen.markup}</svg>`;
}

/** The two pictures have different prefixes, because a gradient in a hidden picture paints nothing. */
export function tileGradients(hues: readonly Hue[], prefix = 'kl'): string {
  const stops = (ink: Ink, list: readonly (readonly [number, number])[]): string =>
    list.map(([offset, opacity]) => `<stop class="kg-${ink}" offset="${offset}" stop-opacity="${opacity}"/>`).join('');
  const glows = hues.map(
    (hue) =>
      `<radialGradient id="${prefix}-glow${hue}">${stops(`glow${hue}`, [
        [0.45, 0.42],
        [0.72, 0.12],
        [1, 0],
      ])}</radialGradient>`,
  );
  return `<defs><linearGradient id="${prefix}-gloss" x2="0" y2="1">${stops('gloss', [
    [0, 0.28],
    [0.7, 0],
  ])}</linearGradient>${glows.join('')}</defs>`;
}

export function paintTile(pen: Pen, corner: Point, tile: Tile, prefix = 'kl'): void {
  paintTileIn(pen, boxAt(corner.x, corner.y, TILE, TILE), tile, prefix);
}

export function paintCell(pen: Pen, corner: Point, tile: Tile): void {
  paintTileIn(pen, boxAt(corner.x, corner.y, CELL, CELL), tile);
}

/** Fills a square of any size. */
export function paintTileIn(pen: Pen, box: Box, tile: Tile, prefix = 'kl'): void {
  if (box.width < MIN_LETTERED_SIZE) return paintCellIn(pen, box, tile);
  const { look, state, isOld, isAssumed, isRemoved } = tile;
  const radius = box.width * 0.27;
  const glows = look !== undefined && state === 'ready' && !isOld && !isRemoved && !pen.isGrey;
  if (glows)
    pen.raw(
      `<rect ${placeOf(grown({ ...box, y: box.y + 1 }, 9))} fill="url(#${prefix}-glow${look.colour})" pointer-events="none"/>`,
    );
  pen.rect(box, radius, formOf(tile).style);
  if (glows) pen.raw(`<rect ${placeOf(grown(box, -1))} rx="${short(radius - 1)}" fill="url(#${prefix}-gloss)"/>`);
  if (state === 'starting') pen.path(lowerHalf(grown(box, -1), radius - 1), { fill: 'starting', opacity: 0.45 });
  paintFace(pen, box, tile);
  if (state === 'stopping' || isRemoved) paintSlash(pen, grown(box, -2.5), 1.6);
  if (isAssumed) paintAssumedCorner(pen, { x: box.x + box.width, y: box.y }, 6);
}

const FACES = { waiting: 'hourglass', failing: 'cross', done: 'tick' } as const;

/** The mark of its state, or else the letter of its workload. */
function paintFace(pen: Pen, box: Box, tile: Tile): void {
  const { look, state } = tile;
  const { ink } = formOf(tile);
  const centre = centreOf(box);
  if (state === 'waiting' || state === 'failing' || state === 'done')
    return pen.icon(FACES[state], centre, ink, { size: box.width * 0.66, width: 2 });
  const face = state === 'planned' || state === 'none' ? 'regular' : 'strong';
  pen.text([{ text: look?.symbol ?? '', ink, face, size: box.width < TILE ? 11 : 12 }], centre.x, centre.y, 'middle');
}

/** A cell is too small for a mark inside an outline, so some states are only their mark. */
function paintCellIn(pen: Pen, box: Box, tile: Tile): void {
  const { look, state } = tile;
  const { style, ink } = formOf(tile);
  if (state === 'failing') return pen.icon('cross', centreOf(box), ink, { size: box.width * 1.7, width: 2.3 });
  if (state === 'waiting' || state === 'done')
    return pen.icon(FACES[state], centreOf(box), ink, { size: box.width * 1.35, width: 1.9 });
  const radius = box.width * 0.3;
  const isSystem = look === undefined && state === 'ready';
  pen.rect(box, radius, isSystem ? { fill: 'quiet' } : { ...style, width: 1, dashes: style.dashes && '1.5 1.5' });
  if (state === 'starting') pen.path(lowerHalf(box, radius), { fill: 'starting' });
  if (state === 'stopping' || tile.isRemoved) paintSlash(pen, grown(box, -1), 1);
}

function lowerHalf({ x, y, width, height }: Box, radius: number): string {
  const [corner, side] = [short(radius), short(height / 2 - radius)];
  const bottom = `q0 ${corner} ${-corner} ${corner}h${short(2 * radius - width)}q${-corner} 0 ${-corner} ${-corner}`;
  return `M${pair({ x, y: y + height / 2 })}h${short(width)}v${side}${bottom}z`;
}

function paintSlash(pen: Pen, { x, y, width, height }: Box, strokeWidth: number): void {
  pen.path(`M${pair({ x, y: y + height })}l${pair({ x: width, y: -height })}`, { stroke: 'edge', width: strokeWidth });
}

function formOf({ look, state, isOld, isRemoved }: Tile): { readonly style: Style; readonly ink: Ink } {
  const hue = look?.colour ?? 0;
  if (isRemoved) return { style: { fill: 'greyTile', stroke: 'edge', dashes: '3 2.5' }, ink: 'muted' };
  if (state === 'planned') return { style: { fill: 'paper', stroke: `line${hue}`, dashes: '3 2.5' }, ink: 'text' };
  if (state === 'none') return { style: { fill: 'paper', stroke: 'edge', dashes: '3 2.5' }, ink: 'muted' };
  if (state === 'ready') {
    if (look === undefined) return { style: { fill: 'greyTile', stroke: 'contrastRim' }, ink: 'muted' };
    const shown = isOld ? 0 : hue;
    return { style: { fill: `fill${shown}`, stroke: `tileRim${shown}` }, ink: 'onTile' };
  }
  const inks = { starting: 'strong', waiting: 'warnText', failing: 'bad', stopping: 'muted', done: 'text' } as const;
  return { style: { fill: 'paper', stroke: shadesOf(STATES[state].tone).line, width: 1.6 }, ink: inks[state] };
}
