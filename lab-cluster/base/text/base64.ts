// Encodes and decodes base64 in plain ECMAScript, because the lab has neither btoa nor Buffer.
import { fromByteArray, toByteArray } from './byte-text.ts';
import { utf8Bytes } from './utf8.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** The place in the alphabet, by the code of a character. */
const VALUES = Array.from({ length: 128 }, (_, code) => ALPHABET.indexOf(String.fromCharCode(code)));
const PADDING = 0x3d;

/** Encodes the UTF-8 of a text. */
export function encodeBase64(text: string): string {
  return base64Of(utf8Bytes(text));
}

/** Encodes a text that has one character for each byte. */
export function base64OfLatin(text: string): string {
  return base64Of(toByteArray(text));
}

export function base64Of(octets: Uint8Array | readonly number[]): string {
  const codes = new Uint8Array(Math.ceil(octets.length / 3) * 4);
  for (let from = 0, to = 0; from < octets.length; from += 3) {
    const group = ((octets[from] ?? 0) << 16) | ((octets[from + 1] ?? 0) << 8) | (octets[from + 2] ?? 0);
    for (let shift = 18; shift >= 0; shift -= 6) codes[to++] = ALPHABET.charCodeAt((group >> shift) & 63);
  }
  return fromByteArray(codes.fill(PADDING, Math.ceil((octets.length * 4) / 3)));
}

/** Decodes base64. Ignores characters that do not belong to it. */
export function bytesOfBase64(text: string): number[] {
  return Array.from(decode(text));
}

/** Like `bytesOfBase64`, but returns a text with one character for each byte. */
export function latinOfBase64(field: string | undefined): string {
  return fromByteArray(decode(field ?? ''));
}

function decode(text: string): Uint8Array {
  const letters = base64Letters(text);
  const octets = new Uint8Array(Math.floor((letters.length * 3) / 4));
  for (let from = 0, to = 0, held = 0, bits = 0; from < letters.length; from++) {
    held = (held << 6) | (VALUES[letters.charCodeAt(from)] as number);
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    octets[to++] = held >> bits;
  }
  return octets;
}

/** The characters of the text that carry data. */
export function base64Letters(text: string): string {
  return text.replace(/[^A-Za-z0-9+/]+/g, '');
}

/** Allows line breaks, like Go's decoder. */
export function isBase64(text: string): boolean {
  return hasShape(text.replace(/[\r\n]/g, ''));
}

/** The format `byte` of schemas, which allows neither line breaks nor an empty text. */
export function isBase64Line(text: string): boolean {
  return text !== '' && hasShape(text);
}

function hasShape(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);
}

/** The number of bytes that the text encodes. Undefined for invalid base64. */
export function decodedLength(text: string): number | undefined {
  const plain = text.replace(/[\r\n]/g, '');
  if (!hasShape(plain)) return undefined;
  return (plain.length / 4) * 3 - (plain.endsWith('==') ? 2 : plain.endsWith('=') ? 1 : 0);
}

/** The offset that Go's decoder reports in `illegal base64 data at input byte N`. */
export function firstIllegalByte(text: string): number {
  const bad = text.search(/[^A-Za-z0-9+/=\r\n]/);
  if (bad !== -1) return bad;
  const padding = text.indexOf('=');
  return padding !== -1 ? padding : Math.floor(text.length / 4) * 4;
}
