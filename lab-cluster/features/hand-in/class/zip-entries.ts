// Reads the directory of a zip archive, and unpacks one entry at a time.
// fflate's own reader cuts an entry to the size that it claims, and may first inflate a thousand times as much.
import { Inflate } from 'fflate/browser';

export interface ZipEntry {
  readonly nameBytes: Uint8Array;
  readonly method: number;
  /** The size that the directory claims. */
  readonly bytes: number;
  readonly packed: Uint8Array;
}

const SIGNATURES = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 };
const METHODS = { stored: 0, deflated: 8 };
const END_BYTES = 22;
const MAX_COMMENT_BYTES = 0xffff;
const IN_ZIP64_FIELD = 0xffffffff;
/** A block without compression gives no output before its end. */
const MAX_SILENT_BYTES = 70_000;

/** Throws if the directory is damaged. The offsets are those of PKWARE's APPNOTE, section 4.3. */
export function* zipEntries(archive: Uint8Array): Generator<ZipEntry> {
  const view = new DataView(archive.buffer, archive.byteOffset, archive.length);
  const [u16, u32] = [(at: number) => view.getUint16(at, true), (at: number) => view.getUint32(at, true)];
  const u64 = (at: number): number => u32(at) + u32(at + 4) * 2 ** 32;
  let end = archive.length - END_BYTES;
  while (u32(end) !== SIGNATURES.end) if (archive.length - --end > END_BYTES + MAX_COMMENT_BYTES) throw new Error('no directory');
  const end64 = end >= 20 && u32(end - 20) === SIGNATURES.zip64Locator ? u64(end - 12) : undefined;
  let [count, at] = end64 === undefined ? [u16(end + 10), u32(end + 16)] : [u64(end64 + 32), u64(end64 + 48)];
  for (; count > 0; count--) {
    if (u32(at) !== SIGNATURES.entry) throw new Error('no entry');
    const extras = at + 46 + u16(at + 28);
    const comment = extras + u16(at + 30);
    let zip64 = extras;
    while (zip64 < comment && u16(zip64) !== 1) zip64 += 4 + u16(zip64 + 2);
    let wideCount = 0;
    const [bytes = 0, packedBytes = 0, header = 0] = [u32(at + 24), u32(at + 20), u32(at + 42)].map((value) =>
      value === IN_ZIP64_FIELD && zip64 < comment ? u64(zip64 + 4 + 8 * wideCount++) : value,
    );
    const start = header + 30 + u16(header + 26) + u16(header + 28);
    yield {
      nameBytes: archive.subarray(at + 46, extras),
      method: u16(at + 10),
      bytes,
      packed: archive.subarray(start, start + packedBytes),
    };
    at = comment + u16(at + 32);
  }
}

/** Undefined if the entry is damaged, has another size than it claims, or uses another method. */
export function contentOf({ method, bytes, packed }: ZipEntry): Uint8Array | undefined {
  if (method !== METHODS.deflated) return method === METHODS.stored && packed.length === bytes ? packed : undefined;
  const content = new Uint8Array(bytes);
  let [length, silentBytes] = [0, 0];
  const inflater = new Inflate((part) => {
    // This throws beyond the claimed size.
    content.set(part, length);
    length += part.length;
    if (part.length > 0) silentBytes = 0;
  });
  // One step inflates to at most about four times the size of the entry.
  const step = Math.max(256, bytes >> 8, packed.length >> 8);
  try {
    // The library would copy what follows the last block again with each step.
    for (let at = 0; at < packed.length && silentBytes < MAX_SILENT_BYTES; at += step) {
      silentBytes += step;
      inflater.push(packed.subarray(at, at + step), at + step >= packed.length);
    }
  } catch {
    return undefined;
  }
  return length === bytes ? content : undefined;
}
