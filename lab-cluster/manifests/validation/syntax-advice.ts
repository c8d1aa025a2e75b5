// Explains why kubectl cannot parse a document: the line, the mistake, and a quick fix if the correction is clear. Pure
// functions.
import { encodingProblem } from '../../base/text/file-text.ts';
import { counted } from '../../base/text/phrases.ts';
import { offsetOfLine, startOfLine } from '../../clients/kubectl/yaml-text.ts';
import type { Range } from './field-ranges.ts';
import { indentationAdvice } from './indentation-advice.ts';
import { linesOf, type Repair } from './layout/lines.ts';
import type { Problem, SyntaxAdvice, TextChange } from './manifest-types.ts';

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
  if (advice === undefined) return undefined;
  const { range, ...words } = advice;
  return range && { ...range, severity: 'error', code: 'yaml', ...words };
}

export function syntaxProblem(text: string, failure: Failure): Problem {
  const invalid = encodingProblem(text);
  if (invalid !== undefined) {
    // The lines of a rendered document are not those of its template.
    const message = `${invalid.message.replace(/^line \d+/, 'This text')}.`;
    return { start: invalid.offset, end: invalid.offset + 1, severity: 'error', code: 'yaml', message, fixes: [] };
  }
  const start = startOfLine(text, failure.line ?? 0);
  const words = parserMessage(failure);
  const advice =
    quoteAdvice(text, words) ??
    spaceAdvice(text, start, words) ??
    colonAdvice(text, start) ??
    listAdvice(text, start, words) ??
    indentationAdvice(text, start);
  return problemOf(text, start, failure, advice);
}

export function parserMessage({ problem }: Failure): string {
  return problem.replace(/^error converting YAML to JSON: /, '').replace(/line \d+: /, '');
}

function problemOf(text: string, start: number, failure: Failure, advice: SyntaxAdvice | undefined): Problem {
  const message = parserMessage(failure);
  const range = advice?.range ?? firstWord(text, start);
  const explanation =
    advice?.explanation ??
    advice?.message ??
    PARSER_ADVICE.find(([pattern]) => pattern.test(message))?.[1] ??
    `This is not valid YAML: ${message.replace(/^yaml: /, '')}.`;
  const full = advice === undefined ? `This document cannot be read: ${message}` : `${advice.message} (${message})`;
  return {
    ...range,
    severity: 'error',
    code: 'yaml',
    message: full,
    explanation,
    original: message,
    fixes: advice?.fixes ?? [],
  };
}

/** What usually causes an error of the parser, for when no repair is found. */
const PARSER_ADVICE: readonly (readonly [RegExp, string])[] = [
  [/document separator/, 'Write exactly `---` on this line, and move anything else to the next one.'],
  [/expected ',' or '\]'/, 'A list in brackets lacks a comma, a quote or its closing `]`, here or above.'],
  [/expected ',' or '\}'/, 'A map in braces lacks a comma, a quote or its closing `}`, here or above.'],
  [/expected node content/, 'A value is missing here. Add it, or close the bracket before it.'],
  [/could not find expected ':'/, 'Write this line as `key: value`, or indent it if it continues the text above.'],
  [
    /mapping values are not allowed/,
    'Line this key up with the one above, or add the colon that the line above lacks.',
  ],
  [
    /expected key|expected '-' indicator|sequence entries are not allowed/,
    'Line this up with the other fields of its map, or the other dashes of its list.',
  ],
  [
    /cannot start any token|alphabetic or numeric/,
    'This value starts with a character that is special in YAML. Put it in quotes.',
  ],
  [/unknown anchor/, 'Define this anchor above with `&`, or put the value in quotes.'],
  [/unknown escape|hexdecimal/, 'Write each backslash twice, or use single quotes.'],
  [/invalid map key/, 'YAML reads these braces as a map. Replace them with a value, or add quotes.'],
  [/unexpected end of stream/, 'A quote above is never closed. Add the closing quote.'],
];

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
  // In a block of text or in quotes, they may be part of the value.
  const isCertain = !/\s[|>][-+\d]*\s*(?:#|$)|["'][^"'\n]*\u00a0/m.test(text);
  return {
    message: 'These are non-breaking spaces, probably copied from a web page. YAML needs ordinary spaces.',
    explanation: 'Replace all non-breaking spaces with ordinary ones. They probably come from a web page.',
    range: { start: found.index, end: found.index + found[0].length },
    fixes: [{ title: 'Replace the non-breaking spaces of this document', changes, isCertain }],
  };
}

function tabAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const [repair] = tabRepairs(text, start);
  return (
    repair && {
      message: 'YAML does not allow tabs for indentation: use spaces.',
      explanation: repair.sentence,
      range: repair.range,
      fixes: [{ title: repair.title, changes: repair.changes }],
    }
  );
}

/**
 * The ways to replace the tabs in the indentation of the line at `start`. The author's editor may have shown them in
 * any width.
 */
export function tabRepairs(text: string, start: number): readonly Repair[] {
  const line = lineAt(text, start);
  const indent = /^[ \t]*(?:-[ \t]+)?/.exec(line)?.[0] ?? '';
  if (!indent.includes('\t')) return [];
  const range = { start, end: start + indent.length };
  const repair = (advice: string, changes: readonly TextChange[]): Repair => {
    return {
      sentence: `YAML does not allow tabs here. ${advice}.`,
      title: 'Replace tabs with spaces',
      range,
      changes,
      doubt: 0,
    };
  };
  if (line.trim() === '') return [{ ...repair('Remove the tab', [{ ...range, text: '' }]), title: 'Remove the tab' }];
  if (/-\s*\t/.test(indent))
    return [
      repair('Put a space after the dash', [{ ...range, text: indent.replace(/-.*/, '- ').replaceAll('\t', '  ') }]),
    ];
  // Below `|`, a tab after the indentation is part of the text.
  const tabs = [...text.slice(start).matchAll(/[|>][-+]?\r?\n( +)\S.*(?:\r?\n(?:\1.*)?$)*|^ *\t[ \t]*/gm)].filter(
    (match) => match[1] === undefined,
  );
  const everywhere = (tabs.length > 1 ? [2, 4, 8] : []).map((width) =>
    repair(
      `Replace each with ${width} spaces, in all ${tabs.length} lines`,
      tabs.map(({ 0: found, index }) => ({
        start: start + index,
        end: start + index + found.length,
        text: found.replaceAll('\t', ' '.repeat(width)),
      })),
    ),
  );
  const own = tabs[0]?.[0] ?? '';
  const above = linesOf(text.slice(0, start))
    .slice(-MAX_LINES_ABOVE)
    .flatMap((each) => [each.indent, each.column + 2, each.column]);
  const alone = [...new Set([own.replaceAll('\t', '  ').length, ...above.reverse()])].map((count) =>
    repair(count === 0 ? 'Remove the indentation' : `Indent this line with ${counted(count, 'space')}`, [
      { start, end: start + own.length, text: ' '.repeat(count) },
    ]),
  );
  return [...everywhere, ...alone];
}

const MAX_LINES_ABOVE = 30;

/** The ``` line around a Markdown example, which was copied with the example. */
function fenceAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const line = lineAt(text, start);
  if (!/^[ ]*(?:```|~~~)/.test(line)) return undefined;
  const newline = text.indexOf('\n', start);
  const change = { start, end: newline < 0 ? text.length : newline + 1, text: '' };
  return {
    message: 'This line belongs to Markdown and not to the manifest.',
    explanation: 'Remove this line. It belongs to Markdown, not to the manifest.',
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
  return {
    message: 'This quote is never closed.',
    explanation: 'This quote is never closed. Add the closing quote.',
    range: { start, end: open.index + open[0].trimEnd().length },
    fixes: [],
  };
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
    return {
      message: `A space is missing after \`${name}\`.`,
      explanation: `Add a space after \`${name}\`.`,
      range: { start: at - name.length, end: at },
      fixes,
    };
  }
  return undefined;
}

/** Finds a value with a colon, as in `note: Owner: team shop`. */
function colonAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const match = /^([ ]*(?:- +)*[^\s"'#{[&*!|>][^:#]*:[ ]+)([^\s"'#{[&*!|>%@`].*?)(?:[ ]+#.*|[ ]*)$/.exec(
    lineAt(text, start),
  );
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
  return {
    message: `This list item is directly in a map. The line with the name of its list is missing above it${example}.`,
    explanation: 'Line this dash up with the others of its list, or add the name of the list above.',
    fixes: [],
  };
}

/** The first word of the line, up to a colon. For an empty line at the end, the last character of the text. */
function firstWord(text: string, lineStart: number): Range {
  const line = lineAt(text, lineStart);
  const word = /^([ \t]*)((?:- )?[^:#]*)/.exec(line);
  const start = lineStart + (word?.[1]?.length ?? 0);
  const end = start + (word?.[2]?.trimEnd().length ?? 0);
  if (end > start) return { start, end };
  const last = Math.max(0, text.trimEnd().length - 1);
  return lineStart >= last
    ? { start: offsetOfLine(text, last), end: last + 1 }
    : { start, end: Math.min(start + 1, text.length) };
}
