// Reads the structure of YAML from its indentation alone, so that it also works for text that cannot be parsed.
import type { FieldPath, Range } from '../field-ranges.ts';
import type { Fix, TextChange } from '../manifest-types.ts';

/** A line that is neither blank nor a comment. It ends before trailing white space. */
export interface Line extends Range {
  /** The position among such lines. */
  readonly index: number;
  readonly indent: number;
  /** The column after the dash. Without a dash, it equals `indent`. */
  readonly column: number;
  /** The text from `column` on, without a comment. */
  readonly content: string;
  readonly key: string | undefined;
  /** The content after the key. */
  readonly value: string;
  /** It is part of a text that begins with `|` or `>`. */
  readonly isText: boolean;
}

/** A change that may repair the layout of a document. */
export interface Repair extends Fix {
  readonly sentence: string;
  /** The `message` of its problem, in place of the API server's. */
  readonly message?: string;
  readonly range: Range;
  /** How much better than another repair it must prove, in accepted fields. */
  readonly doubt: number;
  /** The repair is wrong if the field with this key then has a wrong type. */
  readonly retypes?: string | undefined;
}

/** A map or a list to which a line could belong. */
export interface Slot {
  readonly path: FieldPath;
  /** The line with its key or its dash. The top level has none. */
  readonly opener: Line | undefined;
  /** Its latest field or item, and the column of that. */
  child?: { readonly line: Line; readonly column: number; readonly isItem: boolean };
}

export const TEXT_START = /^[|>][-+\d]*$/;
/** Patterns take too long on a longer line, so it counts as text. */
const MAX_LINE_LENGTH = 2000;

export function linesOf(text: string): readonly Line[] {
  const lines: Line[] = [];
  let textColumn = Infinity;
  for (const { 0: whole, 1: spaces = '', 2: dash = '', index: start } of text.matchAll(
    /^( *)(?=[^\s#])(- +|-$)?.*/gm,
  )) {
    const isInText = spaces.length > textColumn;
    const [indent, column] = [spaces.length, spaces.length + (isInText ? 0 : dash.length)];
    const rest = whole.slice(column, MAX_LINE_LENGTH);
    const content = rest.replace(/ #[^"']*$/, '').trimEnd();
    const [head = '', key] =
      (isInText ? null : /^("[^"]*"|'[^']*'|[^\s"'{[][^\s]*?) *:(?:[ \t]+|$)/.exec(content)) ?? [];
    const value = content.slice(head.length);
    if (!isInText) textColumn = TEXT_START.test(value) ? (key === undefined ? indent : column) : Infinity;
    const place = { index: lines.length, start, end: start + whole.trimEnd().length, indent, column };
    lines.push({
      ...place,
      content,
      key: key?.replace(/^["']|["']$/g, ''),
      value,
      isText: isInText || whole.length > MAX_LINE_LENGTH,
    });
  }
  return lines;
}

export function hasDash({ indent, column }: Line): boolean {
  return column > indent;
}

/** The maps and lists that are open above a line, the innermost last. */
export function slotsAbove(lines: readonly Line[], { index }: Line): readonly Slot[] {
  const root: Slot = { path: [], opener: undefined };
  const open: Slot[] = [];
  const add = (line: Line, column: number, step: string | 0): void => {
    // A list may have the same indentation as its key.
    const isOutside = ({ path, opener = line }: Slot): boolean =>
      path.at(-1) === 0 ? column <= opener.indent : column < opener.column || (column === opener.column && step !== 0);
    while (open.length > 0 && isOutside(open.at(-1) ?? root)) open.pop();
    const parent = open.at(-1) ?? root;
    parent.child = { line, column, isItem: step === 0 };
    if (step === 0 || /^(?:&\S+)?$/.test(line.value)) open.push({ path: [...parent.path, step], opener: line });
  };
  for (const line of lines.slice(0, index)) {
    if (hasDash(line)) add(line, line.indent, 0);
    if (line.key !== undefined) add(line, line.column, line.key);
  }
  return [root, ...open];
}

/** The line, and those after it for as long as they pass the test. */
export function runFrom(lines: readonly Line[], first: Line, belongs: (line: Line) => boolean): readonly Line[] {
  const end = lines.findIndex((line) => line.index > first.index && !belongs(line));
  return lines.slice(first.index, end < 0 ? undefined : end);
}

/** The line with all that is nested in it. */
export function blockOf(lines: readonly Line[], first: Line): readonly Line[] {
  const takesItems = !hasDash(first) && first.value === '';
  return runFrom(
    lines,
    first,
    (line) => line.indent > first.indent || (takesItems && line.indent === first.indent && hasDash(line)),
  );
}

export function shifted(lines: readonly Line[], by: number): readonly TextChange[] {
  if (by === 0) return [];
  return lines.map(({ start, indent }) => ({
    start,
    end: start + Math.min(indent, Math.max(0, -by)),
    text: ' '.repeat(Math.max(0, by)),
  }));
}

/** Replaces the indentation and the dash of a line. */
export function withPrefix({ start, column }: Line, text: string): TextChange {
  return { start, end: start + column, text };
}

/** The dash and the key, or else the whole line. */
export function headOf({ start, indent, column, key, content }: Line): Range {
  return {
    start: start + indent,
    end: start + column + (key !== undefined && content.startsWith(key) ? key : content).length,
  };
}
