// Expands braces as bash does: `a{b,c}` and `{1..3}`. This works on the text of a word, before anything else in it is
// expanded.
import type { Bytes } from '../../program.ts';

export const MAX_WORDS = 100_000;

/**
 * The words that a word stands for. It remains alone if it has no braces to expand. `onLimit` is called if words are
 * missing.
 */
export function expandBraces(text: Bytes, onLimit: () => void): readonly Bytes[] {
  for (let open = nextOf(text, 0, '{'); open >= 0; open = nextOf(text, open + 1, '{')) {
    if (text[open - 1] === '$') continue;
    const found = readBraces(text, open, onLimit);
    if (found === undefined) continue;
    const before = text.slice(0, open);
    const after = expandBraces(text.slice(found.end), onLimit);
    // More words would fill the memory, so the braces stay as they are.
    if (found.choices.length * after.length > MAX_WORDS) {
      onLimit();
      return [text];
    }
    return found.choices.flatMap((choice) => after.map((rest) => before + choice + rest));
  }
  return [text];
}

function readBraces(
  text: Bytes,
  open: number,
  onLimit: () => void,
): { readonly choices: readonly Bytes[]; readonly end: number } | undefined {
  const pieces: Bytes[] = [];
  let start = open + 1;
  let depth = 0;
  for (let at = open + 1; at < text.length; at = skip(text, at)) {
    const character = text[at];
    if (character === '{') depth++;
    else if (character === ',' && depth === 0) {
      pieces.push(text.slice(start, at));
      start = at + 1;
    } else if (character === '}' && depth-- === 0) {
      const last = text.slice(start, at);
      if (pieces.length > 0)
        return { choices: [...pieces, last].flatMap((piece) => expandBraces(piece, onLimit)), end: at + 1 };
      const range = readRange(last, onLimit);
      return range && { choices: range, end: at + 1 };
    }
  }
  return undefined;
}

/** `1..5`, `05..1..2` or `a..e`. */
function readRange(text: Bytes, onLimit: () => void): readonly Bytes[] | undefined {
  const numbers = /^(-?\d+)\.\.(-?\d+)(?:\.\.(-?\d+))?$/.exec(text);
  if (numbers !== null) {
    const [, from = '', to = '', step] = numbers;
    const width = [from, to].some((number) => /^-?0\d/.test(number)) ? Math.max(from.length, to.length) : 0;
    if (countOf(Number(from), Number(to), Number(step ?? 1)) > MAX_WORDS) onLimit();
    return series(Number(from), Number(to), Number(step ?? 1)).map((number) => pad(number, width));
  }
  const letters = /^([a-zA-Z])\.\.([a-zA-Z])(?:\.\.(-?\d+))?$/.exec(text);
  if (letters === null) return undefined;
  const [, from = '', to = '', step] = letters;
  return series(from.charCodeAt(0), to.charCodeAt(0), Number(step ?? 1)).map((code) => String.fromCharCode(code));
}

function countOf(from: number, to: number, step: number): number {
  return Math.floor(Math.abs(to - from) / (Math.abs(step) || 1)) + 1;
}

function series(from: number, to: number, step: number): readonly number[] {
  const size = Math.abs(step) || 1;
  const count = Math.min(MAX_WORDS, countOf(from, to, step));
  return Array.from({ length: count }, (_, index) => (from <= to ? from + index * size : from - index * size));
}

function pad(number: number, width: number): string {
  const digits = String(Math.abs(number));
  return number < 0 ? `-${digits.padStart(width - 1, '0')}` : digits.padStart(width, '0');
}

function nextOf(text: Bytes, from: number, wanted: string): number {
  for (let at = from; at < text.length; at = skip(text, at)) if (text[at] === wanted) return at;
  return -1;
}

/** The position after the character at `at`, or after what it begins: quotes, an escape or an expansion. */
function skip(text: Bytes, at: number): number {
  const character = text[at];
  if (character === '\\') return at + 2;
  if (character === "'") return endOf(text, text.indexOf("'", at + 1));
  if (character === '"' || character === '`') {
    let end = at + 1;
    while (end < text.length && text[end] !== character) end += text[end] === '\\' ? 2 : 1;
    return end + 1;
  }
  const opening = character === '$' ? text[at + 1] : undefined;
  if (opening !== '(' && opening !== '{') return at + 1;
  const closing = opening === '(' ? ')' : '}';
  let end = at + 2;
  while (end < text.length && text[end] !== closing) end = skip(text, end);
  return end + 1;
}

function endOf(text: Bytes, found: number): number {
  return found < 0 ? text.length : found + 1;
}
