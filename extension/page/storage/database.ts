// The page's one table in IndexedDB. Each function rejects with the browser's error.
import { resultOf } from '../../../lab-cluster/host/browser/cluster-database.ts';
import { openIndexedDatabase } from '../../../lab-cluster/host/browser/indexed-database.ts';

const NAME = 'kubelab-page';
const TABLE = 'entries';

export interface Row {
  readonly key: string;
  /** Differs for each write, so that a tab notices when it replaces a value that it has not seen. */
  readonly stamp: number;
  /** Undefined deletes the row. */
  readonly value: unknown;
}

export function openDatabase(): Promise<IDBDatabase> {
  return openIndexedDatabase(NAME, TABLE, { keyPath: 'key' });
}

export async function readAllRows(database: IDBDatabase): Promise<readonly Row[]> {
  return (await transact<Row[]>(database, 'readonly', (table) => [table.getAll()])).flat();
}

export function readRows(database: IDBDatabase, keys: readonly string[]): Promise<readonly (Row | undefined)[]> {
  return transact(database, 'readonly', (table) => keys.map((key) => table.get(key)));
}

/** Writes all rows or none, and returns those that they have replaced. */
export function swapRows(database: IDBDatabase, rows: readonly Row[]): Promise<readonly (Row | undefined)[]> {
  return transact(database, 'readwrite', (table) =>
    rows.map((row) => {
      const earlier = table.get(row.key);
      if (row.value === undefined) table.delete(row.key);
      else table.put(row);
      return earlier;
    }),
  );
}

/** Chromium can complete a committed transaction before a request for a large value has its result, so this waits for both. */
async function transact<T>(database: IDBDatabase, mode: IDBTransactionMode, use: (table: IDBObjectStore) => IDBRequest<T>[]): Promise<T[]> {
  const transaction = database.transaction(TABLE, mode);
  const results = Promise.all(use(transaction.objectStore(TABLE)).map(resultOf));
  const completion = new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  });
  // From here on, the browser completes the transaction even if the tab closes.
  transaction.commit();
  return (await Promise.all([results, completion]))[0];
}
