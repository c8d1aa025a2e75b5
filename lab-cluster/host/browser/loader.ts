// The first script of a web worker: runs the bundles that Node's worker also runs. It needs neither `eval` nor a server.
import { fromByteArray, toByteArray } from '../../base/text/byte-text.ts';
import { decompress } from '../../unix/compress/gzip-format.ts';
import type { CodeMessage, WorkerSetup } from '../worker-start.ts';

type Bundle = (module: { exports: unknown }, require: (name: string) => unknown) => void;

const scope = self as unknown as DedicatedWorkerGlobalScope & { kubelabBundle: Bundle; kubelabWorker: WorkerSetup };
const code = new Map<string, Blob>();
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
  if (!modules.has(path)) {
    const content = code.get(path) ?? download(path);
    modules.set(path, path.endsWith('.json') ? JSON.parse(new FileReaderSync().readAsText(content)) : run(path, content));
  }
  return modules.get(path);
}

function run(path: string, content: Blob): unknown {
  const parts = ['self.kubelabBundle = (function (module, require) {', content, `\n});\n//# sourceURL=${path}`];
  const url = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
  try {
    importScripts(url);
  } finally {
    URL.revokeObjectURL(url);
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
  return new Blob(bytes[0] === 0x1f ? [...decompress(fromByteArray(bytes))].map(toByteArray) : [bytes]);
}
