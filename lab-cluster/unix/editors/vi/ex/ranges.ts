// Reads the addresses before an ex command, such as `%`, `'<,'>` and `/spec/;+3`.
import type { Editor } from '../editor.ts';
import { markPosition } from '../motions.ts';
import { splitPattern } from '../pattern.ts';
import { searchFrom, usePattern } from '../search.ts';

export function readRange(ed: Editor, text: string): { readonly lines: readonly number[]; readonly rest: string } {
  if (text.startsWith('%')) return { lines: [0, ed.lastLine], rest: text.slice(1).trimStart() };
  const lines: number[] = [];
  for (let rest = text; ; rest = rest.slice(1).trimStart()) {
    const address = readAddress(ed, rest);
    rest = address.rest;
    const continues = /^[,;]/.test(rest);
    if (address.line !== undefined || continues || lines.length > 0) lines.push(address.line ?? ed.cursor.line);
    if (!continues) return { lines: lines.slice(-2), rest };
    if (rest.startsWith(';')) ed.cursor = ed.clamped({ ...ed.cursor, line: lines.at(-1) ?? 0 });
  }
}

export function readAddress(ed: Editor, text: string): { readonly line: number | undefined; readonly rest: string } {
  const [base = ''] = /^(?:\d+|[.$/?]|'.)/.exec(text) ?? [];
  let rest = text.slice(base.length);
  let line: number | undefined;
  if (base === '/' || base === '?') {
    const [pattern, after = ''] = splitPattern(rest, base);
    const isForward = base === '/';
    const from = isForward ? ed.endOf(ed.cursor.line) : { line: ed.cursor.line, column: 0 };
    [line, rest] = [searchFrom(ed, usePattern(ed, pattern, isForward), from, { isForward }).line, after];
  } else if (base.startsWith("'")) line = markPosition(ed, base.charAt(1)).line;
  else if (base !== '') line = base === '.' ? ed.cursor.line : base === '$' ? ed.lastLine : Number(base) - 1;
  for (
    let found = /^\s*(?:([+-])(\d*)|(\d+))/.exec(rest);
    found !== null;
    found = /^\s*(?:([+-])(\d*)|(\d+))/.exec(rest)
  ) {
    line = (line ?? ed.cursor.line) + (found[1] === '-' ? -1 : 1) * Number(found[2] || found[3] || 1);
    rest = rest.slice(found[0].length);
  }
  return { line, rest: rest.trimStart() };
}
