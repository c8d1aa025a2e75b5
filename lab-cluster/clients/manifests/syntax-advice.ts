// Explains why kubectl cannot parse a document: the line, the mistake, and a quick fix if the correction is clear. Pure functions.
import { encodingProblem } from '../../base/text/file-text.ts';
import { offsetOfLine, startOfLine } from '../kubectl/yaml-text.ts';
import type { Range } from './field-ranges.ts';
import { indentationAdvice } from './indentation-advice.ts';
import type { Problem, SyntaxAdvice } from './manifest-types.ts';

interface Failure {
  /** The error message of kubectl. */
  readonly problem: string;
  readonly line: number | undefined;
}

/** Names of lists, by a field that their items typically have. */
const LIST_BY_ITEM_FIELD: readonly (readonly [field: string, list: string])[] = [
  ['image', 'containers'],
  ['containerPort', 'ports'],
  ['targetPort', 'ports'],
  ['port', 'ports'],
  ['protocol', 'ports'],
  ['mountPath', 'volumeMounts'],
  ['value', 'env'],
];

/** Finds characters that YAML does not allow. They often cause all other errors in the document. */
export function characterProblem(text: string, failure: Failure): Problem | undefined {
  const start = startOfLine(text, failure.line ?? 0);
  const advice = copiedSpacesAdvice(text) ?? tabAdvice(text, start) ?? fenceAdvice(text, start);
  return advice && problemOf(text, start, failure, advice);
}

/** With non-breaking spaces a document may still be valid YAML, but with other keys than it seems to have. */
export function copiedSpacesProblem(text: string): Problem | undefined {
  const advice = copiedSpacesAdvice(text);
  return advice?.range && { ...advice.range, severity: 'error', code: 'yaml', message: advice.message, fixes: advice.fixes };
}

export function syntaxProblem(text: string, failure: Failure): Problem {
  const invalid = encodingProblem(text);
  if (invalid !== undefined) {
    // The lines of a rendered document are not those of its template.
    const message = `${invalid.message.replace(/^line \d+/, 'This text')}.`;
    return { start: invalid.offset, end: invalid.offset + 1, severity: 'error', code: 'yaml', message, fixes: [] };
  }
  const start = startOfLine(text, failure.line ?? 0);
  const words = validValuesOf(failure);
  const advice =
    quoteAdvice(text, words) ??
    spaceAdvice(text, start, words) ??
    colonAdvice(text, start) ??
    listAdvice(text, start, words) ??
    indentationAdvice(text, start);
  return problemOf(text, start, failure, advice);
}

function validValuesOf({ problem }: Failure): string {
  return problem.replace(/^error converting YAML to JSON: /, '').replace(/line \d+: /, '');
}

function problemOf(text: string, start: number, failure: Failure, advice: SyntaxAdvice | undefined): Problem {
  const words = validValuesOf(failure);
  const range = advice?.range ?? firstWord(text, start);
  const message = advice === undefined ? `This document cannot be read: ${words}` : `${advice.message} (${words})`;
  return { ...range, severity: 'error', code: 'yaml', message, fixes: advice?.fixes ?? [] };
}

function lineAt(text: string, start: number): string {
  return /[^\r\n]*/.exec(text.slice(start, start + 2000))?.[0] ?? '';
}

/** Text copied from web pages may contain non-breaking spaces as indentation. */
const COPIED_SPACES = /\u00a0(?<=(?:^|:)[ ]*\u00a0)[ \u00a0]*/m;

function copiedSpacesAdvice(text: string): SyntaxAdvice | undefined {
  const found = COPIED_SPACES.exec(text);
  if (found === null) return undefined;
  const changes = [...text.matchAll(new RegExp(COPIED_SPACES, 'gm'))].map((match) => {
    return { start: match.index, end: match.index + match[0].length, text: ' '.repeat(match[0].length) };
  });
  return {
    message: 'These are non-breaking spaces, probably copied from a web page. YAML needs ordinary spaces.',
    range: { start: found.index, end: found.index + found[0].length },
    fixes: [{ title: 'Replace the non-breaking spaces of this document', changes }],
  };
}

function tabAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const line = lineAt(text, start);
  const indent = /^[ \t]*/.exec(line)?.[0] ?? '';
  if (!indent.includes('\t')) return undefined;
  const isBlank = indent.length === line.length;
  const change = { start, end: start + indent.length, text: isBlank ? '' : indent.replaceAll('\t', '  ') };
  const title = isBlank ? 'Remove the tab' : 'Replace tabs with spaces';
  const message = 'YAML does not allow tabs for indentation: use spaces.';
  return { message, range: { start, end: start + indent.length }, fixes: [{ title, changes: [change] }] };
}

/** The ``` line around a Markdown example, which was copied with the example. */
function fenceAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const line = lineAt(text, start);
  if (!/^[ ]*(?:```|~~~)/.test(line)) return undefined;
  const newline = text.indexOf('\n', start);
  const change = { start, end: newline < 0 ? text.length : newline + 1, text: '' };
  return {
    message: 'This line belongs to Markdown and not to the manifest.',
    range: { start, end: start + line.length },
    fixes: [{ title: 'Remove the line', changes: [change] }],
  };
}

/** Finds an unclosed quote. The parser reports it only at the end of the text. */
function quoteAdvice(text: string, words: string): SyntaxAdvice | undefined {
  if (!words.includes('found unexpected end of stream')) return undefined;
  const open = /^[^"'#\n]*[:[,-][ ]*(["'])(?:(?!\1)[^\n])*$/m.exec(text);
  if (open === null) return undefined;
  const start = open.index + open[0].indexOf(open[1] ?? '');
  return { message: 'This quote is never closed.', range: { start, end: open.index + open[0].trimEnd().length }, fixes: [] };
}

/** Finds a missing space as in `name:web`. The parser may report it one line later. */
function spaceAdvice(text: string, start: number, words: string): SyntaxAdvice | undefined {
  if (!/could not find expected ':'|mapping values are not allowed/.test(words)) return undefined;
  for (const lineStart of [start, offsetOfLine(text, start - 1)]) {
    const key = /^[ ]*(?:- +name|[A-Za-z][\w.-]*):(?=[^\s:/])/.exec(lineAt(text, lineStart))?.[0];
    if (key === undefined) continue;
    const at = lineStart + key.length;
    const name = key.replace(/^[ -]*/, '');
    const fixes = [{ title: `Insert a space after \`${name}\``, changes: [{ start: at, end: at, text: ' ' }] }];
    return { message: `A space is missing after \`${name}\`.`, range: { start: at - name.length, end: at }, fixes };
  }
  return undefined;
}

/** Finds a value with a colon, as in `note: Owner: team shop`. */
function colonAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const match = /^([ ]*(?:- +)*[^\s"'#{[&*!|>][^:#]*:[ ]+)([^\s"'#{[&*!|>%@`].*?)(?:[ ]+#.*|[ ]*)$/.exec(lineAt(text, start));
  const [, before = '', value = ''] = match ?? [];
  if (match === null || !/:(?: |$)/.test(value)) return undefined;
  const quoted = value.includes("'") ? JSON.stringify(value) : `'${value}'`;
  const range = { start: start + before.length, end: start + before.length + value.length };
  return {
    message: 'This value contains a colon followed by a space, so it needs quotes.',
    range,
    fixes: [{ title: 'Put the value in quotes', changes: [{ ...range, text: quoted }] }],
  };
}

/** Finds a list item directly in a map, where the line with the name of the list is missing. */
function listAdvice(text: string, start: number, words: string): SyntaxAdvice | undefined {
  const isItem = /^[ ]*- /.test(lineAt(text, start));
  if (!isItem || !/did not find expected key|block sequence entries are not allowed/.test(words)) return undefined;
  const item = text.slice(start).split(/\n[ \t]*(?:-[ \t]|#|\n)/)[0] ?? '';
  const list = LIST_BY_ITEM_FIELD.find(([field]) => new RegExp(`(?:^|[\\s-])${field}:`).test(item))?.[1];
  const example = list === undefined ? '' : `, probably \`${list}:\``;
  return { message: `This list item is directly in a map. The line with the name of its list is missing above it${example}.`, fixes: [] };
}

/** The first word of the line, up to a colon. For an empty line at the end, the last character of the text. */
function firstWord(text: string, lineStart: number): Range {
  const line = lineAt(text, lineStart);
  const word = /^([ \t]*)((?:- )?[^:#]*)/.exec(line);
  const start = lineStart + (word?.[1]?.length ?? 0);
  const end = start + (word?.[2]?.trimEnd().length ?? 0);
  if (end > start) return { start, end };
  const last = Math.max(0, text.trimEnd().length - 1);
  return lineStart >= last ? { start: offsetOfLine(text, last), end: last + 1 } : { start, end: Math.min(start + 1, text.length) };
}
