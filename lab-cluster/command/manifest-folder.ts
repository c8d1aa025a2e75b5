// Lists the files of a folder that may have manifests.
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { MANIFEST_NAME, SKIPPED_FOLDERS } from '../clients/sources/application-files.ts';

/** A folder with more is probably not a folder of manifests. */
const MAX_FILES = 10_000;

/**
 * Returns the file itself. For a folder, returns its YAML and JSON files and those of its subfolders, in order. The folder may come from
 * someone else, so links are followed only inside it. `refuse` gets the others.
 */
export function manifestFiles(named: string, refuse: (link: string) => void = () => {}): readonly string[] {
  if (named === '-' || !statSync(named).isDirectory()) return [named];
  const top = path.join(realpathSync(named), path.sep);
  const files: string[] = [];
  const visited = new Set<string>();
  const collect = (folder: string): void => {
    const real = realpathSync(folder);
    if (visited.has(real)) return;
    visited.add(real);
    for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const inside = path.join(folder, entry.name);
      // A broken link counts as a file, so that reading it fails.
      const facts = entry.isSymbolicLink() ? (existsSync(inside) ? statSync(inside) : undefined) : entry;
      const isFolder = facts?.isDirectory() === true;
      if (isFolder ? SKIPPED_FOLDERS.has(entry.name) : facts?.isFile() === false || !MANIFEST_NAME.test(entry.name)) continue;
      if (entry.isSymbolicLink() && facts !== undefined && !path.join(realpathSync(inside), path.sep).startsWith(top)) refuse(inside);
      else if (isFolder) collect(inside);
      else files.push(inside);
      if (files.length > MAX_FILES) throw new Error(`it has more than ${MAX_FILES} YAML and JSON files`);
    }
  };
  collect(named);
  return files;
}
