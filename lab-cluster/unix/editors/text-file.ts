// Turns the bytes of a file into lines, and back without a loss.
import { toBytes, toText } from '../bytes.ts';
import type { Bytes } from '../program.ts';

export interface FileFormat {
  readonly isDos: boolean;
  /** The file is not UTF-8, so each byte is a character. */
  readonly isLatin1: boolean;
}

export interface TextFile extends FileFormat {
  readonly lines: readonly string[];
  readonly lacksLastBreak: boolean;
}

export function decodeFile(bytes: Bytes): TextFile {
  const decoded = toText(bytes);
  const isLatin1 = toBytes(decoded) !== bytes;
  const text = isLatin1 ? bytes : decoded;
  const isDos = text.includes('\r\n') && !/(?<!\r)\n/.test(text);
  const lines = text.split(isDos ? '\r\n' : '\n');
  const lacksLastBreak = lines.at(-1) !== '';
  if (!lacksLastBreak) lines.pop();
  return { lines, isDos, isLatin1, lacksLastBreak };
}

export function encodeFile(
  lines: readonly string[],
  { isDos = false, isLatin1 = false }: Partial<FileFormat> = {},
): Bytes {
  const lineBreak = isDos ? '\r\n' : '\n';
  const text = lines.length === 0 ? '' : lines.join(lineBreak) + lineBreak;
  return isLatin1 ? text.replace(/[^\0-\xff]+/g, toBytes) : toBytes(text);
}

/** The bytes of a path that the user has typed. */
export function typedPath(name: string, home: string): Bytes {
  return toBytes(name.replace(/^~(?=\/|$)/, () => home));
}
