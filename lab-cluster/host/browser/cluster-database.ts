// The browser's database of saved clusters. Each record belongs to a folder, which stands for the folder on disk that Node uses.
import { openIndexedDatabase } from './indexed-database.ts';

const DATABASE = 'kubelab-clusters';
const STORE = 'records';

export function openDatabase(name = DATABASE): Promise<IDBDatabase> {
  return openIndexedDatabase(name, STORE);
}

export function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

export function recordsIn(database: IDBDatabase): IDBObjectStore {
  return database.transaction(STORE).objectStore(STORE);
}

/** Stores all changes of `change`, or none. It may wait only for requests to its store. */
export function changeRecords(database: IDBDatabase, change: (records: IDBObjectStore) => unknown): Promise<void> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(STORE, 'readwrite');
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error('the browser has cancelled the write'));
    new Promise((changed) => changed(change(transaction.objectStore(STORE))))
      .catch((error: unknown) => {
        reject(error);
        transaction.abort();
      })
      .catch(reject);
  });
}

/** The keys of a list of records: `[dir, name, 0]`, `[dir, name, 1]` and so on. */
export function keysOf(dir: string, name: string): IDBKeyRange {
  return IDBKeyRange.bound([dir, name], [dir, name, []]);
}

/** False also if the storage is blocked. */
export async function hasSavedCluster(dir: string): Promise<boolean> {
  try {
    const database = await openDatabase();
    return (await resultOf(recordsIn(database).count(keysOf(dir, 'state'))).finally(() => database.close())) > 0;
  } catch {
    return false;
  }
}
