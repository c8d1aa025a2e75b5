// Lists the entries of a zip archive, and unpacks one at a time.
// zip.js stops when an entry exceeds the size that it claims. fflate, which writes our archives, would inflate all of
// it first.
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';

export interface ZipEntry {
  readonly nameBytes: Uint8Array;
  /** The larger of the packed and the unpacked size, as the directory claims them. */
  readonly bytes: number;
  /** Undefined if the entry is damaged, has another size than it claims, has a password, or uses a rare method. */
  content(): Promise<Uint8Array | undefined>;
}

/** Throws if the directory is damaged. It accepts any name, such as `../up`. */
export async function* zipEntries(archive: Uint8Array): AsyncGenerator<ZipEntry> {
  const reader = new ZipReader(new Uint8ArrayReader(archive), {
    strictness: 'tolerant',
    useWebWorkers: false,
    checkCrc32: true,
  });
  for await (const entry of reader.getEntriesGenerator())
    yield {
      nameBytes: entry.rawFilename,
      bytes: Math.max(entry.uncompressedSize, entry.compressedSize),
      content: async () =>
        entry.directory ? undefined : entry.getData<Uint8Array>(new Uint8ArrayWriter()).catch(() => undefined),
    };
}
