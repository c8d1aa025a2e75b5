// Splits a YAML file into its documents, and detects files that are not text.

export interface Segment {
  /** Offset of the document's first line, after the `---` above it. */
  readonly start: number;
  readonly text: string;
}

/** kubectl ends a document at a line with only `---` and perhaps a comment. Neither `...` nor `--- text` ends one. */
const SEPARATOR = /^---[ \t\r\f\v]*(?:#[^\n]*)?(?:\n|$)/gm;

/**
 * The documents that kubectl finds, without those that have only comments and blank lines. Models
 * apimachinery/pkg/util/yaml/decoder.go.
 */
export function splitDocuments(text: string): readonly Segment[] {
  const stream = splitJsonStream(text);
  if (stream !== undefined) return stream;
  const segments: Segment[] = [];
  let start = 0;
  const push = (end: number): void => {
    const body = text.slice(start, end);
    if (!isBlank(body)) segments.push({ start, text: body });
  };
  for (const match of text.matchAll(SEPARATOR)) {
    push(match.index);
    start = match.index + match[0].length;
  }
  push(text.length);
  return segments;
}

/**
 * The reader that splits documents for kubectl and Helm ends every line, also the last. That changes only the value of
 * a block scalar.
 */
export function withLastLineEnded(text: string): string {
  return !text.endsWith('\n') && /[|>][-+\d]*[ \t]*[#\r\n]/.test(text) ? `${text}\n` : text;
}

/**
 * kubectl also reads JSON objects that follow each other, as jq prints them. Undefined if the text is not such a
 * stream.
 */
function splitJsonStream(text: string): readonly Segment[] | undefined {
  if (!/^\s*\{\s*"/.test(text)) return undefined;
  const starts: number[] = [];
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const sign = text.charAt(at);
    if (isInString && sign === '\\') at++;
    else if (depth === 0 && !'{ \t\r\n'.includes(sign)) return undefined;
    else if (sign === '"') isInString = !isInString;
    else if (!isInString && sign === '{' && depth++ === 0) starts.push(at);
    else if (!isInString && sign === '}') depth--;
  }
  return starts.length < 2
    ? undefined
    : starts.map((start, index) => ({ start, text: text.slice(start, starts[index + 1]) }));
}

/**
 * True for text with only comments and white space. A line with a tab does not count, because YAML does not allow it.
 */
function isBlank(text: string): boolean {
  return !/(?:^|\n)[ ]*(?:[^ #\r\n]|\r(?!\n))/.test(text);
}

/** Longer texts are not checked while the user types. They can still be applied. */
export const maxCheckedCharacters = 2_000_000;

/** True if the text has a NUL or many control characters. */
export function isBinary(text: string): boolean {
  const sample = text.slice(0, 20_000);
  let odd = 0;
  for (let index = 0; index < sample.length; index++) {
    const code = sample.charCodeAt(index);
    if (code === 0) return true;
    if ((code < 32 && code !== 9 && code !== 10 && code !== 13 && code !== 12) || code === 0xfffd) odd += 1;
  }
  return odd > 10 && odd > sample.length / 100;
}

export function offsetOfLine(text: string, offset: number): number {
  return text.lastIndexOf('\n', offset - 1) + 1;
}

/** Offset at which line `line` begins, counted from 0. If there are fewer lines, the offset of the last one. */
export function startOfLine(text: string, line: number): number {
  let start = 0;
  for (let passed = 0; passed < line; passed++) {
    const newline = text.indexOf('\n', start);
    if (newline < 0) break;
    start = newline + 1;
  }
  return start;
}
