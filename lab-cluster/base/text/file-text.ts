// Turns the bytes of a user's file into text: UTF-8, or UTF-16 after a byte order mark (BOM), as Windows PowerShell
// writes it. The mark is dropped, and no other encoding is guessed.
import { fromByteArray, toByteArray } from './byte-text.ts';
import { stringOfBytes, utf8ByteText } from './utf8.ts';

/** Node and browsers have it. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/** A string has one character for each byte. */
type FileBytes = Uint8Array | string;
type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

export interface EncodingProblem {
  /** Of the first invalid byte in the text. */
  readonly offset: number;
  /** From 0. */
  readonly line: number;
  readonly isUtf16: boolean;
  /** Continues "FILE: ", and has no full stop. */
  readonly message: string;
}

/** Public install manifests have up to 4 MB. */
export const MAX_FILE_BYTES = 32_000_000;

const UTF8_MARK = '\xef\xbb\xbf';
const INVALID_BYTES = /[\udc80-\udcff]/gu;

/** The error of `decodeText`. */
export class EncodingError extends Error {
  /** Continues "FILE: ". */
  readonly reason: string;

  constructor(file: string, bytes: FileBytes) {
    const text = sourceTextAsUtf8(bytes);
    const problem = text.includes('\0') ? undefined : encodingProblem(text)?.message;
    const reason = isUtf16(bytes)
      ? 'it is not valid UTF-16. Save the file as UTF-8'
      : (problem ?? 'it is not a text file');
    super(`${file}: ${reason}`);
    this.reason = reason;
  }
}

/** Throws `EncodingError`, which names `file`, if a byte is invalid. */
export function decodeText(bytes: FileBytes, file: string): string {
  const text = validText(bytes);
  if (text === undefined) throw new EncodingError(file, bytes);
  return text;
}

/** For a text that is only shown or searched. Invalid bytes become U+FFFD, as in an editor. */
export function shownText(bytes: FileBytes): string {
  return new TextDecoder(encodingOf(bytes), { fatal: false }).decode(arrayOf(bytes));
}

/**
 * For files that may reach Helm, kustomize or another Go program. Invalid bytes stay in the text, as in a string of Go,
 * and the code that parses it asks `encodingProblem`. `decodeText` would fail the chart `latin` that is recorded in
 * testing/helm-answers/testdata/values.txt: Helm accepts such bytes in a template, and passes them on from a data file.
 */
export function sourceText(bytes: FileBytes): string {
  // Damaged UTF-16 is not decoded, so that `encodingProblem` finds its mark.
  const utf16 = isUtf16(bytes) ? validText(bytes) : undefined;
  return utf16 ?? sourceTextAsUtf8(bytes);
}

/** For files that the real tool cannot read in UTF-16. */
export function sourceTextAsUtf8(bytes: FileBytes): string {
  return stringOfBytes(typeof bytes === 'string' ? bytes : fromByteArray(bytes)).replace(/^\ufeff/, '');
}

export function isUtf16(bytes: FileBytes): boolean {
  return encodingOf(bytes) !== 'utf-8';
}

/** Undefined if all bytes of the text were valid. The message quotes nothing, because the line may hold a secret. */
export function encodingProblem(text: string): EncodingProblem | undefined {
  const offset = text.search(INVALID_BYTES);
  if (offset < 0) return undefined;
  if (/^(?:\udcff\udcfe|\udcfe\udcff)/.test(text))
    return { offset, line: 0, isUtf16: true, message: 'the file is in UTF-16. Save it as UTF-8' };
  const line = text.slice(0, offset).split('\n').length - 1;
  const message = `line ${line + 1} is not valid UTF-8. Save the file as UTF-8`;
  return { offset, line, isUtf16: false, message };
}

/** Each invalid byte becomes U+FFFD, as in an editor. */
export function withReplacementCharacters(text: string): string {
  return text.replace(INVALID_BYTES, '\ufffd');
}

/** The bytes of a changed text, with the encoding and the mark of the original file. */
export function encodeLike(original: FileBytes, text: string): Uint8Array {
  const encoding = encodingOf(original);
  if (encoding === 'utf-8')
    return toByteArray((startOf(original, 3) === UTF8_MARK ? UTF8_MARK : '') + utf8ByteText(text));
  const marked = `\ufeff${text}`;
  const view = new DataView(new ArrayBuffer(marked.length * 2));
  for (let at = 0; at < marked.length; at++) view.setUint16(at * 2, marked.charCodeAt(at), encoding === 'utf-16le');
  return new Uint8Array(view.buffer);
}

/** Undefined if a byte is invalid. */
export function validText(bytes: FileBytes): string | undefined {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(arrayOf(bytes));
  } catch {
    return undefined;
  }
}

function arrayOf(bytes: FileBytes): Uint8Array {
  return typeof bytes === 'string' ? toByteArray(bytes) : bytes;
}

function encodingOf(bytes: FileBytes): Encoding {
  const start = startOf(bytes, 2);
  return start === '\xff\xfe' ? 'utf-16le' : start === '\xfe\xff' ? 'utf-16be' : 'utf-8';
}

function startOf(bytes: FileBytes, length: number): string {
  return typeof bytes === 'string' ? bytes.slice(0, length) : fromByteArray(bytes.subarray(0, length));
}
