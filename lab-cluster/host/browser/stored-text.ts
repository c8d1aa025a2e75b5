// Keeps large texts in a database of their own. The page reads all its other files into memory at each start.
import type { TextFolder } from '../downloads/cache-stores.ts';
import { isStorageBlocked } from '../stored/record-folder.ts';
import { Table } from './indexed-database.ts';

/** With `memory`, or if the storage is blocked, the texts end with the page. */
export function storedTexts(folder: string, place: 'database' | 'memory'): TextFolder {
  let table = place === 'database' ? new Table('kubelab-texts', 'records') : undefined;
  const unsaved = new Map<string, string>();
  const prefix = folder.replace(/\/?$/, '/');
  const useMemory = (error: unknown): undefined => {
    if (!isStorageBlocked(error)) throw error;
    table = undefined;
  };
  return {
    async names() {
      const keys = ((await table?.keys(undefined).catch(useMemory)) ?? []) as readonly string[];
      return [
        ...keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)),
        ...unsaved.keys(),
      ];
    },
    async read(name) {
      const [entry] = (await table?.entries([prefix + name]).catch(useMemory)) ?? [];
      if (entry?.error !== undefined) throw entry.error;
      return (entry?.value as string | undefined) ?? unsaved.get(name);
    },
    async write(name, text) {
      await table?.change((records) => records.put(text, prefix + name)).catch(useMemory);
      if (table === undefined) unsaved.set(name, text);
    },
    async remove(name) {
      await table?.change((records) => records.delete(prefix + name)).catch(useMemory);
      unsaved.delete(name);
    },
  };
}
