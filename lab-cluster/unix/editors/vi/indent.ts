// Measures and changes the indent of lines in vi, and finds the indent that a line of YAML should have.
import { indentOf, isBlank } from '../characters.ts';
import type { Editor } from './editor.ts';
import { checkSize } from './failure.ts';
import { lineCells } from './region.ts';

const COMMENT = /^\s*#/;
const ITEM = /^\s*-(?: |$)/;
const ITEM_WITH_VALUE = /^\s*- /;
const ENTRY = /^\s*(?![\s#]).*?:(?: |$)/;
const OPENS_BLOCK = /[{[:]$|[:-] [|>][+-]?(?:\s+#.*|\s*)$/;

export function indentWidth(ed: Editor, line: number): number {
  return lineCells(ed, indentOf(ed.line(line)));
}

/** Blanks from one cell to another, with tabs unless `expandtab` is set. */
export function blanksBetween(ed: Editor, from: number, to: number): string {
  checkSize(to);
  const { tabstop, expandtab } = ed.options;
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return tabs <= 0 ? ' '.repeat(Math.max(0, to - from)) : '\t'.repeat(tabs) + ' '.repeat(to % tabstop);
}

export function withIndent(ed: Editor, line: string, width: number): string {
  return blanksBetween(ed, 0, Math.max(0, width)) + line.slice(indentOf(line).length);
}

/** The width after some shifts, to the left if they are negative. */
export function shiftedWidth(
  ed: Editor,
  width: number,
  shifts: number,
  { rounds = ed.options.shiftround } = {},
): number {
  const step = ed.shiftWidth;
  const from = rounds ? (shifts < 0 ? Math.ceil(width / step) : Math.floor(width / step)) * step : width;
  return Math.max(0, from + shifts * step);
}

export function indentsYaml({ features, options }: Editor): boolean {
  return features.indent && options.filetype === 'yaml';
}

/** Gives the results of Vim's indent for YAML, which only guesses from the lines above. */
export function yamlIndent(ed: Editor, line: number): number {
  const text = ed.line(line);
  let above = textAbove(ed, line);
  if (above < 0) return 0;
  const nearest = indentWidth(ed, above);
  if (COMMENT.test(text) && COMMENT.test(ed.line(line - 1))) return nearest;
  if (/^\s*[\]}]/.test(text)) return indentWidth(ed, outerLine(ed, line, indentWidth(ed, line)));
  while (above >= 0 && COMMENT.test(ed.line(above))) above = textAbove(ed, above);
  if (above < 0) return nearest;
  const [previous, width] = [ed.line(above), indentWidth(ed, above)];
  if (OPENS_BLOCK.test(previous)) return width + ed.shiftWidth;
  const kind = [ITEM, ENTRY].find((pattern) => pattern.test(text));
  if (kind === undefined)
    return width + (ITEM_WITH_VALUE.test(previous) ? 2 : ENTRY.test(previous) ? ed.shiftWidth : 0);
  let sibling = outerLine(ed, line, indentWidth(ed, line) + 1);
  while (sibling >= 0 && !kind.test(ed.line(sibling))) sibling = outerLine(ed, sibling, indentWidth(ed, sibling));
  if (sibling < 0) return indentWidth(ed, line);
  return indentWidth(ed, sibling) + (kind === ENTRY && ITEM_WITH_VALUE.test(ed.line(sibling)) ? 2 : 0);
}

function textAbove(ed: Editor, line: number): number {
  let above = line - 1;
  while (above >= 0 && isBlank(ed.line(above))) above--;
  return above;
}

/** The nearest line above that is a comment, or is indented less than `width`. */
function outerLine(ed: Editor, line: number, width: number): number {
  let above = textAbove(ed, line);
  while (above >= 0 && indentWidth(ed, above) >= width && !COMMENT.test(ed.line(above))) above = textAbove(ed, above);
  return above;
}
