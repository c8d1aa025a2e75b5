// All use of IndexedDB: a database with one table. It repeats failed reads, and connects again if the browser has
// closed the connection. The package idb would give us promises, but neither the retries nor the new connections.

/** Some browsers never answer if their storage is blocked. */
const OPEN_LIMIT_MS = 20_000;
const RETRY_DELAYS_MS = [50, 400];
const FINAL_ERRORS = ['SecurityError', 'TimeoutError', 'VersionError'];

/** Undefined stands for all rows. */
type Query = IDBValidKey | IDBKeyRange | undefined;

export interface TableEntry {
  readonly key: IDBValidKey;
  readonly value?: unknown;
  /** Why the row cannot be read. */
  readonly error?: Error;
}

export class Table {
  readonly #database: string;
  readonly #name: string;
  readonly #options: IDBObjectStoreParameters | undefined;
  #connection: Promise<IDBDatabase> | undefined;

  /** The first use creates the database if it is missing. */
  constructor(database: string, name: string, options?: IDBObjectStoreParameters) {
    this.#database = database;
    this.#name = name;
    this.#options = options;
  }

  keys(query: Query): Promise<IDBValidKey[]> {
    return retried(() => this.#transact('readonly', (rows) => resultOf(rows.getAllKeys(query))));
  }

  /** Rejects only if the keys cannot be read either. */
  async entries(queries: readonly Query[]): Promise<readonly TableEntry[]> {
    await retried(() => this.#connect());
    try {
      return await this.#read(queries);
    } catch {
      // A browser keeps each large value in a file, and one lost file fails the whole request.
      const keys = (await Promise.all(queries.map((query) => this.keys(query)))).flat();
      const reads = keys.map((key) =>
        retried(() => this.#read([key])).catch((error: unknown) => [{ key, error: error as Error }]),
      );
      return (await Promise.all(reads)).flat();
    }
  }

  /**
   * Stores all changes, or none. `change` may wait only for requests to the table, because any other wait ends the
   * transaction.
   */
  change<T>(change: (rows: IDBObjectStore) => T | Promise<T>): Promise<T> {
    return this.#transact('readwrite', change);
  }

  /** Running transactions still complete. */
  close(): void {
    this.#connection?.then((database) => database.close()).catch(() => undefined);
    this.#connection = undefined;
  }

  #read(queries: readonly Query[]): Promise<TableEntry[]> {
    const read = async (rows: IDBObjectStore, query: Query): Promise<TableEntry[]> => {
      const [keys, values] = await Promise.all([
        resultOf(rows.getAllKeys(query)),
        resultOf<unknown[]>(rows.getAll(query)),
      ]);
      // We never store null, so the browser has failed to decode that value.
      if (values.includes(null)) throw new Error('the value is damaged');
      return keys.map((key, index) => ({ key, value: values[index] }));
    };
    return this.#transact('readonly', async (rows) =>
      (await Promise.all(queries.map((query) => read(rows, query)))).flat(),
    );
  }

  /**
   * Chromium can complete a committed transaction before a request for a large value has its result, so this waits for
   * both.
   */
  async #transact<T>(mode: IDBTransactionMode, use: (rows: IDBObjectStore) => T | Promise<T>): Promise<T> {
    const begin = async (): Promise<IDBTransaction> => (await this.#connect()).transaction(this.#name, mode);
    const transaction = await begin().catch((error: unknown) => {
      if ((error as Error).name !== 'InvalidStateError') throw error;
      this.close();
      return begin();
    });
    const end = new Promise<string>(
      (resolve) => (transaction.oncomplete = transaction.onabort = ({ type }) => resolve(type)),
    );
    try {
      const result = await use(transaction.objectStore(this.#name));
      if ((await end) === 'abort') throw new DOMException('the browser has cancelled the transaction', 'AbortError');
      return result;
    } catch (error) {
      try {
        transaction.abort();
      } catch {
        // It has already ended.
      }
      // The requests of an aborted transaction do not name the cause, such as a full disk.
      throw (error as Error).name === 'AbortError' ? (transaction.error ?? error) : error;
    }
  }

  #connect(): Promise<IDBDatabase> {
    return (this.#connection ??= this.#open().catch((error: unknown) => {
      this.#connection = undefined;
      throw error;
    }));
  }

  #open(): Promise<IDBDatabase> {
    return new Promise((resolve, reject) => {
      const request = indexedDB.open(this.#database, 1);
      const timer = setTimeout(() => reject(new DOMException('it does not answer', 'TimeoutError')), OPEN_LIMIT_MS);
      request.onupgradeneeded = () => request.result.createObjectStore(this.#name, this.#options);
      void resultOf(request)
        .then((database) => {
          // An open tab must not block the upgrade by a later release.
          database.onversionchange = () => database.close();
          resolve(database);
        }, reject)
        .finally(() => clearTimeout(timer));
    });
  }
}

export function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

export async function retried<T>(read: () => Promise<T>): Promise<T> {
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return await read();
    } catch (error) {
      if (FINAL_ERRORS.includes((error as Error).name)) throw error;
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }
  return read();
}
