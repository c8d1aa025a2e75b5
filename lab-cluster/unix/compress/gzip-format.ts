// The file format of gzip, RFC 1952: a header, compressed data, a checksum.
// fflate's own reader of gzip would accept a wrong checksum.
import type { Bytes } from '../program.ts';
import { crc32 } from './crc32.ts';
import { deflate } from './deflate.ts';
import { DamagedData, inflate } from './inflate.ts';

export const GZIP_START = '\x1f\x8b';
const HEADER_BYTES = 10;
const HAS_CHECKSUM = 2;
const HAS_EXTRA = 4;
const HAS_NAME = 8;
const HAS_COMMENT = 16;

/** `deflated` is the content in the format DEFLATE. */
export function* compress(content: Bytes, deflated: Iterable<Bytes> = deflate(content)): Generator<Bytes, void> {
  yield `${GZIP_START}\x08\0\0\0\0\0\0\x03`;
  yield* deflated;
  yield littleEndian(crc32(content)) + littleEndian(content.length % 2 ** 32);
}

/** Yields the content of all members. Throws DamagedData. */
export function* decompress(data: Bytes): Generator<Bytes, void> {
  for (let at = 0; at < data.length || at === 0;) {
    // Zeros may follow the last member.
    if (at > 0 && !data.startsWith(GZIP_START, at)) return;
    const parts = inflate(data, endOfHeader(data, at));
    let checksum = 0;
    let size = 0;
    for (;;) {
      const part = parts.next();
      if (part.done === true) {
        at = part.value;
        break;
      }
      checksum = crc32(part.value, checksum);
      size += part.value.length;
      yield part.value;
    }
    if (at + 8 > data.length) throw new DamagedData('unexpected end of file');
    if (data.slice(at, at + 4) !== littleEndian(checksum)) throw new DamagedData('crc error');
    if (data.slice(at + 4, at + 8) !== littleEndian(size % 2 ** 32)) throw new DamagedData('incorrect length');
    at += 8;
  }
}

function endOfHeader(data: Bytes, start: number): number {
  if (!data.startsWith(`${GZIP_START}\x08`, start)) throw new DamagedData('invalid magic');
  const flags = data.charCodeAt(start + 3);
  let at = start + HEADER_BYTES;
  if ((flags & HAS_EXTRA) !== 0) at += 2 + data.charCodeAt(at) + data.charCodeAt(at + 1) * 256;
  for (const flag of [HAS_NAME, HAS_COMMENT]) {
    if ((flags & flag) === 0) continue;
    const end = data.indexOf('\0', at);
    if (end < 0) throw new DamagedData('unexpected end of file');
    at = end + 1;
  }
  return (flags & HAS_CHECKSUM) === 0 ? at : at + 2;
}

function littleEndian(value: number): Bytes {
  return String.fromCharCode(value & 255, (value >>> 8) & 255, (value >>> 16) & 255, (value >>> 24) & 255);
}
