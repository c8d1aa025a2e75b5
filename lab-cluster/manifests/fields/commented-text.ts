// Writes notes into the text of a manifest file, as comments at the ends of their lines. It adds no line, so the line
// numbers in the notes stay true. Pure.
import { Lexer } from 'yaml';
import { isEqual } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import type { LineNote } from './field-types.ts';
import { createNoteGap } from './note-column.ts';

/** kubectl reads the same objects from the result as from `text`. */
export function commentedText(text: string, notes: readonly LineNote[]): string {
  const lines = text.split('\n').map((line) => line.replace(/\r$/, ''));
  const gapAfter = createNoteGap(notes.map(({ line }) => lines[line - 1]?.length ?? 0));
  const byLine = new Map(notes.map(({ line, note }) => [line, note]));
  let [result, done, line] = ['', 0, 1];
  for (const { start, text: document } of splitDocuments(text)) {
    const before = text.slice(done, start);
    const first = line + breaksIn(before);
    const commented = commentedDocument(document, (index) => byLine.get(first + index), gapAfter);
    // The places for comments come from another parser than kubectl's, so kubectl's has the last word.
    result += before + (readsAlike(document, commented) ? commented : document);
    [done, line] = [start + document.length, first + breaksIn(document)];
  }
  return result + text.slice(done);
}

function commentedDocument(
  text: string,
  noteAt: (index: number) => string | undefined,
  gapAfter: (lineLength: number) => number,
): string {
  const { unfinished, comments } = lineFacts(text);
  let waiting: string | undefined;
  const lines = text.split('\n').map((whole, index) => {
    const note = waiting ?? noteAt(index);
    waiting = unfinished.has(index) ? note : undefined;
    const comment = comments.get(index) ?? '';
    if (note === undefined || waiting !== undefined || comment.includes(note) || isForTools(comment)) return whole;
    const line = whole.replace(/\r$/, '');
    return `${line}${' '.repeat(gapAfter(line.length))}# ${note}${whole.slice(line.length)}`;
  });
  return lines.join('\n');
}

/** Programs read such a comment to the end of its line: `kubelab-ignore: NAME`, or the JSON marker of Flux. */
function isForTools(comment: string): boolean {
  return /^#\s*(?:[{+$]|[\w-]+:\s*\S)/.test(comment);
}

/** `unfinished` has the lines that end inside a scalar. A note of such a line waits for the scalar's last line. */
function lineFacts(text: string): { readonly unfinished: Set<number>; readonly comments: Map<number, string> } {
  const [unfinished, comments] = [new Set<number>(), new Map<number, string>()];
  let line = 0;
  let isScalar = false;
  for (const token of new Lexer().lex(text)) {
    const breaks = breaksIn(token);
    if (isScalar || /^["']/.test(token)) for (let passed = 0; passed < breaks; passed++) unfinished.add(line + passed);
    else if (token.startsWith('#')) comments.set(line, token);
    // The lexer announces each plain or block scalar with this control character.
    isScalar = token === '\x1f';
    line += breaks;
  }
  return { unfinished, comments };
}

function breaksIn(text: string): number {
  return text.split('\n').length - 1;
}

function readsAlike(one: string, other: string): boolean {
  const [left, right] = [readDocument(one), readDocument(other)];
  return left.ok && right.ok && isEqual(left.value, right.value);
}
