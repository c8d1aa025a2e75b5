// Keeps one large text in a database of its own. The page reads all its other files into memory at each start.
import type { CacheStorage } from '../downloads/download-cache.ts';
import { isStorageBlocked } from '../stored/record-folder.ts';
import { Table } from './indexed-database.ts';

/** With `memory`, or if the storage is blocked, the text ends with the page. */
export function storedText(key: string, place: 'database' | 'memory'): CacheStorage {
  let table = place === 'database' ? new Table('kubelab-texts', 'records') : undefined;
  let unsaved: string | undefined;
  const useMemory = (error: unknown): undefined => {
    if (!isStorageBlocked(error)) throw error;
    table = undefined;
  };
  return {
    async read() {
      const [entry] = (await table?.entries([key]).catch(useMemory)) ?? [];
      if (entry?.error !== undefined) throw entry.error;
      return (entry?.value as string | undefined) ?? unsaved;
    },
    async write(text) {
      await table?.change((records) => records.put(text, key)).catch(useMemory);
      if (table === undefined) unsaved = text;
    },
  };
}
