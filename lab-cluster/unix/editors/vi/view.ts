// Decides which lines of the text the screen of vi shows, and scrolls.
import type { Editor } from './editor.ts';
import { refuse } from './failure.ts';
import { lineCells } from './region.ts';

export function textRows(ed: Editor): number {
  return ed.host.size.rows - 1;
}

export function gutterWidth({ options, lastLine }: Editor): number {
  return options.number || options.relativenumber ? Math.max(3, String(lastLine + 1).length) + 1 : 0;
}

export function textColumns(ed: Editor): number {
  return Math.max(1, ed.host.size.columns - gutterWidth(ed));
}

function rowsOfLine(ed: Editor, line: number): number {
  return ed.options.wrap
    ? Math.max(1, Math.ceil((lineCells(ed, ed.line(line)) + Number(ed.options.list)) / textColumns(ed)))
    : 1;
}

function scrollMargin(ed: Editor): number {
  return Math.min(ed.options.scrolloff, (textRows(ed) - 1) >> 1);
}

/** The last line that the screen shows completely. */
export function bottomLine(ed: Editor): number {
  let line = ed.view.top;
  let used = rowsOfLine(ed, line);
  while (line < ed.lastLine && used + rowsOfLine(ed, line + 1) <= textRows(ed)) used += rowsOfLine(ed, ++line);
  return line;
}

/** The top line with which the lines down to `last` fill the rows. */
function topAbove(ed: Editor, last: number, rows: number): number {
  let line = last;
  let used = rowsOfLine(ed, line);
  while (line > 0 && used + rowsOfLine(ed, line - 1) <= rows) used += rowsOfLine(ed, --line);
  return line;
}

/** Scrolls as little as possible. After a far jump, the line comes to the middle. */
export function showLine(ed: Editor, line = ed.cursor.line): void {
  const { view } = ed;
  const [rows, margin] = [textRows(ed), scrollMargin(ed)];
  view.top = Math.min(view.top, ed.lastLine);
  const [first, last] = [Math.max(0, line - margin), Math.min(ed.lastLine, line + margin)];
  const below = last - bottomLine(ed);
  if (first >= view.top && below <= 0) return;
  const isFar = first < view.top ? view.top - first >= (rows >> 1) - 1 : below > rows >> 1;
  if (isFar) view.top = Math.min(topAbove(ed, line, (rows + 1) >> 1), topAbove(ed, ed.lastLine, rows));
  else view.top = first < view.top ? first : Math.min(line, topAbove(ed, last, rows));
}

/** `zt`, `zz` and `zb`. */
export function placeLine(ed: Editor, place: 'top' | 'middle' | 'bottom'): void {
  const rows =
    place === 'top'
      ? 1 + scrollMargin(ed)
      : place === 'middle'
        ? (textRows(ed) + 1) >> 1
        : textRows(ed) - scrollMargin(ed);
  ed.view.top = topAbove(ed, ed.cursor.line, rows);
}

/** The line nearest to the given one in which the cursor can stand without a scroll. */
export function lineInView(ed: Editor, line: number): number {
  const [{ top }, bottom, margin] = [ed.view, bottomLine(ed), scrollMargin(ed)];
  return Math.min(
    Math.max(line, top === 0 ? 0 : top + margin),
    bottom === ed.lastLine ? bottom : Math.max(top, bottom - margin),
  );
}

/** Ctrl-E and Ctrl-Y. */
export function scrollLines(ed: Editor, lines: number): void {
  ed.view.top = Math.max(0, Math.min(ed.view.top + lines, ed.lastLine));
  ed.wantedCell ??= ed.cursorCell;
  ed.cursor = ed.atCell(lineInView(ed, ed.cursor.line), ed.wantedCell);
}

/** Ctrl-F and Ctrl-B. */
export function scrollPages(ed: Editor, pages: number): void {
  const { view } = ed;
  if (view.top === (pages > 0 ? ed.lastLine : 0)) refuse();
  const isAtEnd = pages > 0 && bottomLine(ed) === ed.lastLine;
  view.top = isAtEnd
    ? ed.lastLine
    : Math.max(0, Math.min(view.top + pages * Math.max(1, textRows(ed) - 2), ed.lastLine));
  ed.moveTo(ed.firstWord(lineInView(ed, pages > 0 ? view.top : bottomLine(ed))));
}

/** Ctrl-D and Ctrl-U. */
export function scrollWithCursor(ed: Editor, lines: number): void {
  const { view, cursor } = ed;
  if (cursor.line === (lines > 0 ? ed.lastLine : 0)) refuse();
  view.top = Math.max(0, Math.min(view.top + lines, Math.max(view.top, topAbove(ed, ed.lastLine, textRows(ed)))));
  ed.moveTo(ed.firstWord(lineInView(ed, cursor.line + lines)));
}
