// Encodes and decodes UTF-8, with Go's rules for invalid bytes.
import { fromByteArray, toByteArray } from './byte-text.ts';

// Node and browsers have both.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: 'utf-8',
  options: { fatal: true; ignoreBOM: true },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * A run of valid text, or one invalid byte. Go treats each invalid byte on its own, while `TextDecoder` would replace a
 * cut-off character as a whole. The limit keeps the stack of the regular expression small.
 */
const TEXT_OR_BYTE =
  /(?:(?:[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{2})[\0-\x7f]*){1,1000}|[\x80-\xff]/g;

/** A lone surrogate becomes U+FFFD. */
export function utf8Bytes(text: string): number[] {
  return Array.from(encoder.encode(text));
}

/** The length in bytes, which Go uses for limits of texts. */
export function utf8Length(text: string): number {
  return isAscii(text) ? text.length : encoder.encode(text).length;
}

/** UTF-8 as a text with one character for each byte. */
export function utf8ByteText(text: string): string {
  return isAscii(text) ? text : fromByteArray(encoder.encode(text));
}

/** Decodes a text with one character for each byte. Undefined if it is not UTF-8. */
export function validUtf8Text(bytes: string): string | undefined {
  if (isAscii(bytes)) return bytes;
  if (/[^\0-\xff]/.test(bytes)) return undefined;
  try {
    return decoder.decode(toByteArray(bytes));
  } catch {
    return undefined;
  }
}

/** Decodes a text with one character for each byte. If it is not UTF-8, it stays as it is. */
export function utf8Text(bytes: string): string {
  return validUtf8Text(bytes) ?? bytes;
}

/**
 * Decodes a text with one character for each byte. An invalid byte becomes one of the lone surrogates U+DC80 to U+DCFF.
 */
export function stringOfBytes(bytes: string): string {
  return decodeWith(bytes, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
}

/** Decodes UTF-8. Invalid bytes become the replacement character, as in Go. */
export function decodeUtf8(bytes: Uint8Array): string {
  return decodeWith(fromByteArray(bytes), () => '\ufffd');
}

function decodeWith(bytes: string, replace: (invalidByte: string) => string): string {
  return bytes.replace(TEXT_OR_BYTE, (part) => (part.length > 1 ? decoder.decode(toByteArray(part)) : replace(part)));
}

function isAscii(text: string): boolean {
  return !/[^\0-\x7f]/.test(text);
}
