// Reports the files that change below some folders.
import { readdirSync, statSync, watch } from 'node:fs';
import path from 'node:path';

/**
 * Calls `changed` with the path of each file that is written, added or removed. Returns a function that ends the watch.
 */
export function watchFolders(folders, changed) {
  // On Linux, Node's recursive mode watches each file, and loses one that an editor replaces.
  const recursive = process.platform !== 'linux';
  const watchers = new Map();
  const add = (folder) => {
    const watcher = watch(folder, { recursive }, (_, name) => {
      const file = path.join(folder, name ?? '');
      try {
        if (!recursive && statSync(file).isDirectory()) add(file);
      } catch (error) {
        if (error.code !== 'ENOENT') throw error;
      }
      changed(file);
    });
    watchers.get(folder)?.close();
    watchers.set(folder, watcher);
    if (recursive) return;
    for (const entry of readdirSync(folder, { withFileTypes: true }))
      if (entry.isDirectory()) add(path.join(folder, entry.name));
  };
  for (const folder of folders) add(folder);
  return () => watchers.forEach((watcher) => watcher.close());
}
