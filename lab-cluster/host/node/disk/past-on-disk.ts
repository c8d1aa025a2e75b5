// Writes the files of a kept past into a folder on disk.
import { fdatasync, linkSync, rmSync, writeFile } from 'node:fs';
import { readdir, rename, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import type { PastStore } from '../../past/past-store.ts';
import { withOpenFile } from './durable-files.ts';
import { makeFolder } from './make-folder.ts';
import { INDEX_FILE, OWN_FILE, readRecords, readStoredState, readTimeline } from './past-files.ts';
import { encodeLine } from './state-format.ts';
import { StateLog } from './state-log.ts';

/** `continuedFile` has exactly the state that the next start continues, and is replaced rather than changed. */
export function pastOnDisk(dir: string, continuedFile: string | undefined, isHeld: () => boolean): PastStore {
  const pathOf = (name: string): string => path.join(dir, path.basename(name));
  return {
    place: dir,
    maxBytes: Number.POSITIVE_INFINITY,
    async sizes() {
      makeFolder(dir, 0o700);
      const names = (await readdir(dir)).filter((name) => OWN_FILE.test(name));
      return Promise.all(names.map(async (name) => [name, (await stat(pathOf(name))).size] as const));
    },
    link(name) {
      if (continuedFile === undefined) return false;
      try {
        makeFolder(dir, 0o700);
        // A start that ended early may have left this name.
        rmSync(pathOf(name), { force: true });
        linkSync(continuedFile, pathOf(name));
        return true;
      } catch {
        // Some file systems have no such links.
        return false;
      }
    },
    async writeState(name, state) {
      (await StateLog.create(pathOf(name), { seed: 1, nodes: 3 }, state)).close();
      return (await stat(pathOf(name))).size;
    },
    // Inputs are not flushed: the state file has their results.
    async writeLines(name, lines, how) {
      const bytes = Buffer.concat(lines.map(encodeLine));
      await withOpenFile(pathOf(name), how === 'append' ? 'a' : 'w', (opened) => promisify(writeFile)(opened, bytes));
      return bytes.length;
    },
    flush: (name) => withOpenFile(pathOf(name), 'a', (opened) => promisify(fdatasync)(opened)),
    async writeIndex(text) {
      if (!isHeld()) throw new Error('another process has taken over the directory');
      await replaceInBackground(pathOf(INDEX_FILE), encodeLine(text));
    },
    remove: (name) => rm(pathOf(name), { force: true }),
    readState: (name) => readStoredState(pathOf(name)),
    readRecords: (name) => readRecords(pathOf(name)),
    readTimeline: (name) => readTimeline(pathOf(name)),
  };
}

async function replaceInBackground(file: string, content: Buffer): Promise<void> {
  await withOpenFile(`${file}.tmp`, 'w', async (draft) => {
    await promisify(writeFile)(draft, content);
    await promisify(fdatasync)(draft);
  });
  await rename(`${file}.tmp`, file);
}
