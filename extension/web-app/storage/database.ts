// The page's one table in IndexedDB. Each function rejects with the browser's error.
import { resultOf, Table } from '../../../lab-cluster/host/browser/indexed-database.ts';

export interface Row {
  readonly key: string;
  /** Differs for each write, so that a tab notices when it replaces a value that it has not seen. */
  readonly stamp: number;
  /** Undefined deletes the row. */
  readonly value: unknown;
}

export function pageTable(): Table {
  return new Table('kubelab-page', 'entries', { keyPath: 'key' });
}

/** Without `keys`, all rows. An error stands for a row that cannot be read. */
export async function readRows(table: Table, keys?: readonly string[]): Promise<ReadonlyMap<string, Row | Error>> {
  return new Map(
    (await table.entries(keys ?? [undefined])).map(({ key, value, error }) => [key as string, error ?? (value as Row)]),
  );
}

/** Writes all rows or none, and returns those that they have replaced. */
export function swapRows(table: Table, rows: readonly Row[]): Promise<readonly (Row | undefined)[]> {
  return table.change((stored) => {
    const earlier = rows.map((row) => {
      const request = stored.get(row.key) as IDBRequest<Row | undefined>;
      if (row.value === undefined) stored.delete(row.key);
      else stored.put(row);
      return request;
    });
    // From here on, the browser completes the transaction even if the tab closes.
    stored.transaction.commit();
    return Promise.all(earlier.map(resultOf));
  });
}
