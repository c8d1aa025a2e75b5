// Starts the cluster's worker or the manifest worker in a browser. It needs only the bytes of shipped files, so it also
// works without a server.
import {
  type CodeMessage,
  scriptParts,
  type WorkerKind,
  type WorkerScript,
} from '../../lab-cluster/host/worker-start.ts';
import { textOf } from '../lab/errors.ts';

const PROGRAM = 'dist/host/worker.cjs';
const LOADER = 'dist/web/loader.js';
/** Lists the files that the program loads on first use. */
const PARTS = 'dist/web/parts.json';
/** The first command in the terminal needs these. */
const EARLY_PARTS = ['dist/computer/computers.cjs', 'dist/unix/programs.cjs', 'dist/unix/parser.cjs'];
/** Only `kubelab help` reads it. A worker that cannot fetch it gets it soon after its start. */
const MANUAL = { part: 'dist/manual/manual.json', afterMs: 3000 };
/** The other parts arrive after this time, so that the cluster keeps working without a network. */
const PREFETCH_AFTER_MS = 15_000;

interface WebWorker {
  postMessage(message: unknown): void;
  terminate(): void;
}

interface WorkerListener {
  message(message: unknown): void;
  /** The worker has ended. */
  error(text: string): void;
}

/** The projects that compile this file have different globals. */
declare const Worker: new (
  url: string,
  options: { name: string },
) => WebWorker & {
  onmessage(event: { data: unknown }): void;
  onerror(event: { message?: string; preventDefault(): void }): void;
};

/** The page sets these before the extension starts. */
export const webWorkerSettings: {
  /**
   * The absolute address of a shipped file in gzip format. A worker starts without waiting for the parts that have one.
   */
  gzipUrlOf?: (path: string) => string | undefined;
  keepsClusters: boolean;
  /** Replaces `startWebWorker`, because the page starts its first worker before the extension has loaded. */
  start?: typeof startWebWorker;
} = { keepsClusters: true };

type SharedBlob = Required<WorkerScript<Blob>>;

/** All workers share these bytes. */
const blobs = new Map<string, Promise<SharedBlob>>();

/** Returns at once. Messages wait until the worker has its code. `read` gets a path below the extension's folder. */
export function startWebWorker(
  kind: WorkerKind,
  name: string,
  read: (path: string) => PromiseLike<Uint8Array>,
  listener: WorkerListener,
  data?: { readonly warmsUp?: boolean },
): WebWorker {
  const waiting: unknown[] = [];
  let worker: InstanceType<typeof Worker> | undefined;
  let prefetch: ReturnType<typeof setTimeout> | undefined;
  let hasEnded = false;
  const terminate = (): void => {
    hasEnded = true;
    clearTimeout(prefetch);
    worker?.terminate();
  };
  const fail = (text: string): void => {
    if (hasEnded) return;
    terminate();
    listener.error(text);
  };
  const codeOf = async (paths: readonly string[]): Promise<Record<string, SharedBlob>> =>
    Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await blobOf(path, read)] as const)));
  // After a failure, the worker asks for the part itself when it needs it.
  const sendParts = (paths: readonly string[]): void =>
    void codeOf(paths).then(
      (code) => worker?.postMessage({ code }),
      () => undefined,
    );
  const start = async (): Promise<void> => {
    const { gzipUrlOf, keepsClusters } = webWorkerSettings;
    const [loader, list] = await Promise.all([blobOf(LOADER, read), blobOf(PARTS, read), blobOf(PROGRAM, read)]);
    const parts = JSON.parse(await list.content.text()) as readonly string[];
    const served = parts.filter((path) => gzipUrlOf?.(path) !== undefined);
    const late = parts.filter((path) => path === MANUAL.part || served.includes(path));
    const code = await codeOf([PROGRAM, ...parts.filter((path) => !late.includes(path))]);
    if (hasEnded) return;
    worker = new Worker(loader.url, { name });
    worker.onmessage = (event) => listener.message(event.data);
    worker.onerror = (event) => {
      event.preventDefault();
      fail(event.message || 'the browser does not let this page start a web worker');
    };
    const gzipUrls = Object.fromEntries(served.map((path) => [path, gzipUrlOf?.(path) ?? '']));
    worker.postMessage({
      code,
      start: { program: PROGRAM, setup: { kind, keepsClusters, ...data }, gzipUrls },
    } satisfies CodeMessage<Blob>);
    for (const message of waiting.splice(0)) worker.postMessage(message);
    sendParts(late.filter((path) => blobs.has(path) || (kind === 'cluster' && EARLY_PARTS.includes(path))));
    prefetch = setTimeout(() => sendParts(late), MANUAL.part in gzipUrls ? PREFETCH_AFTER_MS : MANUAL.afterMs);
  };
  start().catch((error: unknown) => fail(textOf(error)));
  return {
    postMessage: (message) => (worker === undefined ? void waiting.push(message) : worker.postMessage(message)),
    terminate,
  };
}

function blobOf(path: string, read: (path: string) => PromiseLike<Uint8Array>): Promise<SharedBlob> {
  let blob = blobs.get(path);
  if (blob === undefined) {
    blob = Promise.resolve(read(path)).then((bytes) => {
      const parts = [bytes as Uint8Array<ArrayBuffer>];
      const content = new Blob(path === LOADER || path === PARTS ? parts : scriptParts(path, parts), {
        type: 'text/javascript',
      });
      return { content, url: URL.createObjectURL(content) };
    });
    blobs.set(path, blob);
    blob.catch(() => blobs.delete(path));
  }
  return blob;
}
