// Gives a cluster in a web worker the user's files, which it gets from the editor: for rehearsals, sessions and
// imports.
import { decodeText } from '../../base/text/file-text.ts';
import { FetchedFiles } from '../../manifests/sources/fetched-files.ts';
import type { FileService } from '../../manifests/sources/file-requests.ts';
import { MAX_IMPORT_BYTES, MAX_SESSION_BYTES } from '../../index.ts';
import type { LabExtras } from '../lab-extras.ts';
import { savedSentences, type UserFiles } from '../user-files.ts';

const MIB = 1024 * 1024;
/** A browser unpacks a whole chunk before the size of the result can be checked. */
const CHUNK_BYTES = 64 * 1024;

export function editorFiles(service: FileService): Required<Pick<LabExtras, 'diskFiles' | 'fetchFiles' | 'userFiles'>> {
  const fetched = new FetchedFiles((wanted) => service.contents(wanted));
  const read = async (path: string, maxBytes: number): Promise<Uint8Array> =>
    (await service.read({ path, maxBytes })) ?? Promise.reject(new Error(`it is larger than ${maxBytes / MIB} MiB`));
  const userFiles: UserFiles = {
    readImportFile: async (path) => decodeText(await read(path, MAX_IMPORT_BYTES), path),
    readSessionFile: async (path) => unpacked(await read(path, MAX_SESSION_BYTES)),
    async saveSession(path, session) {
      const packed = streamOf(new TextEncoder().encode(session.text)).pipeThrough(new CompressionStream('gzip'));
      const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
      await service.write({ path, bytes });
      return savedSentences(path.slice(path.lastIndexOf('/') + 1), bytes.length, session);
    },
  };
  return { diskFiles: fetched.files, fetchFiles: fetched.fetchFor, userFiles: () => Promise.resolve(userFiles) };
}

/** It uses no Blob, which a worker cannot read in WebKit if the page is from the disk. */
function streamOf(bytes: Uint8Array): ReadableStream<Uint8Array<ArrayBuffer>> {
  let at = 0;
  return new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull: (stream) => (at < bytes.length ? stream.enqueue(bytes.slice(at, (at += CHUNK_BYTES))) : stream.close()),
  });
}

async function unpacked(bytes: Uint8Array): Promise<string> {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) throw new Error('it is not a kubelab session file');
  const reader = streamOf(bytes).pipeThrough<Uint8Array>(new DecompressionStream('gzip')).getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let length = 0; length <= MAX_SESSION_BYTES;) {
    const { value } = await reader
      .read()
      .catch(() => Promise.reject(new Error('it is damaged: its end, checksum or compression is wrong')));
    if (value === undefined) return text;
    length += value.length;
    text += decoder.decode(value, { stream: true });
  }
  await reader.cancel();
  throw new Error(`it holds more than ${MAX_SESSION_BYTES / MIB} MiB`);
}
