// The first script of a web worker: runs the bundles that Node's worker also runs. It needs neither `eval` nor a
// server.
import { fromByteArray, toByteArray } from '../../base/text/byte-text.ts';
import { decompress } from '../../unix/compress/gzip-format.ts';
import { type CodeMessage, scriptParts, type WorkerScript, type WorkerSetup } from '../worker-start.ts';

type Bundle = (module: { exports: unknown }, require: (name: string) => unknown) => void;

const scope = self as unknown as DedicatedWorkerGlobalScope & { kubelabBundle: Bundle; kubelabWorker: WorkerSetup };
const code = new Map<string, WorkerScript<Blob>>();
/** The YAML parser asks for these two modules of Node, and works without their content. */
const modules = new Map<string, unknown>([
  ['process', { env: {} }],
  ['buffer', {}],
]);
let gzipUrls: Readonly<Record<string, string>> = {};

scope.addEventListener('message', (event: MessageEvent<Partial<CodeMessage<Blob>> | null>) => {
  const { code: files, start } = event.data ?? {};
  if (files === undefined) return;
  event.stopImmediatePropagation();
  for (const [path, content] of Object.entries(files)) code.set(path, content);
  if (start === undefined) return;
  gzipUrls = start.gzipUrls;
  scope.kubelabWorker = start.setup;
  load(start.program);
});
// As in Node, the owner of the worker learns of it.
scope.addEventListener('unhandledrejection', ({ reason }) => reportError(reason));

function load(name: string): unknown {
  const path = name.replace(/^\.\.\//, 'dist/');
  if (!modules.has(path)) modules.set(path, run(code.get(path) ?? { content: download(path) }));
  return modules.get(path);
}

function run({ content, url }: WorkerScript<Blob>): unknown {
  const ownUrl = URL.createObjectURL(content);
  try {
    importScripts(ownUrl);
  } catch (error) {
    // In a page from the disk, WebKit lets a worker load only the addresses that the page has made.
    if (url === undefined) throw error;
    importScripts(url);
  } finally {
    URL.revokeObjectURL(ownUrl);
  }
  const module = { exports: {} };
  scope.kubelabBundle(module, load);
  return module.exports;
}

/** It blocks the worker, because an event of the simulation cannot wait for a promise. */
function download(path: string): Blob {
  const url = gzipUrls[path];
  if (url === undefined) throw new Error(`a browser has no ${path}`);
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.responseType = 'arraybuffer';
  request.send();
  if (request.status !== 200) throw new Error(`${url} answers with status ${request.status}. Reload the page.`);
  const bytes = new Uint8Array(request.response as ArrayBuffer);
  // Some servers mark the file as encoded, and the browser has then unpacked it.
  const content = bytes[0] === 0x1f ? [...decompress(fromByteArray(bytes))].map(toByteArray) : [bytes];
  return new Blob(scriptParts(path, content), { type: 'text/javascript' });
}
