// The text objects of vi: words, quotes, brackets and paragraphs, as in `ciw` and `dap`.
import { indentOf, isBlank, previousColumn, withoutTrailingBlanks } from '../characters.ts';
import { unpairedBracket } from './brackets.ts';
import type { Editor } from './editor.ts';
import { notSimulated, refuse } from './failure.ts';
import type { Target } from './motions.ts';
import { isBefore, type Position } from './text.ts';
import { Walker } from './words.ts';

export interface Span extends Target {
  readonly from: Position;
}

interface Wanted {
  /** `a` instead of `i`. */
  readonly isAround: boolean;
  readonly times: number;
}

const BRACKETS = ['()b', '[]', '{}B', '<>'];

export function textObject(ed: Editor, key: string, wanted: Wanted): Span {
  if (key === 'w' || key === 'W') return words(ed, new Walker(ed, ed.cursor, { isBig: key === 'W' }), wanted);
  if (key === 'p') return paragraph(ed, wanted);
  if ('"\'`'.includes(key)) return quote(ed, key, wanted);
  const [open, close = ''] = BRACKETS.find((keys) => keys.includes(key)) ?? '';
  if (open !== undefined) return brackets(ed, open, close, wanted);
  return key === 's' || key === 't' ? notSimulated('sentences and tags as text objects') : refuse();
}

function words(ed: Editor, walker: Walker, { isAround, times }: Wanted): Span {
  const extended = ed.visual !== undefined && isBefore(ed.visual.anchor, ed.cursor) ? ed.visual.anchor : undefined;
  const fail = (): never => {
    ed.moveTo(walker.position);
    refuse();
  };
  let kind: Target['kind'] = 'inclusive';
  let wantsBlanks = false;
  if (extended === undefined) walker.toStartOfRun();
  let from = extended ?? walker.position;
  if (extended === undefined && (walker.kind === 'blank') === isAround) {
    if (!walker.toWordEnd({ staysAtEnd: true, stopsInEmptyLine: true })) fail();
  } else if (extended === undefined) {
    walker.toNextWord({ stopsAtLineEnd: true });
    walker.backwardToCharacter();
    wantsBlanks = isAround;
  }
  for (let left = extended === undefined ? times - 1 : times; left > 0; left--) {
    kind = 'inclusive';
    if (walker.forwardToCharacter() === 'nothing') fail();
    if ((walker.kind === 'blank') !== isAround) {
      if (!walker.toNextWord({ stopsAtLineEnd: true }) && left > 1) fail();
      if (walker.column === 0) kind = 'exclusive';
      else walker.backward();
    } else if (!walker.toWordEnd({ staysAtEnd: true, stopsInEmptyLine: true })) fail();
  }
  if (wantsBlanks && (walker.kind !== 'blank' || kind === 'exclusive')) {
    const column = withoutTrailingBlanks(ed.line(from.line).slice(0, from.column)).length;
    if (column > 0) from = { line: from.line, column };
  }
  return { from, to: walker.position, kind };
}

function paragraph(ed: Editor, { isAround, times }: Wanted): Span {
  const isEmpty = (line: number): boolean => isBlank(ed.line(line));
  const endOfRun = (first: number, direction: number): number => {
    let line = first;
    while (line + direction >= 0 && line + direction <= ed.lastLine && isEmpty(line + direction) === isEmpty(first))
      line += direction;
    return line;
  };
  let first = endOfRun(ed.cursor.line, -1);
  let last = first - 1;
  const runs = isAround ? times * 2 : times;
  for (let run = 1; run <= runs; run++) {
    if (last < ed.lastLine) last = endOfRun(last + 1, 1);
    else if (!isAround || run < runs || isEmpty(first)) refuse();
  }
  if (isAround && !isEmpty(first) && !isEmpty(last) && first > 0) first = endOfRun(first - 1, -1);
  return { from: { line: first, column: 0 }, to: { line: last, column: 0 }, kind: 'lines' };
}

function quote(ed: Editor, sign: string, { isAround, times }: Wanted): Span {
  const { line, column } = ed.cursor;
  const text = ed.line();
  const quotes = [...text.matchAll(/\\.|["'`]/g)].filter(([found]) => found === sign).map(({ index }) => index);
  const own = quotes.indexOf(column);
  const first = own >= 0 ? own - (own % 2) : Math.max(0, quotes.filter((at) => at < column).length - 1);
  let [start, end] = [quotes[first] ?? refuse(), (quotes[first + 1] ?? refuse()) + 1];
  if (isAround) {
    const blanks = indentOf(text.slice(end)).length;
    if (blanks > 0) end += blanks;
    else start = withoutTrailingBlanks(text.slice(0, start)).length;
  } else if (times < 2) [start, end] = [start + 1, end - 1];
  if (start === end) return { from: { line, column: start }, to: { line, column: end }, kind: 'exclusive' };
  return { from: { line, column: start }, to: { line, column: previousColumn(text, end) }, kind: 'inclusive' };
}

function brackets(ed: Editor, open: string, close: string, { isAround, times }: Wanted): Span {
  const inIndent = open === '{' && ed.cursor.column < ed.firstWord(ed.cursor.line).column;
  const origin = inIndent ? ed.firstWord(ed.cursor.line) : ed.cursor;
  let start = ed.characterAt(origin) === open ? origin : unpairedBracket(ed, origin, open, close);
  const isInside = start !== undefined;
  start ??= nextBracket(ed, origin, open, close);
  for (let level = 1; level < times; level++)
    start = isInside ? (unpairedBracket(ed, start, open, close) ?? refuse()) : nextBracket(ed, start, open, close);
  const end = unpairedBracket(ed, start, close, open) ?? refuse();
  if (isAround) return { from: start, to: end, kind: 'inclusive' };
  const [from, to] = [new Walker(ed, start), new Walker(ed, end)];
  from.forwardToCharacter();
  if (end.line > start.line && indentOf(ed.line(end.line)).length === end.column) {
    const last = ed.visual === undefined ? { line: end.line, column: 0 } : ed.endOf(end.line - 1);
    return { from: from.position, to: last, kind: 'exclusive' };
  }
  to.backwardToCharacter();
  return isBefore(to, from)
    ? { from: from.position, to: from.position, kind: 'exclusive' }
    : { from: from.position, to: to.position, kind: 'inclusive' };
}

/** Outside all brackets, the next pair counts. */
function nextBracket(ed: Editor, from: Position, open: string, close: string): Position {
  const walker = new Walker(ed, from);
  for (let depth = 0; walker.forward() !== 'nothing';) {
    if (walker.character === close) depth++;
    else if (walker.character === open && depth-- === 0) return walker.position;
  }
  refuse();
}
