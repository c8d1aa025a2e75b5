// Encodes and decodes base64, and checks it as Go does.
import { fromByteArray, toByteArray } from './byte-text.ts';
import { utf8ByteText } from './utf8.ts';

// Node and browsers have both. They work on texts that have one character for each byte.
declare function btoa(bytes: string): string;
declare function atob(encoded: string): string;

/** Encodes the UTF-8 of a text. */
export function encodeBase64(text: string): string {
  return btoa(utf8ByteText(text));
}

/** Encodes a text that has one character for each byte. */
export function base64OfLatin(text: string): string {
  return base64Of(toByteArray(text));
}

export function base64Of(octets: Uint8Array | readonly number[]): string {
  return btoa(fromByteArray(octets));
}

/** Decodes base64. Ignores characters that do not belong to it. */
export function bytesOfBase64(text: string): number[] {
  return Array.from(toByteArray(latinOfBase64(text)));
}

/** Like `bytesOfBase64`, but returns a text with one character for each byte. */
export function latinOfBase64(field: string | undefined): string {
  const letters = base64Letters(field ?? '');
  // One letter on its own is less than a byte.
  return atob(letters.length % 4 === 1 ? letters.slice(0, -1) : letters);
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
