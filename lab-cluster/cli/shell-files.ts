// Reads the folder that `kubelab shell --files` copies into the simulated terminal.
import { lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type { FileUpdate } from '../index.ts';

const MAX_ENTRIES = 2000;
const MAX_BYTES = 16_000_000;
const LEFT_OUT = new Set(['.git', 'node_modules']);

/**
 * A folder comes before its content. Links are left out, because they could point to any file of the computer. Throws
 * above a limit.
 */
export function readShellFiles(folder: string, warn: (problem: string) => void): readonly FileUpdate[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Error(`--files takes a folder, and "${folder}" is none`);
  const [updates, folders] = [[] as FileUpdate[], ['']];
  let bytes = 0;
  for (const inside of folders) {
    for (const name of readdirSync(path.join(folder, inside)).sort()) {
      if (LEFT_OUT.has(name)) continue;
      const file = path.join(folder, inside, name);
      const facts = lstatSync(file);
      if (facts.isDirectory()) {
        folders.push(`${inside}${name}/`);
        updates.push({ path: inside + name, entry: true });
      } else if (facts.isFile()) {
        bytes += facts.size;
        if (bytes > MAX_BYTES)
          throw new Error(`"${folder}" is too large: its files have more than ${MAX_BYTES / 1_000_000} MB together`);
        updates.push({ path: inside + name, entry: readFileSync(file, 'latin1'), mode: facts.mode & 0o777 });
      } else warn(`"${file}" is not copied, because it is ${facts.isSymbolicLink() ? 'a link' : 'not a regular file'}`);
      if (updates.length > MAX_ENTRIES)
        throw new Error(`"${folder}" is too large: it has more than ${MAX_ENTRIES} files and folders`);
    }
  }
  return updates;
}
