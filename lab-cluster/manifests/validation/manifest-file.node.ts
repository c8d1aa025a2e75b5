// Reads manifest files from disk, in the encodings that kubectl accepts, and determines their role from the files
// around them.
import { closeSync, fstatSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { MAX_FILE_BYTES, sourceText } from '../../base/text/file-text.ts';
import { type FileRole, roleOf } from './file-role.ts';

export function readSource(file: string): string {
  return sourceText(readBytes(file));
}

/** `-` is standard input. Throws if the file is too large, without reading all of it. */
export function readBytes(file: string): Uint8Array {
  const descriptor = file === '-' ? 0 : openSync(file, 'r');
  try {
    const facts = fstatSync(descriptor);
    const bytes = !facts.isFile()
      ? readStream(descriptor)
      : facts.size > MAX_FILE_BYTES
        ? undefined
        : readFileSync(descriptor);
    if (bytes === undefined)
      throw new Error(`it is larger than the limit of ${MAX_FILE_BYTES / 1_000_000} MB. Split it into several files`);
    return bytes;
  } finally {
    if (file !== '-') closeSync(descriptor);
  }
}

/** Reads a pipe or device, whose size is not known. Undefined if it is too large. */
function readStream(descriptor: number): Uint8Array | undefined {
  const bytes = Buffer.allocUnsafe(MAX_FILE_BYTES + 1);
  for (let length = 0; length < bytes.length;) {
    const count = readPart(descriptor, bytes.subarray(length));
    if (count === 0) return bytes.subarray(0, length);
    length += count;
  }
  return undefined;
}

function readPart(descriptor: number, into: Uint8Array): number {
  try {
    return readSync(descriptor, into);
  } catch (error) {
    // Windows reports the end of a pipe as an error.
    if ((error as NodeJS.ErrnoException).code === 'EOF') return 0;
    throw error;
  }
}

export function roleOfFile(file: string): FileRole {
  return file === '-' ? 'manifest' : roleOf(path.resolve(file).split(path.sep).join('/'), readIfExists);
}

/**
 * For a file that the user has not named. Reading a pipe or a device may never end, nor may a file of the kernel, whose
 * size is 0.
 */
export function readIfExists(file: string): string | undefined {
  try {
    const facts = statSync(file, { throwIfNoEntry: false });
    return facts?.isFile() !== true ? undefined : facts.size === 0 ? '' : readSource(file);
  } catch {
    return undefined;
  }
}
