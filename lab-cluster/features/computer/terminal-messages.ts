// What the terminals of the user's computer and the editor that shows them say to each other.
import type { DownloadRequest, DownloadResult } from '../../unix/download-types.ts';
import type { Bytes } from '../../unix/open-file.ts';
import type { ManifestNames } from '../../clients/kubectl/resources.ts';

/** What a path holds: the bytes of a file, `true` for a folder, or `false` for nothing. */
export type Entry = Bytes | boolean;

export interface FileUpdate {
  /** Relative to the shared folder, with slashes. */
  readonly path: string;
  readonly entry: Entry;
  /**
   * The permission bits on the real computer, if it has such bits. In a change: those of the real file that the shell
   * has moved here.
   */
  readonly mode?: number;
}

export interface FileChange extends FileUpdate {
  /** What the shell saw there before. The editor keeps its own version if that is another one. */
  readonly before: Entry;
}

/** A folder of the real computer whose files the shell has, too. */
export interface FolderName {
  /** Terminals with the same key share the files. */
  readonly key: string;
  readonly name: string;
  /**
   * The folder of a lesson. Its terminals get a computer of their own, so that its scripts reach no other real folder.
   */
  readonly isLesson?: boolean;
}

/** What has made a change. */
export interface ShellCommand {
  /** Unique in its worker. */
  readonly number: number;
  /** Empty for a change that a background job has made between two commands. */
  readonly line: string;
}

/** A file or folder that a command has used, for a shared link. */
export interface NamedPath {
  /** Relative to the terminal's folder, or absolute if it lies outside. */
  readonly path: string;
  /**
   * What a folder of this name stands for. `source`: a chart or an overlay. `application`: a source, or else its
   * manifests.
   */
  readonly folders: 'none' | 'source' | 'manifests' | 'recursive' | 'application';
  /** Whether the command sends the content. Share warns if such a path matches no file. */
  readonly isSent?: true;
  /** The content may or may not have reached the cluster. Share leaves the file out, and names it. */
  readonly isUnsure?: true;
}

/** A file that kubectl has applied. An overlay has no text. */
export interface AppliedFile {
  /** The key of a shared folder, and the path in it. */
  readonly folder: string;
  readonly path: string;
  /** For the objects that name none. */
  readonly namespace: string;
  readonly text: string;
  readonly outlines: readonly (ManifestNames & { readonly start: number; readonly end: number })[];
}

export interface TerminalOptions {
  readonly folder?: FolderName;
  readonly columns: number;
  readonly rows: number;
  /** Earlier command lines, the latest last. */
  readonly history: readonly string[];
  /** Where `vi` and `nano` show a file. Without it, in a tab. */
  readonly editor?: 'tab' | 'terminal';
}

/** The editor answers each question once. */
export type TerminalQuestion =
  /** Make these changes, and answer with those of the editor. `wantsAll`: with every file. */
  | {
      readonly type: 'sync';
      readonly folder: string;
      readonly changes: readonly FileChange[];
      readonly wantsAll: boolean;
      readonly command: ShellCommand;
    }
  /** Download a file if the user agrees. A consent for one time covers the requests with the same `command`. */
  | { readonly type: 'download'; readonly id: number; readonly command: string; readonly request: DownloadRequest }
  | { readonly type: 'cancelDownload'; readonly id: number }
  /** Undo the last command that has changed real files of this computer's folders. */
  | { readonly type: 'undo' }
  /** Open the cluster view, or a Service in the browser. The answer has a `report` if the host can do that. */
  | { readonly type: 'show'; readonly service?: { readonly namespace: string; readonly name: string } }
  /**
   * Open a file of a shared folder, and answer when its tab is closed. If only the terminal has the file, edit a copy
   * of `content`.
   */
  | { readonly type: 'editFile'; readonly folder: string; readonly path: string; readonly content: Bytes }
  /** The same for any other file. The answer has its new content. */
  | { readonly type: 'editCopy'; readonly name: string; readonly content: Bytes };

export interface TerminalAnswer {
  readonly updates?: readonly FileUpdate[];
  readonly content?: Bytes;
  readonly download?: DownloadResult;
  /** What an undo has done. */
  readonly report?: readonly string[];
  /** Sentences for the user. After a question to edit or to undo, they say what failed. */
  readonly problems?: readonly string[];
}

export type TerminalChange =
  | { readonly type: 'output'; readonly text: string }
  /**
   * A typed command has ended. It may have several lines. `namespace` is that of the current context in ~/.kube/config.
   */
  | { readonly type: 'line'; readonly line: string; readonly exitCode: number; readonly namespace?: string }
  /**
   * Programs have used these paths. A line may send several such messages, and a background job also after its line.
   */
  | { readonly type: 'paths'; readonly paths: readonly NamedPath[] }
  | { readonly type: 'applied'; readonly file: AppliedFile }
  | { readonly type: 'question'; readonly number: number; readonly question: TerminalQuestion }
  /** The shell has ended. It has no code if its terminal was closed, or if the code is 0. */
  | { readonly type: 'exit'; readonly exitCode?: number };
