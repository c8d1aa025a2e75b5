// Splits a template into its actions and their words. Unlike the engine, it accepts any text, because the user is still
// typing.
import type { Range } from '../../validation/field-ranges.ts';

export interface Word extends Range {
  /** A chain is `.a.b`, `$x.a` or `.` alone. */
  readonly type: 'chain' | 'string' | 'other';
  readonly text: string;
}

export interface Action extends Range {
  readonly words: readonly Word[];
}

const WORD =
  /\s*(?:(-?\}\}|(?=\{\{)|$)|(\$\w*(?:\.\w*)*|(?:\.\w*)+)|("(?:[^"\\\n]|\\.)*"|`[^`]*`|"[^"\n}]*?(?=\s*-?\}\}|\n|$))|(\/\*[^]*?(?:\*\/|$))|'(?:[^'\\\n]|\\.)*'|\d[\w.]*|\w+|:=|\S)/y;

export function actionsIn(text: string): readonly Action[] {
  const actions: Action[] = [];
  for (let start = text.indexOf('{{'); start >= 0; start = text.indexOf('{{', WORD.lastIndex)) {
    const words: Word[] = [];
    WORD.lastIndex = start + (/^-\s/.test(text.slice(start + 2, start + 4)) ? 3 : 2);
    for (let match = WORD.exec(text); match !== null && match[1] === undefined; match = WORD.exec(text)) {
      const word = match[0].trimStart();
      const type = match[2] !== undefined ? 'chain' : match[3] !== undefined ? 'string' : 'other';
      if (match[4] === undefined)
        words.push({ type, text: word, start: WORD.lastIndex - word.length, end: WORD.lastIndex });
    }
    actions.push({ start, end: WORD.lastIndex, words });
  }
  return actions;
}

/** The text between the quotes, with its range. */
export function insideQuotes({ text, start, end }: Word): Range & { readonly text: string } {
  const closing = text.length > 1 && text.endsWith(text.charAt(0)) ? 1 : 0;
  return { text: text.slice(1, text.length - closing), start: start + 1, end: end - closing };
}
