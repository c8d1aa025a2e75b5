// The page's one table in IndexedDB. Each function rejects with the browser's error.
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
  const request = await transact(database, 'readonly', (table) => table.getAll());
  return request.result as Row[];
}

export async function readRows(database: IDBDatabase, keys: readonly string[]): Promise<readonly (Row | undefined)[]> {
  return (await transact(database, 'readonly', (table) => keys.map((key) => table.get(key)))).map(rowOf);
}

/** Writes all rows or none, and returns those that they have replaced. */
export async function swapRows(database: IDBDatabase, rows: readonly Row[]): Promise<readonly (Row | undefined)[]> {
  const requests = await transact(database, 'readwrite', (table) =>
    rows.map((row) => {
      const earlier = table.get(row.key);
      if (row.value === undefined) table.delete(row.key);
      else table.put(row);
      return earlier;
    }),
  );
  return requests.map(rowOf);
}

function rowOf({ result }: IDBRequest): Row | undefined {
  return result as Row | undefined;
}

function transact<T>(database: IDBDatabase, mode: IDBTransactionMode, use: (table: IDBObjectStore) => T): Promise<T> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(TABLE, mode);
    const requests = use(transaction.objectStore(TABLE));
    transaction.oncomplete = () => resolve(requests);
    transaction.onabort = () => reject(transaction.error);
    // From here on, the browser completes the transaction even if the tab closes.
    transaction.commit();
  });
}
