// The headers of tar archives: 512 bytes before each file.
import type { Bytes } from '../program.ts';

export const BLOCK_BYTES = 512;

export interface TarEntry {
  readonly name: Bytes;
  readonly type: 'file' | 'folder' | 'link' | 'hard link' | 'other';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly userName: Bytes;
  readonly groupName: Bytes;
  readonly sizeBytes: number;
  readonly modifiedAt: number;
  /** Where a link leads. */
  readonly target: Bytes;
}

const TYPE_FLAGS = { file: '0', 'hard link': '1', link: '2', folder: '5', other: '?' } as const;
const NAME_BYTES = 100;
/** Where the checksum stands. It is computed with spaces in its place. */
const CHECKSUM_AT = 148;
const LONG_NAME = 'L';
const LONG_TARGET = 'K';
const EXTENDED = 'x';
const GLOBAL = 'g';

/** The header of an entry. Longer names come before it, in entries of their own, as GNU tar writes them. */
export function writeHeader(entry: TarEntry): Bytes {
  const { name, target } = entry;
  const longName = name.length > NAME_BYTES ? longText(LONG_NAME, name) : '';
  const longTarget = target.length > NAME_BYTES ? longText(LONG_TARGET, target) : '';
  return longName + longTarget + writeBlock(entry, TYPE_FLAGS[entry.type]);
}

function writeBlock(entry: TarEntry, flag: string): Bytes {
  const before = [
    entry.name.slice(0, NAME_BYTES).padEnd(NAME_BYTES, '\0'),
    octal(entry.mode, 8),
    octal(entry.uid, 8),
    octal(entry.gid, 8),
    octal(entry.sizeBytes, 12),
    octal(Math.floor(entry.modifiedAt), 12),
  ].join('');
  const after = [
    flag,
    entry.target.slice(0, NAME_BYTES).padEnd(NAME_BYTES, '\0'),
    'ustar  \0',
    entry.userName.slice(0, 31).padEnd(32, '\0'),
    entry.groupName.slice(0, 31).padEnd(32, '\0'),
  ].join('');
  const sum = checksum(before) + 8 * 32 + checksum(after);
  return `${before}${sum.toString(8).padStart(6, '0')}\0 ${after}`.padEnd(BLOCK_BYTES, '\0');
}

function longText(flag: string, text: Bytes): Bytes {
  const content = `${text}\0`;
  const entry = {
    name: '././@LongLink',
    mode: 0,
    uid: 0,
    gid: 0,
    userName: '',
    groupName: '',
    modifiedAt: 0,
    target: '',
  };
  return writeBlock({ ...entry, type: 'other', sizeBytes: content.length }, flag) + padded(content);
}

/** Fills the last block with zeros. */
export function padded(content: Bytes): Bytes {
  return content + '\0'.repeat(paddingOf(content.length));
}

export function paddingOf(size: number): number {
  return (BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES;
}

/** What a header says: an entry, or that the next entry has a long name. */
export type Header =
  | { readonly kind: 'entry'; readonly entry: TarEntry }
  | { readonly kind: 'name' | 'target' | 'extended' | 'global'; readonly sizeBytes: number }
  | { readonly kind: 'end' }
  | { readonly kind: 'damaged' };

export function readHeader(block: Bytes): Header {
  if (!/[^\0]/.test(block)) return { kind: 'end' };
  const number = (at: number, length: number): number => readNumber(block.slice(at, at + length));
  const sum = checksum(block.slice(0, CHECKSUM_AT)) + 8 * 32 + checksum(block.slice(CHECKSUM_AT + 8));
  if (number(CHECKSUM_AT, 8) !== sum) return { kind: 'damaged' };
  const sizeBytes = number(124, 12);
  const flag = block.charAt(156);
  if (flag === LONG_NAME) return { kind: 'name', sizeBytes };
  if (flag === LONG_TARGET) return { kind: 'target', sizeBytes };
  if (flag === EXTENDED) return { kind: 'extended', sizeBytes };
  if (flag === GLOBAL) return { kind: 'global', sizeBytes };
  // The standard of POSIX splits a long name in two.
  const prefix = block.startsWith('ustar\0', 257) ? readText(block, 345, 155) : '';
  const name = (prefix === '' ? '' : `${prefix}/`) + readText(block, 0, NAME_BYTES);
  // A longer name may have been cut just after a slash.
  const isFolder = flag === '5' || ('0\0'.includes(flag) && name.endsWith('/') && name.length !== NAME_BYTES);
  const type = isFolder
    ? 'folder'
    : flag === '1'
      ? 'hard link'
      : flag === '2'
        ? 'link'
        : '07\0'.includes(flag)
          ? 'file'
          : 'other';
  return {
    kind: 'entry',
    entry: {
      name,
      type,
      mode: number(100, 8) & 0o7777,
      uid: number(108, 8),
      gid: number(116, 8),
      userName: readText(block, 265, 32),
      groupName: readText(block, 297, 32),
      sizeBytes: type === 'file' || type === 'other' ? sizeBytes : 0,
      modifiedAt: number(136, 12),
      target: readText(block, 157, NAME_BYTES),
    },
  };
}

/** The fields of an extended header: lines with their length, a name and a value. */
export function readExtended(text: Bytes): ReadonlyMap<string, Bytes> {
  const fields = new Map<string, Bytes>();
  for (let at = 0; at < text.length;) {
    const [, digits = '', name = ''] = /^(\d+) ([^=]*)=/.exec(text.slice(at, at + 300)) ?? [];
    const length = Number(digits);
    if (length === 0) break;
    fields.set(name, text.slice(at + digits.length + name.length + 2, at + length - 1));
    at += length;
  }
  return fields;
}

function readText(block: Bytes, at: number, length: number): Bytes {
  const text = block.slice(at, at + length);
  const end = text.indexOf('\0');
  return end < 0 ? text : text.slice(0, end);
}

/** Octal digits, or for large numbers bytes after a first byte of 0x80. */
function readNumber(field: Bytes): number {
  if (field.charCodeAt(0) < 128) return Number.parseInt(/[0-7]+/.exec(field)?.[0] ?? '0', 8);
  let value = 0;
  for (let i = 1; i < field.length; i++) value = value * 256 + field.charCodeAt(i);
  return value;
}

function octal(value: number, width: number): Bytes {
  return `${value.toString(8).padStart(width - 1, '0')}\0`;
}

function checksum(bytes: Bytes): number {
  let sum = 0;
  for (let i = 0; i < bytes.length; i++) sum += bytes.charCodeAt(i);
  return sum;
}
