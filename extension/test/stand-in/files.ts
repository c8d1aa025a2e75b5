// The folders of the workspace, `workspace.fs` and the file watchers. The files are real ones in a temporary folder.
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { matchesGlob } from '../../../lab-cluster/base/text/glob.ts';
import { later, type Screen } from './screen.ts';
import { EventEmitter, FileType, Uri } from './values.ts';

type FileChange = 'created' | 'changed' | 'deleted';

export class Files {
  folders: readonly Uri[] = [];
  hasTrash = true;
  readonly changes = new EventEmitter<{ readonly change: FileChange; readonly uri: Uri }>();
  readonly folderChanges = new EventEmitter<void>();
  readonly renames = new EventEmitter<void>();
  readonly #screen: Screen;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  write(uri: Uri, content: Uint8Array | string): void {
    const change = existsSync(uri.fsPath) ? 'changed' : 'created';
    mkdirSync(path.dirname(uri.fsPath), { recursive: true });
    writeFileSync(uri.fsPath, content);
    this.changes.fire({ change, uri });
  }

  delete(uri: Uri, { recursive = false, useTrash = false } = {}): void {
    if (useTrash && !this.hasTrash) throw new Error('Unable to move the file to the trash');
    if (useTrash) this.#screen.show(`trash: ${uri.fsPath}`);
    if (!recursive && lstatSync(uri.fsPath).isDirectory()) rmdirSync(uri.fsPath);
    else rmSync(uri.fsPath, { recursive });
    this.changes.fire({ change: 'deleted', uri });
  }

  readonly fs = {
    readFile: (uri: Uri) => later(() => readFileSync(uri.fsPath)),
    writeFile: (uri: Uri, content: Uint8Array) => later(() => this.write(uri, content)),
    delete: (uri: Uri, options?: { recursive?: boolean; useTrash?: boolean }) => later(() => this.delete(uri, options)),
    rename: (from: Uri, to: Uri) => later(() => renameSync(from.fsPath, to.fsPath)),
    createDirectory: (uri: Uri) => later(() => void mkdirSync(uri.fsPath, { recursive: true })),
    readDirectory: (uri: Uri) =>
      later(() => readdirSync(uri.fsPath, { withFileTypes: true }).map((entry) => [entry.name, typeOf(entry)])),
    stat: (uri: Uri) =>
      later(() => {
        const stats = lstatSync(uri.fsPath);
        return { type: typeOf(stats), size: stats.size, mtime: stats.mtimeMs, ctime: stats.ctimeMs };
      }),
  };

  readonly workspace = {
    fs: this.fs,
    getWorkspaceFolder: (uri: Uri) => {
      const folder = this.#folderOf(uri);
      return folder && { uri: folder };
    },
    asRelativePath: (file: Uri | string, withFolder = this.folders.length > 1) => {
      const uri = typeof file === 'string' ? Uri.file(file) : file;
      const folder = this.#folderOf(uri);
      if (folder === undefined) return uri.fsPath;
      return uri.path.slice((withFolder ? path.posix.dirname(folder.path) : folder.path).length + 1);
    },
    findFiles: (include: string, exclude: string | null | undefined, limit: number) =>
      later(() =>
        this.folders
          .flatMap((folder) =>
            readdirSync(folder.fsPath, { recursive: true, encoding: 'utf8' })
              .map((name) => name.replaceAll(path.sep, '/'))
              .filter((name) => matchesGlob(include, name) && !(exclude && matchesGlob(exclude, name)))
              // VS Code promises no order.
              .sort((a, b) => (a < b ? 1 : -1))
              .map((name) => Uri.joinPath(folder, name)),
          )
          .slice(0, limit),
      ),
    createFileSystemWatcher: (pattern: string, ignoresCreate = false, ignoresChange = false, ignoresDelete = false) => {
      const events = {
        created: new EventEmitter<Uri>(),
        changed: new EventEmitter<Uri>(),
        deleted: new EventEmitter<Uri>(),
      };
      const ignored = { created: ignoresCreate, changed: ignoresChange, deleted: ignoresDelete };
      const subscription = this.#screen.event(
        `watcher of ${pattern}`,
        this.changes,
      )(({ change, uri }) => {
        if (!ignored[change] && this.#folderOf(uri) !== undefined && matchesGlob(pattern, uri.path))
          events[change].fire(uri);
      });
      const { created, changed, deleted } = events;
      return {
        onDidCreate: created.event,
        onDidChange: changed.event,
        onDidDelete: deleted.event,
        dispose: () => subscription.dispose(),
      };
    },
  };

  #folderOf(uri: Uri): Uri | undefined {
    return this.folders.find((folder) => `${String(uri)}/`.startsWith(`${String(folder)}/`));
  }
}

function typeOf(entry: { isFile(): boolean; isDirectory(): boolean; isSymbolicLink(): boolean }): number {
  if (entry.isSymbolicLink()) return FileType.SymbolicLink | FileType.File;
  return entry.isFile() ? FileType.File : entry.isDirectory() ? FileType.Directory : FileType.Unknown;
}
