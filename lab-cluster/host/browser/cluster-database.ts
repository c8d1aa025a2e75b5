// The browser's database of saved clusters. Each record belongs to a folder, which stands for the folder on disk that
// Node uses.
import { isStorageBlocked } from '../stored/record-folder.ts';
import { Table } from './indexed-database.ts';

export function clusterTable(): Table {
  return new Table('kubelab-clusters', 'records');
}

/** The keys of a list of records: `[dir, name, 0]`, `[dir, name, 1]` and so on. */
export function keysOf(dir: string, name: string): IDBKeyRange {
  return IDBKeyRange.bound([dir, name], [dir, name, []]);
}

/** True also if the read fails. The user is then asked before a reset, and a start names the problem. */
export async function hasSavedCluster(dir: string): Promise<boolean> {
  const table = clusterTable();
  try {
    return (await table.keys(keysOf(dir, 'state'))).length > 0;
  } catch (error) {
    return !isStorageBlocked(error);
  } finally {
    table.close();
  }
}
