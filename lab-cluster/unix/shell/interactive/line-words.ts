// Finds characters, words and arguments in a typed line. Positions count bytes of UTF-8.
import type { Bytes } from '../../program.ts';

/** Simplified: every character outside ASCII counts as a letter. */
const LETTER = /[A-Za-z\d\x80-\xff]/;
const NOT_BLANK = /[^ \t]/;
/** A comment, an operator, or a word with its quotes and substitutions. */
const ARGUMENT =
  /#.*|\d*[<>]&\d*-?|&>>?|&&|\|\||;;|(?:\d*(?:>>?|<<?<?))(?!\()|(?:\\.|'[^']*'?|"(?:\\.|[^"\\])*"?|`[^`]*`?|[$<>]\((?:[^()]|\([^()]*\))*\)?|[^ \t;&|<>()])+|[;&|()]/g;

export function previousCharacter(text: Bytes, position: number): number {
  let at = Math.max(0, position - 1);
  while (at > 0 && /[\x80-\xbf]/.test(text.charAt(at))) at--;
  return at;
}

export function nextCharacter(text: Bytes, position: number): number {
  let at = Math.min(text.length, position + 1);
  while (/[\x80-\xbf]/.test(text.charAt(at))) at++;
  return at;
}

/** For the keys with Alt, a word consists of letters and digits. */
export function startOfWord(text: Bytes, position: number): number {
  return startOfRun(text, position, LETTER);
}

/** For Ctrl-W, only blanks divide words. */
export function startOfBlankWord(text: Bytes, position: number): number {
  return startOfRun(text, position, NOT_BLANK);
}

export function endOfWord(text: Bytes, position: number): number {
  let at = position;
  while (at < text.length && !LETTER.test(text.charAt(at))) at++;
  return endOfLetters(text, at);
}

export function endOfLetters(text: Bytes, position: number): number {
  let at = position;
  while (LETTER.test(text.charAt(at))) at++;
  return at;
}

export function lastArgument(line: Bytes): Bytes {
  return line.match(ARGUMENT)?.findLast((word) => !word.startsWith('#')) ?? '';
}

function startOfRun(text: Bytes, position: number, member: RegExp): number {
  let at = position;
  while (at > 0 && !member.test(text.charAt(at - 1))) at--;
  while (member.test(text.charAt(at - 1))) at--;
  return at;
}
