// The host of VS Code for the web and of the page: files through `workspace.fs`, and web workers.
import { vscode } from '../vscode.ts';
import { fromByteArray, hexOf } from '../../lab-cluster/base/text/byte-text.ts';
import { sha256 } from '../../lab-cluster/base/text/digest.ts';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { answerFileRequest } from '../../lab-cluster/manifests/sources/file-requests.ts';
import { hasSavedCluster } from '../../lab-cluster/host/browser/cluster-database.ts';
import { retried } from '../../lab-cluster/host/browser/indexed-database.ts';
import { holdLock } from '../../lab-cluster/host/browser/web-lock.ts';
import { storedTexts } from '../../lab-cluster/host/browser/stored-text.ts';
import { BrowserFiles, uriOfPath } from './browser-files.ts';
import { pathOfParts } from './browser-paths.ts';
import { findFiles } from './find-files.ts';
import type { Host, KeptFolder } from './host-types.ts';
import { VirtualFolder } from './virtual-folder.ts';
import { startWebWorker, webWorkerSettings } from './web-worker.ts';
import { createWorkerFiles } from './worker-files.ts';

const files = new BrowserFiles();
let extension: vscode.ExtensionContext;

/** Call this before anything uses the host. */
export function prepareHost(context: vscode.ExtensionContext): Promise<void> {
  extension = context;
  return files.prepare(context.extensionUri);
}

export const host: Host = {
  // VS Code for the web can open a folder of the user's disk.
  get platform() {
    return navigator.userAgent.includes('Windows') ? 'win32' : 'linux';
  },
  hasPorts: false,
  get cores() {
    return navigator.hardwareConcurrency;
  },
  path: posix,
  files,
  fileSchemes: () => [...new Set(['file', ...roots().map(({ scheme }) => scheme)])],
  pathOf: pathOfParts,
  uriOf: uriOfPath,
  findFiles,
  homeFolder: () => vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file('/'),
  folder: (root) => new VirtualFolder(uriOfPath(root), host.platform),
  diskFolder: () => undefined,
  keptFolder,
  // Opening the database would create it, also in an embedded page.
  hasSavedCluster: async (folder) => webWorkerSettings.keepsClusters && hasSavedCluster(folder),
  startWorker(file, { name, data, onMessage, onEnd }) {
    const service = createWorkerFiles((uri) =>
      roots().some(({ scheme, authority }) => uri.scheme === scheme && uri.authority === authority),
    );
    const listener = {
      message(message: unknown): void {
        if (!answerFileRequest(message, service, (answer) => worker.postMessage(answer))) onMessage(message);
      },
      error: (text: string) => onEnd(`stopped: ${text}`),
    };
    const { start = startWebWorker } = webWorkerSettings;
    const worker = start(
      file.endsWith('manifest-worker.cjs') ? 'manifests' : 'cluster',
      name,
      readShipped,
      listener,
      data,
    );
    return worker;
  },
  largeTexts: (folder) => storedTexts(folder, webWorkerSettings.keepsClusters ? 'database' : 'memory'),
  transport: () => undefined,
  // Both the page and VS Code's web extension host allow scripts from blobs.
  async loadBundle(file) {
    const code = (await readShipped(file)) as Uint8Array<ArrayBuffer>;
    const script = new Blob(['const module = {};', code, '\nexport default module.exports;'], {
      type: 'text/javascript',
    });
    return ((await import(URL.createObjectURL(script))) as { readonly default: unknown }).default;
  },
  // A page from a plain http server has no `randomUUID`.
  randomId: () => hexOf(crypto.getRandomValues(new Uint8Array(16))),
  sha256: (text) => hexOf(sha256(text)),
  byteText: fromByteArray,
};

async function readShipped(file: string): Promise<Uint8Array> {
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension.extensionUri, file));
}

/** The folders that have the user's files. */
function roots(): readonly vscode.Uri[] {
  return [extension.globalStorageUri, ...(vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri)];
}

function keptFolder(folder: string): KeptFolder {
  return {
    hold: () => holdLock(`kubelab ${folder}`),
    names: async () => ((await retried(() => files.list(folder).catch(unlessMissing))) ?? []).map(({ name }) => name),
    read: (name) => retried(() => files.readSource(`${folder}/${name}`).catch(unlessMissing)),
    write: (name, text) => files.writeText(`${folder}/${name}`, text),
    remove: async (name) => vscode.workspace.fs.delete(uriOfPath(`${folder}/${name}`)).then(undefined, unlessMissing),
  };
}

function unlessMissing(error: unknown): undefined {
  if ((error as vscode.FileSystemError).code !== 'FileNotFound') throw error;
}
