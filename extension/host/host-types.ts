// What the extension needs of the place where it runs: Node, or a browser. `#host` in package.json chooses the form for
// each build.
import type * as vscode from 'vscode';
import type { TextFolder } from '../../lab-cluster/host/downloads/cache-stores.ts';
import type { NetworkSettings, Transport } from '../../lab-cluster/host/downloads/transport.ts';
import type { RealFolder } from '../terminal/real-folder.ts';

export interface Host {
  /** As `process.platform`. It decides which file names are allowed. */
  readonly platform: string;
  /** Whether the cluster can open and call ports of this computer. */
  readonly hasPorts: boolean;
  /** How many threads can run at the same time. */
  readonly cores: number;
  readonly path: Paths;
  readonly files: Files;
  /** The schemes of the URIs that `files` and the workers can read. */
  fileSchemes(): readonly string[];
  pathOf(uri: vscode.Uri): string;
  uriOf(path: string): vscode.Uri;
  /** As `workspace.findFiles`. */
  findFiles(include: string, exclude: string | null | undefined, limit: number): Thenable<vscode.Uri[]>;
  /** Where a dialog offers to save a file that belongs to no workspace. */
  homeFolder(): vscode.Uri;
  folder(path: string): RealFolder;
  /** Undefined unless the folder is on a disk that the extension reaches directly. */
  diskFolder(uri: vscode.Uri): Disk | undefined;
  keptFolder(path: string): KeptFolder;
  /** Finds or creates the learner's own folder for a project, below `root`. A browser has no disk for it. */
  readonly ownProject?: (root: string, project: ProjectName) => Promise<OwnProject>;
  /**
   * Takes a project out of the extension's storage, and returns its new folder. Undefined if another window was faster.
   */
  readonly moveProject?: (root: string, project: StoredProject) => Promise<string | undefined>;
  /** The same, but it creates nothing. */
  readonly findProject?: (root: string, project: Pick<ProjectName, 'key'>) => Promise<OwnProject | undefined>;
  /** Shows a folder of the disk in the Explorer, in a new window unless it is in this workspace. */
  readonly showFolder?: (folder: string) => Thenable<unknown>;
  /** `folder`: as in the worker's method `keep`. */
  hasSavedCluster(folder: string): Promise<boolean>;
  /** `file`: the worker's bundle for Node. A browser starts its counterpart. */
  startWorker(file: string, options: WorkerOptions): HostWorker;
  /** Texts in the storage that no start reads. */
  largeTexts(folder: string): TextFolder;
  /** For downloads. Undefined in a browser, where they use `fetch`. */
  transport(settings: NetworkSettings): Transport | undefined;
  /** Takes the place of `require` in browsers, for the loaders of scripts/lib/lazy-bundles.mjs. */
  loadBundle?(file: string): Promise<unknown>;
  /** It cannot be guessed. */
  randomId(): string;
  /** In hexadecimal digits. */
  sha256(text: string): string;
  /** A text with one character for each byte. */
  byteText(bytes: Uint8Array): string;
}

/** As in `node:path`. */
export interface Paths {
  readonly sep: string;
  join(...parts: string[]): string;
  dirname(path: string): string;
  basename(path: string): string;
  extname(path: string): string;
  relative(from: string, to: string): string;
  isAbsolute(path: string): boolean;
}

export interface FolderEntry {
  readonly name: string;
  /** A link counts as `other`. */
  readonly type: 'file' | 'folder' | 'other';
}

/** The user's files, the extension's storage, and the files that it ships. */
export interface Files {
  exists(path: string): Promise<boolean>;
  list(folder: string): Promise<readonly FolderEntry[]>;
  sizeOf(file: string): Promise<number>;
  /** Rejects a file with an invalid byte. */
  readText(file: string): Promise<string>;
  /** Reads a file that may have invalid bytes, and keeps them as `sourceText` does. */
  readSource(file: string): Promise<string>;
  /**
   * For shipped files that delay a page. Undefined if the host must fetch the file first. The indexes of the course are
   * always there.
   */
  shippedText(file: string): string | undefined;
  /** For a file that the user has not named, which may be missing, huge or a pipe. */
  readManifest(file: string): Promise<string | undefined>;
  /** Also creates the folders above. */
  writeText(file: string, text: string): Promise<void>;
  /** Only the user can read the file. A crash leaves its earlier version. */
  writePrivate(file: string, text: string): Promise<void>;
  /** A missing file is no error. */
  remove(file: string): Promise<void>;
}

export interface Disk extends RealFolder {
  changeMode(path: string, mode: number | undefined): Promise<void>;
}

/**
 * A folder of the storage that one window at a time changes. Node does not wait for other work, so a closing window
 * loses no write.
 */
export interface KeptFolder {
  /** Resolves to the function that releases the folder, or to undefined if another window has it. */
  hold(): Promise<(() => void) | undefined>;
  names(): Promise<readonly string[]>;
  /** Undefined if there is no such file. Rejects if it cannot be read. */
  read(name: string): Promise<string | undefined>;
  /** A window that closes meanwhile leaves the earlier version of the file. */
  write(name: string, text: string): Promise<void>;
  remove(name: string): Promise<void>;
}

export interface ProjectName {
  /** Tells projects of one name in different courses apart. */
  readonly key: string;
  readonly name: string;
}

export interface StoredProject extends ProjectName {
  /** The folder in the extension's storage that holds the project's folder and its notes. */
  readonly stored: string;
}

export interface OwnProject {
  readonly folder: string;
  /** The folder for the notes and the safety copies. */
  readonly notes: string;
}

export interface WorkerOptions {
  readonly name: string;
  readonly data: { readonly warmsUp: true } | undefined;
  readonly onMessage: (message: unknown) => void;
  /** `how` continues a sentence that begins with the worker's name. */
  readonly onEnd: (how: string) => void;
}

export interface HostWorker {
  postMessage(message: unknown): void;
  terminate(): unknown;
}
