// Creates the folders above a path. A failure shows when the caller creates the path itself.
import type { Files } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { folderName } from './paths.ts';

export function makeParents(files: Files, path: Bytes): void {
  const parent = folderName(path);
  if (parent === path || files.facts(parent).ok) return;
  makeParents(files, parent);
  files.makeFolder(parent);
}
