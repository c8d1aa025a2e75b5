// How a lab opens the folder in which the editor saves its cluster. Node has it on disk, and a browser in its storage.
import type { ClusterOptions } from '../index.ts';
import type { LabOptions } from './methods/start-options.ts';
import type { NotedState } from './saved-notes.ts';
import type { SavedPast } from './saved-past.ts';
import type { Saver, StateSource } from './saver.ts';

export interface KeepRequest {
  readonly dir: string;
  /** The name under which the caller locks the folder. After a crash of the worker, the same name can lock it again. */
  readonly holder: string;
  /** Sets a saved cluster aside, so that a new one starts. */
  readonly afresh?: boolean;
  /** The user has agreed to lose the records that a browser cannot read. */
  readonly discardsUnreadable?: boolean;
}

export type KeepResult =
  | {
      readonly outcome: 'kept';
      /** The options of the saved cluster, which the next start continues. Absent if there is none. */
      readonly options?: LabOptions;
      /** The file was damaged, and has this name now. The cluster continues with its intact part, if there is one. */
      readonly damagedFile?: string;
      /** A sentence about bookmarks that cannot be read. It names their folder. */
      readonly pastProblem?: string;
    }
  /** The storage stays unchanged, and nothing is saved. With `options`, the next start continues the readable part. */
  | { readonly outcome: 'unreadable'; readonly problem: string; readonly options?: LabOptions }
  /**
   * `held`: another process uses the folder. `newer`: a newer release wrote the file. `off`: as in an embedded page.
   * Nothing is saved then.
   */
  | { readonly outcome: 'held' | 'newer' | 'failed' | 'off'; readonly problem: string };

export interface SavedFile extends Saver {
  follow(source: StateSource, options: ClusterOptions): void;
  touch(): void;
  /** Saves once more, and unlocks the folder. */
  close(): Promise<void>;
}

/** `report` is called when saving fails, and when it works again. */
export type OpenSaved = (
  request: KeepRequest,
  report: (message: string) => void,
) => Promise<{
  readonly result: KeepResult;
  readonly file?: SavedFile;
  readonly kept?: NotedState;
  readonly past?: SavedPast;
}>;
