// The host of desktop VS Code and of remote windows: the disk, and worker threads.
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { availableParallelism, homedir } from 'node:os';
import * as path from 'node:path';
import { Worker } from 'node:worker_threads';
import { decodeText, sourceText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { readIfExists } from '../../lab-cluster/manifests/validation/manifest-file.node.ts';
import { DirectoryHeld, holdDirectory } from '../../lab-cluster/host/node/disk/directory-lock.ts';
import { loadNodeDownloads } from '../../lab-cluster/host/node/downloads/load-node-downloads.ts';
import { DiskFolder } from './disk-folder.ts';
import type { Files, Host, KeptFolder } from './host-types.ts';
import { moveProject } from './move-project.node.ts';
import { findProject, ownProject } from './own-projects.node.ts';
import { bugInCrash } from '../../lab-cluster/base/text/internal-error.ts';

/**
 * A cluster creates many short-lived objects. With a larger young generation, garbage collection takes a tenth less
 * time.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 64 };

const files: Files = {
  exists: async (file) => existsSync(file),
  async list(folder) {
    const entries = await readdir(folder, { withFileTypes: true });
    return entries.map((entry) => ({
      name: entry.name,
      type: entry.isFile() ? 'file' : entry.isDirectory() ? 'folder' : 'other',
    }));
  },
  sizeOf: async (file) => (await stat(file)).size,
  readText: async (file) => decodeText(await readFile(file), file),
  readSource: async (file) => sourceText(await readFile(file)),
  shippedText: (file) => readFileSync(file, 'utf8'),
  readManifest: async (file) => readIfExists(file),
  async writeText(file, text) {
    await mkdir(path.dirname(file), { recursive: true });
    await writeFile(file, text);
  },
  async writePrivate(file, text) {
    await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
    await writeFile(`${file}.new`, text, { mode: 0o600 });
    await rename(`${file}.new`, file);
  },
  remove: (file) => rm(file, { force: true }),
};

export const host: Host = {
  platform: process.platform,
  hasPorts: true,
  cores: availableParallelism(),
  path,
  files,
  fileSchemes: () => ['file'],
  pathOf: (uri) => uri.fsPath,
  uriOf: (file) => vscode.Uri.file(file),
  findFiles: (...search) => vscode.workspace.findFiles(...search),
  homeFolder: () => vscode.Uri.file(homedir()),
  folder: (root) => new DiskFolder(root),
  diskFolder: (uri) => (uri.scheme === 'file' ? new DiskFolder(uri.fsPath) : undefined),
  keptFolder,
  ownProject,
  moveProject,
  findProject,
  showFolder(folder) {
    const uri = vscode.Uri.file(folder);
    if (vscode.workspace.getWorkspaceFolder(uri) !== undefined)
      return vscode.commands.executeCommand('revealInExplorer', uri);
    // Adding the folder to this workspace would restart the extension.
    return vscode.commands.executeCommand('vscode.openFolder', uri, { forceNewWindow: true });
  },
  hasSavedCluster: (folder) => files.exists(path.join(folder, 'state.jsonl')),
  startWorker(file, { name, data, onMessage, onEnd }) {
    const worker = new Worker(file, { name, resourceLimits, workerData: data });
    worker.on('message', onMessage);
    worker.on('error', (error: Error) => onEnd(`stopped: ${bugInCrash(error) ?? error.message}`));
    worker.on('exit', (code) => onEnd(`ended with code ${code}.`));
    return worker;
  },
  largeTexts: (folder) => ({
    names: async () => (existsSync(folder) ? readdir(folder) : []),
    read: async (name) => (existsSync(path.join(folder, name)) ? readFile(path.join(folder, name), 'utf8') : undefined),
    write: (name, text) => files.writePrivate(path.join(folder, name), text),
    remove: (name) => files.remove(path.join(folder, name)),
  }),
  transport: (settings) => loadNodeDownloads().createNodeTransport(settings),
  randomId: randomUUID,
  sha256: (text) => createHash('sha256').update(text).digest('hex'),
  byteText: (bytes) => Buffer.from(bytes).toString('latin1'),
};

function keptFolder(folder: string): KeptFolder {
  return {
    async hold() {
      try {
        return holdDirectory(folder, 'window');
      } catch (error) {
        if (error instanceof DirectoryHeld) return undefined;
        throw error;
      }
    },
    names: async () => (existsSync(folder) ? readdirSync(folder) : []),
    async read(name) {
      try {
        return readFileSync(path.join(folder, name), 'utf8');
      } catch (error) {
        if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
        throw error;
      }
    },
    async write(name, text) {
      const file = path.join(folder, name);
      mkdirSync(folder, { recursive: true });
      writeFileSync(`${file}.new`, text);
      renameSync(`${file}.new`, file);
    },
    remove: async (name) => rmSync(path.join(folder, name), { force: true }),
  };
}
