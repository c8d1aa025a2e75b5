// Converts between the base64 of a Secret's value and the one line of text that an input box can hold. Pure.
import { bytesOfBase64, encodeBase64, isBase64 } from '../../lab-cluster/base/text/base64.ts';
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import { decodeUtf8 } from '../../lab-cluster/base/text/utf8.ts';

/** In a `multi-line` text, `\n`, `\r` and `\\` stand for the characters of the value. */
export type TextForm = 'one-line' | 'multi-line';

export type SecretValue = { readonly summary: string } & (
  | { readonly form: TextForm; readonly line: string }
  | { readonly form: 'binary' }
);

const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\\': '\\\\' };
const UNESCAPES = Object.fromEntries(Object.entries(ESCAPES).map(([character, escape]) => [escape, character]));

/** Undefined for binary data, which an edit as text would damage. */
export function textOfBase64(encoded: string): string | undefined {
  const text = decodeUtf8(Uint8Array.from(bytesOfBase64(encoded)));
  return /[\0-\x08\x0e-\x1f\ufffd]/.test(text) ? undefined : text;
}

/** The summary says how long the value is, and nothing of its content. */
export function secretValueOf(encoded: string): SecretValue {
  // Such a value is usually plain text in the wrong field. An edit replaces it.
  if (!isBase64(encoded)) return { form: 'one-line', line: encoded, summary: 'not valid base64' };
  const text = textOfBase64(encoded);
  if (text === undefined)
    return { form: 'binary', summary: `${counted(bytesOfBase64(encoded).length, 'byte')} of binary data` };
  if (!/[\r\n]/.test(text))
    return {
      form: 'one-line',
      line: text,
      summary: text === '' ? 'empty' : counted(Array.from(text).length, 'character'),
    };
  const lines = text.trimEnd().split('\n').length;
  const line = text.replace(/[\r\n\\]/g, (character) => ESCAPES[character] ?? character);
  return { form: 'multi-line', line, summary: lines === 1 ? 'ends with a line break' : counted(lines, 'line') };
}

export function base64OfLine(line: string, form: TextForm): string {
  return encodeBase64(form === 'one-line' ? line : line.replace(/\\[nr\\]/g, (escape) => UNESCAPES[escape] ?? escape));
}
