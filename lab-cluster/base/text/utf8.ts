// Encodes and decodes UTF-8 in plain ECMAScript, because the lab has neither Buffer nor TextEncoder.
import { fromByteArray } from './byte-text.ts';

const CHARACTER_OR_BYTE =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{2}|[\x80-\xff]/g;

export function utf8Bytes(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0) as number;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
    else bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
  }
  return bytes;
}

/** The length in bytes, which Go uses for limits of texts. */
export function utf8Length(text: string): number {
  let length = text.length;
  for (const sign of text.match(/[^\u0000-\u007f]/gu) ?? []) length += sign.length > 1 ? 2 : sign < '\u0800' ? 1 : 2;
  return length;
}

/** UTF-8 as a text with one character for each byte. */
export function utf8ByteText(text: string): string {
  return /^[\0-\x7f]*$/.test(text) ? text : fromByteArray(utf8Bytes(text));
}

/** Decodes a text with one character for each byte. If it is not UTF-8, it stays as it is. */
export function utf8Text(bytes: string): string {
  if (/^[\0-\x7f]*$/.test(bytes)) return bytes;
  try {
    return decodeURIComponent(bytes.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`));
  } catch {
    return bytes;
  }
}

/**
 * Decodes a text with one character for each byte. An invalid byte becomes one of the lone surrogates U+DC80 to U+DCFF.
 */
export function stringOfBytes(bytes: string): string {
  if (!/[\x80-\xff]/.test(bytes)) return bytes;
  return bytes.replace(CHARACTER_OR_BYTE, (part) =>
    part.length > 1 ? utf8Text(part) : String.fromCharCode(0xdc00 + part.charCodeAt(0)),
  );
}

/** Decodes UTF-8. Invalid bytes become the replacement character, as in Go. */
export function decodeUtf8(bytes: Uint8Array): string {
  let text = '';
  let at = 0;
  while (at < bytes.length) {
    const first = bytes[at] as number;
    const length =
      first < 0x80
        ? 1
        : first >= 0xc2 && first < 0xe0
          ? 2
          : first >= 0xe0 && first < 0xf0
            ? 3
            : first >= 0xf0 && first < 0xf5
              ? 4
              : 0;
    let code = length === 1 ? first : first & (0xff >> (length + 1));
    for (let index = 1; index < length; index++) {
      const next = bytes[at + index];
      code = next === undefined || (next & 0xc0) !== 0x80 ? Number.NaN : code * 64 + (next & 0x3f);
    }
    const valid =
      length > 0 &&
      code <= 0x10ffff &&
      code >= ([0, 0, 0x80, 0x800, 0x10000][length] ?? 0) &&
      (code < 0xd800 || code > 0xdfff);
    text += valid ? String.fromCodePoint(code) : '\ufffd';
    at += valid ? length : 1;
  }
  return text;
}
