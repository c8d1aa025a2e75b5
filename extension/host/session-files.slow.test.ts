// Tests the session files and imports of a cluster in a browser, over the messages that the editor answers.
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import {
  answerFileRequest,
  createFileClient,
  type FileService,
} from '../../lab-cluster/manifests/sources/file-requests.ts';
import { MAX_IMPORT_BYTES, MAX_SESSION_BYTES, type WrittenSession } from '../../lab-cluster/index.ts';
import { editorFiles } from '../../lab-cluster/host/browser/editor-files.ts';

function userFiles(stored: Record<string, Uint8Array>) {
  const service: FileService = {
    contents: async () => [],
    async read({ path, maxBytes }) {
      const bytes = stored[path];
      if (bytes === undefined) throw new Error('no such file');
      return bytes.length > maxBytes ? undefined : bytes;
    },
    write: async ({ path, bytes }) => void (stored[path] = bytes),
  };
  const client = createFileClient((request) =>
    answerFileRequest(request, service, (answer): unknown => client.receive(answer)),
  );
  return editorFiles(client.service).userFiles();
}

test('a session file has the format that Node reads and writes', async () => {
  const text = JSON.stringify('€'.repeat(100_000));
  const stored = { '/node': gzipSync(text), '/web': new Uint8Array() };
  const files = await userFiles(stored);
  const [sentence] = await files.saveSession('/web', { text, hash: 'abc', inputs: 2, secrets: 0 } as WrittenSession);
  expect(sentence).toBe('Saved web (1 KiB): 2 inputs, hash abc.');
  expect([gunzipSync(stored['/web']).toString(), await files.readSessionFile('/node')]).toEqual([text, text]);
});

test('rejects a session file that is missing, foreign, cut off or too large', async () => {
  const large = gzipSync(Buffer.alloc(MAX_SESSION_BYTES + 1), { level: 1 });
  const files = await userFiles({ foreign: Buffer.from('{}'), cut: gzipSync('{}').subarray(0, -3), large });
  await expect(files.readSessionFile('missing')).rejects.toThrow('no such file');
  await expect(files.readSessionFile('foreign')).rejects.toThrow('it is not a kubelab session file');
  await expect(files.readSessionFile('cut')).rejects.toThrow('it is damaged');
  await expect(files.readSessionFile('large')).rejects.toThrow(/it holds more than \d+ MiB/);
});

test('an import may be UTF-16, and has a limit', async () => {
  const files = await userFiles({
    wide: Buffer.from('\ufeffkind: List', 'utf16le'),
    large: new Uint8Array(MAX_IMPORT_BYTES + 1),
  });
  expect(await files.readImportFile('wide')).toBe('kind: List');
  await expect(files.readImportFile('large')).rejects.toThrow(/it is larger than \d+ MiB/);
});
