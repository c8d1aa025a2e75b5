// Reads backslashes in the parts of a word that the parser leaves as they were written.
import type { Bytes } from '../../program.ts';
import type { WordPart } from '../syntax.ts';

/** Where text stands decides which characters a backslash quotes. */
export type Quoting = 'none' | 'double' | 'here-document' | 'operand';

const QUOTABLE: Readonly<Record<Exclude<Quoting, 'none'>, RegExp>> = {
  double: /\\([$`"\\\n])/g,
  /** The word of `"${x:-word}"`. */
  operand: /\\([$`"\\\n}])/g,
  'here-document': /\\([$`\\\n])/g,
};

/** Text in double quotes or a here-document. */
export function unescapeQuoted(text: Bytes, quoting: Exclude<Quoting, 'none'>): Bytes {
  if (!text.includes('\\')) return text;
  return text.replace(QUOTABLE[quoting], (_, character: string) => (character === '\n' ? '' : character));
}

/** Unquoted text. What follows a backslash becomes a quoted part of its own. */
export function unescapeUnquoted(text: Bytes): readonly WordPart[] {
  if (!text.includes('\\')) return [{ kind: 'text', text, isQuoted: false }];
  const parts: WordPart[] = [];
  for (const [, plain, escaped] of text.matchAll(/([^\\]+)|\\([^]|$)/g)) {
    if (plain !== undefined) parts.push({ kind: 'text', text: plain, isQuoted: false });
    // A backslash at the very end stands for itself.
    else if (escaped !== '\n')
      parts.push({ kind: 'text', text: escaped === '' ? '\\' : (escaped ?? ''), isQuoted: true });
  }
  return parts;
}
