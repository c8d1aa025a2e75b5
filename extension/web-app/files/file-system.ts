// `workspace.fs`, the search, the watchers and the dialogs for files. It sends each path to saved, temporary or shipped
// files.
import type * as api from 'vscode';
import { Store } from '../storage/store.ts';
import { Disposable, EventEmitter, FileSystemError, FileType, Uri } from '../values/api-values.ts';
import { matchesGlob } from '../../../lab-cluster/base/text/glob.ts';
import { type Entry, FileTree } from './file-tree.ts';
import { DOWNLOADS, isEditedCopy, isWithin, nameOf, SHIPPED, UPLOADS, WORKSPACE, withSuffix } from './paths.ts';
import type { ShippedFiles } from './shipped-files.ts';
import { chooseFiles, download, nameUploads, readUpload } from './transfers.ts';

const folder: api.WorkspaceFolder = { uri: Uri.file(WORKSPACE), name: nameOf(WORKSPACE), index: 0 };

export class FileSystem {
  readonly saved: FileTree;
  readonly renames = new EventEmitter<api.FileRenameEvent>();
  readonly #temporary = new FileTree(new Store());
  readonly #shipped: ShippedFiles;
  readonly #readOnlySchemes = new Set<string>();
  readonly #providers = new Map<string, api.FileSystemProvider>();
  readonly #changes = new EventEmitter<Uri>();
  readonly #warn: (text: string) => void;

  constructor(store: Store, shipped: ShippedFiles, warn: (text: string) => void) {
    this.saved = new FileTree(store);
    this.#shipped = shipped;
    this.#warn = warn;
    this.saved.createFolder(WORKSPACE);
    for (const tree of [this.saved, this.#temporary])
      tree.onDidChange(({ path }) => this.#changes.fire(Uri.file(path)));
    store.onConflict(({ key, before }) => {
      // All tabs share the playground and the folders of projects.
      const bytes =
        isWithin(WORKSPACE, key) || /^\/storage\/shared\/[^/]+\/course\/\w+\/[\w-]+\//.test(key)
          ? (before as Entry).bytes
          : undefined;
      if (bytes !== undefined && !this.hasContent(key, bytes)) this.keepOtherVersion(key, bytes);
    });
  }

  /** A file of any scheme was created, changed or deleted. */
  readonly onDidChange = this.#changes.event;

  hasContent(path: string, bytes: Uint8Array): boolean {
    if (!this.saved.has(path) || this.saved.stat(path).type !== FileType.File) return false;
    const own = this.saved.read(path);
    return own.length === bytes.length && own.every((byte, index) => byte === bytes[index]);
  }

  /** For a file that two writers have changed at the same time. */
  keepOtherVersion(path: string, bytes: Uint8Array): void {
    const copy = this.saved.freePath(withSuffix(path, 'other'));
    this.saved.write(copy, bytes);
    this.#warn(
      `${nameOf(path)} was also changed elsewhere, for example in another tab. That version is now in ${nameOf(copy)}.`,
    );
  }

  isWritable({ scheme, path }: Uri): boolean {
    return scheme === 'file'
      ? !isWithin(SHIPPED, path)
      : this.#providers.has(scheme) && !this.#readOnlySchemes.has(scheme);
  }

  readonly fs = {
    stat: async (uri: Uri): Promise<api.FileStat> => await (this.#providerOf(uri)?.stat(uri) ?? this.#stat(uri.path)),
    readFile: async (uri: Uri): Promise<Uint8Array> =>
      await (this.#providerOf(uri)?.readFile(uri) ?? this.#read(uri.path)),
    readDirectory: async (uri: Uri): Promise<[string, api.FileType][]> =>
      await (this.#providerOf(uri)?.readDirectory(uri) ?? this.#list(uri.path)),
    writeFile: async (uri: Uri, bytes: Uint8Array): Promise<void> => {
      const provider = this.#providerOf(uri);
      if (provider !== undefined) await provider.writeFile(uri, bytes, { create: true, overwrite: true });
      else if (isWithin(DOWNLOADS, uri.path)) download(nameOf(uri.path), bytes);
      else this.#writable(uri).write(uri.path, bytes);
    },
    createDirectory: async (uri: Uri): Promise<void> => this.#writable(uri).createFolder(uri.path),
    delete: async (uri: Uri, options: { recursive?: boolean; useTrash?: boolean } = {}): Promise<void> => {
      if (options.useTrash === true) throw FileSystemError.Unavailable('the page has no trash');
      this.#writable(uri).delete(uri.path, options);
    },
    rename: async (from: Uri, to: Uri, options?: { overwrite?: boolean }): Promise<void> => {
      if (this.#writable(from) !== this.#writable(to)) throw FileSystemError.NoPermissions(to);
      this.#writable(from).rename(from.path, to.path, options);
    },
  };

  readonly workspace = {
    fs: this.fs,
    workspaceFolders: [folder] as readonly api.WorkspaceFolder[],
    onDidRenameFiles: this.renames.event,
    getWorkspaceFolder: ({ scheme, path }: Uri) =>
      scheme === 'file' && isWithin(WORKSPACE, path) ? folder : undefined,
    asRelativePath: (file: Uri | string, withFolder = false): string => {
      const path = typeof file === 'string' ? file : file.path;
      return path.startsWith(`${WORKSPACE}/`) ? path.slice(withFolder ? 1 : WORKSPACE.length + 1) : path;
    },
    findFiles: async (include: string, exclude?: string | null, limit?: number): Promise<Uri[]> =>
      this.saved
        .filesBelow(WORKSPACE)
        .filter(
          (path) =>
            matchesGlob(`${WORKSPACE}/${include}`, path) && !(exclude && matchesGlob(`${WORKSPACE}/${exclude}`, path)),
        )
        .slice(0, limit)
        .map(Uri.file),
    createFileSystemWatcher: (
      pattern: string,
      ignoreCreateEvents = false,
      ignoreChangeEvents = false,
      ignoreDeleteEvents = false,
    ) => {
      const events = {
        created: new EventEmitter<Uri>(),
        changed: new EventEmitter<Uri>(),
        deleted: new EventEmitter<Uri>(),
      };
      const ignored = { created: ignoreCreateEvents, changed: ignoreChangeEvents, deleted: ignoreDeleteEvents };
      const subscription = this.saved.onDidChange(({ change, path }) => {
        if (!ignored[change] && isWithin(WORKSPACE, path) && matchesGlob(pattern, path))
          events[change].fire(Uri.file(path));
      });
      return Object.assign(subscription, {
        onDidCreate: events.created.event,
        onDidChange: events.changed.event,
        onDidDelete: events.deleted.event,
      });
    },
    registerFileSystemProvider: (
      scheme: string,
      provider: api.FileSystemProvider,
      options?: { readonly isReadonly?: unknown },
    ): Disposable => {
      if (options?.isReadonly === true) this.#readOnlySchemes.add(scheme);
      this.#providers.set(scheme, provider);
      const subscription = provider.onDidChangeFile((changes) => changes.forEach(({ uri }) => this.#changes.fire(uri)));
      return Disposable.from(subscription, new Disposable(() => this.#providers.delete(scheme)));
    },
  };

  readonly window = {
    /** The browser decides where the file goes, or asks, when the extension writes it. */
    showSaveDialog: async ({ defaultUri, filters = {} }: api.SaveDialogOptions = {}): Promise<Uri | undefined> =>
      Uri.file(`${DOWNLOADS}/${nameOf(defaultUri?.path ?? `kubelab.${Object.values(filters)[0]?.[0] ?? 'txt'}`)}`),
    showOpenDialog: async ({
      canSelectMany = false,
      canSelectFolders = false,
      filters = {},
    }: api.OpenDialogOptions = {}): Promise<Uri[] | undefined> => {
      const accept = Object.values(filters).flatMap((endings) => endings.map((ending) => `.${ending}`));
      const files = nameUploads(
        await chooseFiles(
          canSelectFolders ? { webkitdirectory: true } : { multiple: canSelectMany, accept: accept.join(',') },
        ),
      );
      const place = this.#temporary.freePath(`${UPLOADS}/upload`);
      for (const { file, name } of files) this.#temporary.write(`${place}/${name}`, await readUpload(file));
      const chosen = new Set(files.flatMap(({ name }) => name.split('/', 1)));
      return chosen.size === 0 ? undefined : [...chosen].map((name) => Uri.file(`${place}/${name}`));
    },
  };

  #providerOf(uri: Uri): api.FileSystemProvider | undefined {
    const provider = this.#providers.get(uri.scheme);
    if (provider === undefined && uri.scheme !== 'file') throw FileSystemError.Unavailable(uri);
    return provider;
  }

  #treeOf(path: string): FileTree {
    return isWithin(UPLOADS, path) || isWithin(DOWNLOADS, path) || isEditedCopy(path) ? this.#temporary : this.saved;
  }

  #writable(uri: Uri): FileTree {
    if (uri.scheme !== 'file' || !this.isWritable(uri)) throw FileSystemError.NoPermissions(uri);
    return this.#treeOf(uri.path);
  }

  #pathsBelow(path: string): string[] {
    if (!isWithin(SHIPPED, path)) return this.#treeOf(path).pathsBelow(path);
    return [...this.#shipped.sizes.keys()]
      .map((name) => `${SHIPPED}/${name}`)
      .filter((each) => each.startsWith(`${path}/`));
  }

  #stat(path: string): api.FileStat {
    if (!isWithin(SHIPPED, path)) return this.#treeOf(path).stat(path);
    const size = this.#shipped.sizes.get(path.slice(SHIPPED.length + 1));
    if (size === undefined && this.#pathsBelow(path).length === 0) throw FileSystemError.FileNotFound(path);
    return { type: size === undefined ? FileType.Directory : FileType.File, size: size ?? 0, ctime: 0, mtime: 0 };
  }

  #read(path: string): Uint8Array | Promise<Uint8Array> {
    if (this.#stat(path).type !== FileType.File) throw FileSystemError.FileIsADirectory(path);
    return isWithin(SHIPPED, path) ? this.#shipped.read(path.slice(SHIPPED.length + 1)) : this.#treeOf(path).read(path);
  }

  #list(path: string): [string, api.FileType][] {
    if (this.#stat(path).type !== FileType.Directory) throw FileSystemError.FileNotADirectory(path);
    const names = new Set(this.#pathsBelow(path).flatMap((each) => each.slice(path.length + 1).split('/', 1)));
    return [...names].map((name) => [name, this.#stat(`${path}/${name}`).type]);
  }
}
