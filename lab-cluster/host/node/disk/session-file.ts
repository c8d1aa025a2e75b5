// Reads and writes session files on this computer, for the command and the editor. A file is its JSON text, compressed
// with gzip.
import { open } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { decodeText } from '../../../base/text/file-text.ts';
import { MAX_IMPORT_BYTES, MAX_SESSION_BYTES, type WrittenSession } from '../../../index.ts';
import { savedSentences } from '../../user-files.ts';
import { errorCode, reasonOf } from './error-code.ts';
import { replaceFile } from './replace-file.ts';

const GZIP_START = 0x1f8b;
const MIB = 1024 * 1024;

/**
 * Returns the size of the file. Only its owner can read it, because it holds Secrets. An older file stays if the write
 * fails.
 */
export async function writeSessionFile(path: string, text: string): Promise<number> {
  const bytes = await packSession(text);
  try {
    replaceFile(path, bytes, { mode: 0o600 });
  } catch (error) {
    throw new Error(`cannot write ${path}: ${reasonOf(error)}`);
  }
  return bytes.length;
}

export function packSession(text: string): Promise<Buffer> {
  return promisify(gzip)(text, { level: 9 });
}

/** The message of an error continues "cannot open FILE: ". */
export async function readSessionFile(path: string): Promise<string> {
  const bytes = await readLimited(path, MAX_SESSION_BYTES);
  if (bytes.length < 2 || bytes.readUInt16BE() !== GZIP_START) throw new Error('it is not a kubelab session file');
  try {
    return (await promisify(gunzip)(bytes, { maxOutputLength: MAX_SESSION_BYTES })).toString();
  } catch (error) {
    if (errorCode(error) === 'ERR_BUFFER_TOO_LARGE')
      throw new Error(`it holds more than ${MAX_SESSION_BYTES / MIB} MiB`);
    throw new Error(
      errorCode(error) === 'Z_BUF_ERROR'
        ? 'it is damaged: its end is missing'
        : 'it is damaged: its checksum or compression is wrong',
    );
  }
}

/** Reads the YAML or JSON of objects to import. */
export async function readImportFile(path: string): Promise<string> {
  return decodeText(await readLimited(path, MAX_IMPORT_BYTES), path);
}

/** It also reads pipes, whose size is unknown. */
async function readLimited(path: string, maxBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    const file = await open(path);
    try {
      length = (await file.stat()).size > maxBytes ? Number.POSITIVE_INFINITY : 0;
      while (length <= maxBytes) {
        const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(MIB), 0, MIB, null);
        if (bytesRead === 0) break;
        chunks.push(Buffer.from(buffer.subarray(0, bytesRead)));
        length += bytesRead;
      }
    } finally {
      await file.close();
    }
  } catch (error) {
    throw new Error(reasonOf(error));
  }
  if (length > maxBytes) throw new Error(`it is larger than ${maxBytes / MIB} MiB`);
  return Buffer.concat(chunks);
}

/** Writes the file, and returns what the user is told about it. */
export async function saveSession(path: string, session: WrittenSession): Promise<readonly string[]> {
  return savedSentences(path, await writeSessionFile(path, session.text), session);
}
