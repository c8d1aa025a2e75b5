// The part of the text on which an operator of vi works, and how a selection becomes one.
import { cellAt, columnAt, nextColumn } from '../characters.ts';
import type { Editor } from './editor.ts';
import type { Clip, Shape } from './registers.ts';
import { inOrder, type Position } from './text.ts';

export interface Region {
  readonly shape: Shape;
  readonly start: Position;
  /** Of characters: the place behind the last one. Otherwise only its line counts. */
  readonly end: Position;
  /** Of a block: its first cell and the one behind it, which is infinite after `$`. */
  readonly left?: number;
  readonly right?: number;
}

export function lineRegion(first: number, last: number): Region {
  return { shape: 'lines', start: { line: first, column: 0 }, end: { line: last, column: 0 } };
}

export function linesOf(ed: Editor, { start, end }: Region): string[] {
  return ed.text.lines.slice(start.line, end.line + 1);
}

export function selectedRegion(ed: Editor, { shape, anchor }: NonNullable<Editor['visual']>): Region {
  const [start, last] = inOrder(shape === 'lines' ? { line: anchor.line, column: 0 } : anchor, ed.cursor);
  if (shape !== 'block') return { shape, start, end: ed.after(last) };
  const left = Math.min(ed.cellAt(start), ed.cellAt(last));
  const right =
    ed.wantedCell === Number.POSITIVE_INFINITY
      ? ed.wantedCell
      : Math.max(ed.lastCellAt(start), ed.lastCellAt(last)) + 1;
  return {
    shape,
    start: { line: start.line, column: columnAt(ed.line(start.line), left, ed.options.tabstop) },
    end: last,
    left,
    right,
  };
}

/** The text before, in and behind a block. A tab or wide character that an edge divides becomes spaces. */
export function splitAtBlock(
  ed: Editor,
  line: string,
  { left = 0, right = left }: Pick<Region, 'left' | 'right'>,
): [string, string, string] {
  const { tabstop } = ed.options;
  let text = line;
  for (const edge of [left, right]) {
    const column = columnAt(text, edge, tabstop);
    const [from, next] = [cellAt(text, column, tabstop), nextColumn(text, column)];
    if (column < text.length && from < edge)
      text = text.slice(0, column) + ' '.repeat(cellAt(text, next, tabstop) - from) + text.slice(next);
  }
  const [from, to] = [columnAt(text, left, tabstop), columnAt(text, right, tabstop)];
  return [text.slice(0, from), text.slice(from, to), text.slice(to)];
}

export function lineCells(ed: Editor, line: string): number {
  return cellAt(line, line.length, ed.options.tabstop);
}

export function clipOf(ed: Editor, region: Region): Clip {
  const { shape, start, end, left = 0, right = 0 } = region;
  const lines = linesOf(ed, region);
  if (shape === 'lines') return { shape, lines };
  if (shape === 'characters') {
    const cut = lines.map((line, index) =>
      line.slice(index === 0 ? start.column : 0, index === lines.length - 1 ? end.column : undefined),
    );
    return { shape, lines: cut };
  }
  const width =
    (Number.isFinite(right) ? right : lines.reduce((most, line) => Math.max(most, lineCells(ed, line)), left)) - left;
  const part = (line: string): string =>
    lineCells(ed, line) < left
      ? ' '.repeat(Number.isFinite(right) ? width : width + 1)
      : splitAtBlock(ed, line, region)[1];
  return { shape, lines: lines.map(part), width };
}

/** Replaces the text of the region in each line. */
export function mapRegion(ed: Editor, region: Region, change: (text: string) => string): void {
  const { shape, start, end } = region;
  const lines = linesOf(ed, region).map((line, index, all) => {
    if (shape === 'lines') return change(line);
    const [from, to] = [index === 0 ? start.column : 0, index === all.length - 1 ? end.column : line.length];
    const parts =
      shape === 'block' ? splitAtBlock(ed, line, region) : [line.slice(0, from), line.slice(from, to), line.slice(to)];
    const [before = '', inside = '', after = ''] = parts;
    const changed = change(inside);
    return changed === inside ? line : before + changed + after;
  });
  ed.replaceLines(start.line, lines.length, lines);
}
