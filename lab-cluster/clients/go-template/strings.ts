// Go's strings are bytes. Here they are texts, in which a byte that is no valid UTF-8 is one of the lone surrogates U+DC80 to U+DCFF.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { utf8Bytes, utf8Text } from '../../base/text/utf8.ts';

const NOT_ASCII = /[^\0-\x7f]/;
const CHARACTER_OR_BYTE =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{2}|[\x80-\xff]/g;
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
  return text.replace(/[^\0-\x7f]/gu, (sign) =>
    isLoneByte(sign) ? String.fromCharCode(sign.charCodeAt(0) & 0xff) : fromByteArray(utf8Bytes(sign)),
  );
}

/** The string of a text with one character for each byte. */
export function stringOfBytes(bytes: string): string {
  if (!NOT_ASCII.test(bytes)) return bytes;
  return bytes.replace(CHARACTER_OR_BYTE, (part) => (part.length > 1 ? utf8Text(part) : String.fromCharCode(0xdc00 + part.charCodeAt(0))));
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
  if (code < 0x80 || isLoneByte(sign)) return `\\x${(code & 0xff).toString(16).padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}

function isLoneByte(sign: string): boolean {
  return sign >= '\udc80' && sign <= '\udcff';
}
