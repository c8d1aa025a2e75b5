// Decodes the backslash sequences of `echo -e`, `printf` and `$'…'`.
import { toBytes } from '../../bytes.ts';
import type { Bytes } from '../../program.ts';

const CHARACTERS: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

const SEQUENCE = /\\(?:([0-7]{1,4})|x([0-9a-fA-F]{1,2})|u([0-9a-fA-F]{1,4})|U([0-9a-fA-F]{1,8})|([^]))/g;

export interface BackslashOptions {
  /** Characters that may follow a backslash besides the common ones, and stand for themselves. */
  readonly alsoQuoted?: string;
  /** bash knows \u and \U. */
  readonly hasUnicode?: boolean;
  /** A number may have a zero in front of its three digits, as in `echo -e`. */
  readonly hasLongOctal?: boolean;
  /** ash does not know `\e` in `$'…'`. */
  readonly hasNoEscape?: boolean;
}

/** Decodes all sequences. Unknown ones stay as they are. */
export function decodeBackslashes(text: Bytes, options: BackslashOptions = {}): Bytes {
  if (!text.includes('\\')) return text;
  const { alsoQuoted = '', hasUnicode = false, hasNoEscape = false, hasLongOctal = false } = options;
  return text.replace(
    SEQUENCE,
    (all, octal?: string, hex?: string, short?: string, long?: string, character?: string) => {
      if (octal !== undefined) return decodeOctal(octal, hasLongOctal);
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      const unicode = short ?? long;
      if (unicode !== undefined)
        return hasUnicode ? toBytes(String.fromCodePoint(Math.min(Number.parseInt(unicode, 16), 0x10ffff))) : all;
      if (character === undefined) return all;
      if (character === 'e' && hasNoEscape) return all;
      return CHARACTERS[character] ?? (alsoQuoted.includes(character) ? character : all);
    },
  );
}

/** At most three digits belong to a number, and only as long as it fits into a byte. */
function decodeOctal(digits: string, isLong: boolean): Bytes {
  let end = isLong && digits.startsWith('0') ? 4 : 3;
  while (Number.parseInt(digits.slice(0, end), 8) > 255) end--;
  return String.fromCharCode(Number.parseInt(digits.slice(0, end), 8)) + digits.slice(end);
}
