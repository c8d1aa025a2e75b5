// Sprig's base64, base32 and checksums. A text that cannot be decoded gives Go's error as the result, not a failure.
import { sha512 } from '@noble/hashes/sha2.js';
import { base32 } from '../../../base/text/base32.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { hexOf, toByteArray } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { checkTextLength } from '../../go-template/limits.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { defineFunction, type TemplateFunction, type TemplateFunctions } from '../../go-template/template-function.ts';

const ADLER_MODULUS = 65_521;

export const encodingFunctions: TemplateFunctions = {
  b64enc: ofBytes(base64OfLatin),
  b64dec: ofBytes((text) => base64Problem(text) ?? stringOfBytes(latinOfBase64(text))),
  b32enc: ofBytes((bytes) => base32(toByteArray(bytes)).padEnd(Math.ceil(bytes.length / 5) * 8, '=')),
  b32dec: ofBytes((text) => decodeBase32(text.replace(/[\r\n]/g, ''))),
  sha1sum: ofBytes((bytes) => hexOf(digestOf('sha1', bytes))),
  sha256sum: ofBytes((bytes) => hexOf(digestOf('sha256', bytes))),
  sha512sum: ofBytes(sha512Hex),
  adler32sum: ofBytes((bytes) => {
    let [low, high] = [1, 0];
    for (const byte of toByteArray(bytes)) high = (high + (low = (low + byte) % ADLER_MODULUS)) % ADLER_MODULUS;
    return String(high * 65_536 + low);
  }),
};

/** The error of Go's base64.StdEncoding, which skips line breaks and needs the padding. */
export function base64Problem(text: string): string | undefined {
  const illegal = (at: number): string => `illegal base64 data at input byte ${at}`;
  const found = text.search(/[^A-Za-z0-9+/\r\n]/);
  const end = found < 0 ? text.length : found;
  const inGroup = text.slice(0, end).replace(/[\r\n]/g, '').length % 4;
  if (found < 0) return inGroup === 0 ? undefined : illegal(end - inGroup);
  if (text[end] !== '=' || inGroup < 2) return illegal(end);
  const after = (at: number): number => at + 1 + (/^[\r\n]*/.exec(text.slice(at + 1))?.[0].length ?? 0);
  let next = after(end);
  if (inGroup === 2) {
    if (text[next] !== '=') return illegal(next === text.length ? next : next - 1);
    next = after(next);
  }
  return next < text.length ? illegal(next) : undefined;
}

function ofBytes(encode: (bytes: string) => string): TemplateFunction {
  return defineFunction(['string'], (text) => {
    checkTextLength(text.length);
    return encode(bytesOfString(text));
  });
}

function decodeBase32(text: string): string {
  const letters = /^[A-Z2-7]*/.exec(text)?.[0] ?? '';
  const inGroup = letters.length % 8;
  const rest = text.slice(letters.length);
  const illegal = (at: number): string => `illegal base32 data at input byte ${at}`;
  if (rest === '' && inGroup > 0) return illegal(text.length - inGroup);
  if (rest !== '') {
    if (!rest.startsWith('=') || inGroup < 2 || rest.length > 8) return illegal(letters.length);
    if (inGroup + rest.length < 8) return illegal(text.length);
    const wrong = rest.slice(0, 8 - inGroup).search(/[^=]/);
    if (wrong >= 0 || inGroup === 3 || inGroup === 6) return illegal(letters.length + Math.max(0, wrong - 1));
  }
  let [bytes, held, bits] = ['', 0, 0];
  for (const letter of letters) {
    held = (held << 5) | (letter >= 'A' ? letter.charCodeAt(0) - 65 : Number(letter) + 24);
    bits += 5;
    if (bits >= 8) bytes += String.fromCharCode((held >> (bits -= 8)) & 0xff);
  }
  return stringOfBytes(bytes);
}

export function sha512Hex(bytes: string): string {
  return hexOf(sha512(toByteArray(bytes)));
}
