// Reads and writes the comments that switch warnings off: `# kubelab-ignore: NAME`, also with `-document` and `-file`.
// Pure.
import { Lexer } from 'yaml';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { namesIn } from '../../../base/causes/catalogue.ts';
import { coversName, ignorableNames, isIgnorable, nameInEntry } from '../../../base/causes/ignored.ts';
import { offsetOfLine } from '../../../clients/kubectl/yaml-text.ts';
import type { Range } from '../field-ranges.ts';
import type { Problem, TextChange } from '../manifest-types.ts';

export const MARK = 'kubelab-ignore';
/** A reason may follow the names, after ` -- ` or in brackets. */
const COMMENT = /kubelab-ignore(-[\w-]*)?(?::|(?=\s|$))((?:[\s,]*\w[\w-]*)*)/;

export const CHART_WARNINGS: readonly string[] = namesIn('chart');

export interface Switch {
  readonly name: string;
  /** A warning that begins in this range is off. */
  readonly covers: Range;
}

export interface Switches {
  readonly switches: readonly Switch[];
  /** Hints about names that no warning has. */
  readonly problems: readonly Problem[];
}

/** `starts` are the offsets of the documents, in order. */
export function switchesIn(text: string, starts: readonly number[]): Switches {
  const switches: Switch[] = [];
  const problems: Problem[] = [];
  if (!text.includes(MARK)) return { switches, problems };
  let index = 0;
  for (const { start, comment } of commentsWithMark(text, starts)) {
    const match = COMMENT.exec(comment);
    if (match === null) continue;
    const [whole, scope = '', list = ''] = match;
    const from = start + match.index;
    while ((starts[index + 1] ?? Infinity) <= start) index++;
    // A comment above the first `---`, or behind one, is about the document that follows.
    const own = text.startsWith('---', offsetOfLine(text, start)) && (starts[index] ?? 0) <= start ? index + 1 : index;
    const covers = rangeOfScope(text, scope, start, { start: starts[own] ?? 0, end: starts[own + 1] ?? text.length });
    const names = [...list.matchAll(/[\w-]+/g)];
    if (covers === undefined || names.length === 0) {
      const message = `This comment switches nothing off. Write ${MARK}, ${MARK}-document or ${MARK}-file, a colon, and the names of warnings.`;
      problems.push({ start: from, end: from + whole.length, severity: 'information', code: MARK, message, fixes: [] });
      continue;
    }
    for (const { 0: name, index: at } of names) {
      const offset = from + whole.length - list.length + at;
      const meant = ignorableNames.filter((each) => coversName(name, each));
      if (meant.length > 0) switches.push(...meant.map((each) => ({ name: each, covers })));
      else problems.push(unknownName(name, offset));
    }
  }
  return { switches, problems };
}

/** For an entry of `--ignore`. Undefined if its name exists. */
export function unknownNameHint(entry: string): string | undefined {
  const name = nameInEntry(entry);
  if (isIgnorable(name)) return undefined;
  const near = nearestName(name, ignorableNames);
  return `No warning has the name ${JSON.stringify(name)}.${near === undefined ? '' : ` Did you mean "${near}"?`}`;
}

/** Adds a comment above the line of `offset`. */
export function switchOffLine(text: string, offset: number, name: string): TextChange {
  const start = offset === 0 ? 0 : offsetOfLine(text, offset);
  const indent = /^ */.exec(text.slice(start, offset))?.[0] ?? '';
  return { start, end: start, text: `${indent}# ${MARK}: ${name}${text.includes('\r\n') ? '\r\n' : '\n'}` };
}

function unknownName(name: string, start: number): Problem {
  const range = { start, end: start + name.length };
  const near = nearestName(name, ignorableNames);
  const fixes = near === undefined ? [] : [{ title: `Change to \`${near}\``, changes: [{ ...range, text: near }] }];
  return { ...range, severity: 'information', code: MARK, message: unknownNameHint(name) ?? '', fixes };
}

/** Only the lexer can tell a comment from the text of a script. It reads just the documents that have the mark. */
function* commentsWithMark(
  text: string,
  starts: readonly number[],
): Generator<{ readonly start: number; readonly comment: string }> {
  const cuts = [0, ...starts.filter((start) => start > 0)];
  for (const [index, cut] of cuts.entries()) {
    const part = text.slice(cut, cuts[index + 1]);
    if (!part.includes(MARK)) continue;
    let start = cut;
    let isScalar = false;
    for (const token of new Lexer().lex(part)) {
      if (!isScalar && token.startsWith('#') && token.includes(MARK)) yield { start, comment: token };
      // The lexer announces documents and scalars with control characters that are not in the text.
      const isSignal: boolean = !isScalar && ['\u0002', '\u0018', '\u001f'].includes(token);
      isScalar = isSignal && token === '\u001f';
      if (!isSignal) start += token.length;
    }
  }
}

/**
 * A comment behind a field is about its line. A comment on a line of its own is about the next line with content.
 * Both also cover what is indented below that line.
 */
function rangeOfScope(text: string, scope: string, comment: number, document: Range): Range | undefined {
  if (scope === '-file') return { start: 0, end: text.length };
  if (scope === '-document') return document;
  if (scope !== '') return undefined;
  const start = comment === 0 ? 0 : offsetOfLine(text, comment);
  const content = /^( *)[^\s#].*/gm;
  content.lastIndex = start;
  const line = content.exec(text);
  if (line === null) return { start, end: start };
  const [own, indent = ''] = line;
  const isItem = /^ *- /.test(own);
  for (let next = content.exec(text); next !== null; next = content.exec(text)) {
    const depth = next[1]?.length ?? 0;
    // The items of a list may have the indentation of their key.
    if (depth < indent.length || (depth === indent.length && (isItem || !/^ *- /.test(next[0]))))
      return { start: line.index, end: next.index };
  }
  return { start: line.index, end: text.length };
}
