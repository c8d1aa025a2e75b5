// What an editor shows, as rows of cells, and the output that turns one such frame into the next.
import { cellsOf, characterAt, controlText, nextColumn } from './characters.ts';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

export interface Cell {
  /** Empty for the second half of a wide character. */
  readonly text: string;
  /** Parameters of the control sequence SGR, such as `1;31`. */
  readonly style: string;
}

export interface Frame {
  readonly rows: readonly (readonly Cell[])[];
  readonly cursor: { readonly row: number; readonly column: number };
}

export const BLANK: Cell = { text: ' ', style: '' };
export const INVERSE = '7';

/** Adds the cells of one character. No control character reaches the terminal. */
export function pushCharacter(cells: Cell[], character: string, style: string, tabStop = 8): void {
  const width = cellsOf(character, cells.length, tabStop);
  const shown = character === '\t' ? ' '.repeat(width) : controlText(character);
  if (shown !== undefined) for (const text of shown) cells.push({ text, style });
  else cells.push({ text: character, style }, ...(width === 2 ? [{ text: '', style }] : []));
}

export function textCells(text: string, style = ''): Cell[] {
  const cells: Cell[] = [];
  for (let at = 0; at < text.length; at = nextColumn(text, at)) pushCharacter(cells, characterAt(text, at), style);
  return cells;
}

/** The part of a line that one row shows. Simplified: a wide character that an edge divides shows as `>` and `<`. */
export function cutCells(cells: readonly Cell[], from: number, width: number): Cell[] {
  const row = cells.slice(from, from + width);
  if (row[0]?.text === '') row[0] = { text: '<', style: '' };
  if (cells[from + width]?.text === '') row[width - 1] = { text: '>', style: '' };
  return row;
}

export function wrapCells(cells: readonly Cell[], width: number): Cell[][] {
  return Array.from({ length: Math.max(1, Math.ceil(cells.length / width)) }, (_, row) =>
    cutCells(cells, row * width, width),
  );
}

export function padCells(cells: readonly Cell[], width: number, filler = BLANK): Cell[] {
  return [...cutCells(cells, 0, width), ...new Array<Cell>(Math.max(0, width - cells.length)).fill(filler)];
}

export class Painter {
  #shown: readonly string[] = [];

  /** The next frame is drawn in full. */
  forget(): void {
    this.#shown = [];
  }

  /** Draws only the rows that have changed. */
  paint({ rows, cursor }: Frame, { columns }: ScreenSize): string {
    // In a full row the cursor stays on the last cell, which an erase would remove.
    const printed = rows.map((cells) => printRow(cells) + (cells.length < columns ? '\x1b[K' : ''));
    const changes = printed
      .map((row, index) => (row === this.#shown[index] ? '' : `\x1b[${index + 1}H${row}`))
      .join('');
    this.#shown = printed;
    const place = `\x1b[${cursor.row + 1};${cursor.column + 1}H`;
    return changes === '' ? place : `\x1b[?25l${changes}${place}\x1b[?25h`;
  }
}

function printRow(cells: readonly Cell[]): string {
  let printed = '';
  let current = '';
  for (const { text, style } of cells) {
    if (style !== current) printed += style === '' ? '\x1b[m' : `\x1b[0;${style}m`;
    current = style;
    printed += text;
  }
  return current === '' ? printed : `${printed}\x1b[m`;
}
