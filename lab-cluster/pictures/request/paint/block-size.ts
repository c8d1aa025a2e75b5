// Measures a block, and wraps its texts for a width.
import { type Canvas, STRONG, type TextLook, wordingsOf } from '../../inside/kit/canvas.ts';
import { most } from '../../layout/lists.ts';
import { TILE } from '../../legend/pod-tile.ts';
import type { Block, BlockLine, EdgeChip } from '../rows/row-types.ts';

export const LINE = 14;
export const CHIP = 16;
export const INSET = 5;
export const TALLY = 18;
export const CROSS = 13;
/** With less room beside it, the sign gives way to the heading. */
const MIN_HEADING = 64;

export interface SetLine {
  readonly text: string;
  readonly look: TextLook;
}

export interface SizedBlock {
  readonly block: Block;
  readonly width: number;
  /** With the chips on its edges. */
  readonly height: number;
  /** 0 if the sign is not drawn. */
  readonly signSize: number;
  readonly headingTop: number;
  readonly headingHeight: number;
  readonly heading: readonly SetLine[];
  readonly lines: readonly SetLine[];
}

export function chipWidth(canvas: Canvas, chip: EdgeChip | undefined): number {
  return chip === undefined ? 0 : canvas.widthOf(chip.words, STRONG) + 10 + (chip.isCross ? CROSS : 0);
}

/** Its chips stay whole. */
export function leastWidth(canvas: Canvas, { top, bottom }: Block): number {
  return Math.ceil(most([top, bottom], (chip) => chipWidth(canvas, chip))) + 4;
}

/** Nothing wraps or is cut. */
export function naturalWidth(canvas: Canvas, block: Block): number {
  const widest = (lines: readonly BlockLine[] = []): number =>
    most(lines, ({ words, look }) => canvas.widthOf(words, look));
  const content = Math.max(widest(block.heading) + signSizeOf(block) + 4, widest(block.lines));
  return Math.ceil(Math.max(content + 2 * (INSET + shapeInset(block)) + 2, leastWidth(canvas, block) + 6));
}

export function sized(canvas: Canvas, block: Block, width: number): SizedBlock {
  const inner = width - 2 * (INSET + shapeInset(block));
  const beside = inner - signSizeOf(block) - 2;
  const widthsOf = ({ words, look }: BlockLine): number => canvas.widthOf(wordingsOf(words).at(-1), look);
  const [name = 0, ...facts] = block.heading?.map(widthsOf) ?? [];
  // A long name is cut in any case, but an address or a reason is worth more than the sign.
  const isCrowded = (name > beside && beside < MIN_HEADING) || (beside < 100 && facts.some((fact) => fact > beside));
  const signSize = isCrowded ? 0 : signSizeOf(block);
  const heading = setLines(canvas, block.heading ?? [], isCrowded ? inner : beside);
  const lines = setLines(canvas, block.lines, inner);
  const headingHeight = Math.max(signSize, heading.length * LINE);
  const content = headingHeight + lines.length * LINE + (block.tally === undefined ? 0 : TALLY);
  const padding = content > TILE ? 5 : 3;
  const headingTop = block.top ? CHIP + 2 : padding;
  return {
    block,
    width,
    height: headingTop + content + (block.bottom ? CHIP + 2 : padding),
    signSize,
    headingTop,
    headingHeight,
    heading,
    lines,
  };
}

/** What the round ends of a pill, or the tip of a signpost, take from each side. A higher pill has wider ends. */
function shapeInset({ shape, lines }: Block): number {
  if (shape === 'signpost') return 4;
  if (shape !== 'pill') return 0;
  return lines.length > 2 ? 7 : 3;
}

function signSizeOf({ sign }: Block): number {
  if (sign === undefined) return 0;
  return 'tile' in sign || sign.isComponent ? TILE : LINE;
}

function setLines(canvas: Canvas, lines: readonly BlockLine[], width: number): readonly SetLine[] {
  return lines.flatMap(({ words, look = {}, maxLines = 1 }) => {
    if (maxLines === 1) return [setLine(canvas, words, width, look)];
    return canvas.wrap(words, width, maxLines, look).map((text) => ({ text, look }));
  });
}

/** Bold letters give way before the words do. */
function setLine(canvas: Canvas, words: BlockLine['words'], width: number, look: TextLook): SetLine {
  const choices = wordingsOf(words).flatMap((text): readonly SetLine[] => [
    { text, look },
    { text, look: { ...look, face: 'regular' } },
  ]);
  return (
    choices.find((line) => canvas.widthOf(line.text, line.look) <= width) ?? {
      text: canvas.fit(words, width, look),
      look,
    }
  );
}
