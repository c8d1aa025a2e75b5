// Words the parser's errors as busybox's ash does: `unexpected "fi" (expecting "then")`.
import type { CompoundList, ParsedScript, ParseError, SyntaxNode } from 'unbash';
import { loadShellParser } from '../../load-shell-parser.ts';
import type { Bytes } from '../../program.ts';
import type { Source } from './source.ts';

/** The first error of a script. */
export interface FoundError {
  /** Where the unexpected token begins. */
  readonly position: number;
  /** It follows a word like `if` directly, so any command is expected. */
  readonly isFirstCommand: boolean;
  readonly first: ParseError;
  readonly all: readonly ParseError[];
  /** A token that cannot follow the commands before it. Other errors are inside of a command. */
  readonly isOutside: boolean;
}

const UNFINISHED: readonly (readonly [RegExp, string])[] = [
  [/^unterminated (single quote|double quote|ANSI-C quote)/, 'unterminated quoted string'],
  [/^unterminated backtick/, 'EOF in backquote substitution'],
  [/^unterminated parameter expansion/, "missing '}'"],
  [/^unterminated arithmetic expansion/, "missing '))'"],
  [/^unterminated (command|process|arithmetic)/, 'unexpected end of file (expecting ")")'],
  [/^unterminated (extended glob|array)/, 'unexpected "("'],
  [/^maximum/, 'too many nested commands'],
];

const OPERATOR = /^(?:&&|\|\||;;&?|;&|[;&|()])/;
const KEYWORD = /^(?:if|then|elif|else|fi|for|while|until|do|done|case|esac|in|function|[{}!])(?=[\s;&|()<>]|$)/;

export function findParseError(source: Source, script: ParsedScript): FoundError | undefined {
  const [first] = script.errors ?? [];
  if (first === undefined) return undefined;
  const { text } = source;
  const { position: found, isFirstCommand = false } = findToken(text, script, first);
  // What follows the last command of an open block can be the text of its here-document. The error is then the end of
  // the input. Its first lines were skipped if they look like comments.
  const isHereDocument =
    /(?<!<)<<(?!<).*\n(?:[\s;&]|#.*\n)*$/.test(text.slice(0, found)) && text.slice(first.pos).trim() === '';
  const position = isHereDocument ? text.length : found;
  return {
    position,
    isFirstCommand,
    first,
    all: script.errors ?? [],
    isOutside: first.message.startsWith('unexpected token'),
  };
}

/**
 * Whether the error prevents the commands from `start` to `end` from running. `next` is where the following line
 * starts.
 */
export function isInLine(
  source: Source,
  error: FoundError,
  start: number,
  end: number,
  next: number | undefined,
): boolean {
  if (error.position < start) return true;
  if (next !== undefined && error.position >= next) return false;
  return !error.isOutside || !source.text.slice(end, error.position).includes('\n');
}

/** `end` closes the text, where it is a part of another: `)` of `$(…)`. */
export function reportParseError(
  source: Source,
  { first, all, position, isFirstCommand }: FoundError,
  end: ')' | '',
): void {
  const { text } = source;
  const unfinished = describeUnfinished(text, first);
  if (unfinished !== undefined) {
    source.report(unfinished, text.length, true);
    return;
  }
  const token = tokenAt(text, position, end);
  const isComplete = token === `"${end}"` || (isFirstCommand && position < text.length);
  source.report(
    `unexpected ${token}${isComplete ? '' : expecting(text, all, position, end)}`,
    position,
    position >= text.length,
  );
}

function describeUnfinished(text: Bytes, { message, pos }: ParseError): string | undefined {
  if (message.startsWith('unterminated') && text.startsWith('$((', pos)) return "missing '))'";
  const found = UNFINISHED.find(([pattern]) => pattern.test(message))?.[1];
  if (!message.startsWith('unterminated command') || !text.startsWith('$(', pos)) return found;
  // `$(echo "a)`: the quote is what lacks its end.
  const inner = loadShellParser().parse(text.slice(pos + 2)).errors ?? [];
  return inner.some((error) => /^unterminated .*quote/.test(error.message)) ? 'unterminated quoted string' : found;
}

/** The parser reports a missing keyword after the token that stands in its place. */
function findToken(text: Bytes, script: ParsedScript, { message, pos }: ParseError): TokenPlace {
  if (message === 'expected redirect target') return { position: skip(text, pos, /[ \t]/) };
  if (message.startsWith('expected command in')) return { position: skip(text, pos + 1, /\s/) };
  const before = endBefore(text, script, message, pos);
  if (before === undefined) return { position: skip(text, pos, /\s/) };
  return { position: skip(text, before.end, /[\s;&]/), isFirstCommand: before.isEmpty === true };
}

interface TokenPlace {
  readonly position: number;
  readonly isFirstCommand?: boolean;
}

interface CommandsEnd {
  readonly end: number;
  /** There are no commands after the keyword. */
  readonly isEmpty?: boolean;
}

/** Where the commands end that stand before a missing keyword. */
function endBefore(text: Bytes, script: ParsedScript, message: string, position: number): CommandsEnd | undefined {
  let found: CommandsEnd | undefined;
  const endOf = ({ commands }: CompoundList, start: number): CommandsEnd => {
    const last = commands.at(-1);
    return last === undefined ? { end: start, isEmpty: true } : { end: last.end };
  };
  const visit = (node: SyntaxNode): void => {
    if (node.pos > position) return;
    if (message === "expected 'then'" && (node.type === 'If' || node.type === 'Elif'))
      found = endOf(node.clause, node.pos + node.type.length);
    else if (message === "expected 'do'" && node.type === 'While')
      found = endOf(node.clause, node.pos + node.kind.length);
    else if (message === "expected 'do'" && node.type === 'For')
      found = { end: node.wordlist?.at(-1)?.end ?? node.name.end };
    else if (message.startsWith("expected 'in'") && node.type === 'Case') found = { end: node.word.end };
    else if (/^expected '\S+' to close/.test(message))
      found = { end: Math.max(found?.end ?? 0, endInBlock(text, node)) };
    loadShellParser().forEachChild(node, visit);
  };
  visit(script);
  return found;
}

/** Where a part of an open block ends, or 0. A block without its closing word has no end of its own. */
function endInBlock(text: Bytes, node: SyntaxNode): number {
  if (node.type === 'Case') return skip(text, node.word.end, /\s/) + 'in'.length;
  if (node.type === 'TestCommand') return node.expression.end;
  return node.type === 'Statement' || node.type === 'CaseItem' ? node.end : 0;
}

/** Skips comments, and the characters that match. */
function skip(text: Bytes, position: number, pattern: RegExp): number {
  let at = position;
  for (;;) {
    if (text[at] === '#') at = text.includes('\n', at) ? text.indexOf('\n', at) : text.length;
    else if (pattern.test(text[at] ?? '')) at++;
    else return at;
  }
}

function tokenAt(text: Bytes, position: number, end: string): string {
  if (position >= text.length) return end === '' ? 'end of file' : `"${end}"`;
  const rest = text.slice(position, position + 20);
  if (rest.startsWith('\n')) return 'newline';
  const token = OPERATOR.exec(rest)?.[0] ?? KEYWORD.exec(rest)?.[0];
  if (token !== undefined) return `"${token}"`;
  return /^\d*[<>]/.test(rest) ? 'redirection' : 'word';
}

function expecting(text: Bytes, errors: readonly ParseError[], position: number, end: string): string {
  const isAtEnd = position >= text.length;
  for (const { message } of errors) {
    // An empty list of commands is reported first. What closes it counts only at the end of the text.
    if (/^expected (command|redirect)/.test(message)) {
      if (isAtEnd) continue;
      return '';
    }
    if (message.includes("to close 'case'")) return ' (expecting ";;")';
    const keyword = /^expected '([^']+)'/.exec(message)?.[1];
    if (keyword !== undefined) return ` (expecting "${keyword}")`;
  }
  return end === '' || isAtEnd ? '' : ` (expecting "${end}")`;
}
