// Keeps one large text in a database of its own. The page reads all its other files into memory at each start.
import type { CacheStorage } from '../downloads/download-cache.ts';
import { changeRecords, openDatabase, recordsIn, resultOf } from './cluster-database.ts';

/** With `memory`, the text ends with the page. */
export function storedText(key: string, place: 'database' | 'memory'): CacheStorage {
  const database = place === 'database' ? openDatabase('kubelab-texts').catch(() => undefined) : Promise.resolve(undefined);
  let unsaved: string | undefined;
  return {
    async read() {
      const opened = await database;
      return opened === undefined ? unsaved : ((await resultOf(recordsIn(opened).get(key))) as string | undefined);
    },
    async write(text) {
      const opened = await database;
      if (opened === undefined) unsaved = text;
      else await changeRecords(opened, (records) => records.put(text, key));
    },
  };
}
