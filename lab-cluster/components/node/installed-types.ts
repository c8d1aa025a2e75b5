// How a provider describes the files that it installs on a machine.
import type { Bytes } from '../../unix/open-file.ts';

export type InstalledFile =
  | {
      /** A function must give the same text at any time, also after the cluster was saved and opened. */
      readonly content: Bytes | (() => Bytes);
      /** Default: 0o644. */
      readonly mode?: number;
    }
  | { readonly link: Bytes }
  | { readonly isFolder: true; readonly mode?: number };

/** By absolute path. The folders on the way to a file need no entries. */
export type InstalledFiles = Readonly<Record<string, InstalledFile>>;
