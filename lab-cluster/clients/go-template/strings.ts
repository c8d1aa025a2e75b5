// Go's strings are bytes. Here they are texts, in which a byte that is no valid UTF-8 is one of the lone surrogates
// U+DC80 to U+DCFF.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { utf8Bytes } from '../../base/text/utf8.ts';

const NOT_ASCII = /[^\0-\x7f]/;
const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': 'a',
  '\b': 'b',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
  '\v': 'v',
  '\\': '\\',
  '"': '"',
};

/** The bytes of a string, as a text with one character for each byte. */
export function bytesOfString(text: string): string {
  if (!NOT_ASCII.test(text)) return text;
  const bytes: number[] = [];
  for (let at = 0; at < text.length; at++) {
    const code = text.codePointAt(at) as number;
    if (code < 0x80 || isLoneByte(code)) bytes.push(code & 0xff);
    else bytes.push(...utf8Bytes(String.fromCodePoint(code)));
    if (code > 0xffff) at++;
  }
  return fromByteArray(bytes);
}

/** Models `strconv.Quote`, which is `%q`. */
export function quoted(text: string): string {
  return `"${/^[ !#-[\]-~]*$/.test(text) ? text : text.replace(/["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu, escaped)}"`;
}

/** The escape sequence of one character. */
export function escaped(sign: string): string {
  const letter = ESCAPES[sign];
  if (letter !== undefined) return `\\${letter}`;
  const code = sign.codePointAt(0) ?? 0;
  if (code < 0x80 || isLoneByte(code)) return `\\x${(code & 0xff).toString(16).padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}

function isLoneByte(code: number): boolean {
  return code >= 0xdc80 && code <= 0xdcff;
}
