// Encodes and decodes base64url, which tokens use.
import { encodeBase64, latinOfBase64 } from './base64.ts';
import { validUtf8Text } from './utf8.ts';

/** Encodes a text for JSON Web Tokens: safe in URLs, without padding. */
export function base64Url(text: string): string {
  return encodeBase64(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Undefined if the text is not valid base64url or does not contain UTF-8. */
export function fromBase64Url(encoded: string): string | undefined {
  const bytes = bytesFromBase64Url(encoded);
  return bytes === undefined ? undefined : validUtf8Text(bytes);
}

/** Decodes to a text with one character below 256 for each byte. */
export function bytesFromBase64Url(encoded: string): string | undefined {
  return /[^\w-]/.test(encoded) ? undefined : latinOfBase64(encoded.replaceAll('-', '+').replaceAll('_', '/'));
}
