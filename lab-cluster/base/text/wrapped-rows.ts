// Wraps a text that consists of pieces with looks of their own, for a terminal.
import { printable } from './printable.ts';

/** Rows end at spaces. Only a word that is longer than a row, such as the name of an image, is cut. */
export function wrappedRows<Piece extends { readonly text: string }>(
  body: readonly Piece[],
  columns: number,
): readonly (readonly Piece[])[] {
  const pieces = body.map((piece) => ({ ...piece, text: printable(piece.text).replaceAll(/[\n\t]/g, ' ') }));
  const whole = pieces.map(({ text }) => text).join('');
  const row = `\\S.{0,${Math.min(columns - 1, whole.length)}}`;
  const rows = [...whole.matchAll(new RegExp(`${row}(?= |$)|${row}`, 'gsu'))].map(({ 0: text, index }) => {
    let start = index;
    return pieces.map((piece) => {
      const part = piece.text.slice(Math.max(0, start), Math.max(0, start + text.trimEnd().length));
      start -= piece.text.length;
      return { ...piece, text: part };
    });
  });
  return rows.length === 0 ? [[]] : rows;
}

/** For a pipe, which gets neither looks nor rows. */
export function plainLine({
  lead,
  body,
}: Readonly<Record<'lead' | 'body', readonly { readonly text: string }[]>>): string {
  return [...lead, ...body].reduce((line, { text }) => line + text, '').trimEnd();
}
