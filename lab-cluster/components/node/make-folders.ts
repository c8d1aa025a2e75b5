// Creates a folder with its missing parents, as `mkdir -p` does.
import type { Files } from '../../unix/files/files.ts';
import type { Bytes } from '../../unix/program.ts';

export function makeFolders(files: Files, folder: Bytes): void {
  for (let at = folder.indexOf('/', 1); at > 0; at = folder.indexOf('/', at + 1))
    files.makeFolder(folder.slice(0, at), 0o755);
  files.makeFolder(folder, 0o755);
}
