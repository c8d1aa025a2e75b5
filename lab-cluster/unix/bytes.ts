// Converts between text and `Bytes`, the form in which programs read and write: one character for each byte of UTF-8.
import { toByteArray } from '../base/text/byte-text.ts';
import { decodeUtf8, utf8ByteText } from '../base/text/utf8.ts';
import type { Bytes } from './program.ts';

/** UTF-8. A lone surrogate becomes U+FFFD. */
export function toBytes(text: string): Bytes {
  return utf8ByteText(text);
}

/** Decodes UTF-8. A byte that does not belong to a character becomes U+FFFD. */
export function toText(bytes: Bytes): string {
  return isAscii(bytes) ? bytes : bytes.replace(/[\x80-\xff]+/g, (run) => decodeUtf8(toByteArray(run)));
}

function isAscii(text: string): boolean {
  return /^[\0-\x7f]*$/.test(text);
}
