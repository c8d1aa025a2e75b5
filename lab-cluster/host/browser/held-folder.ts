// Gives one worker at a time a folder of the browser's database. Each write checks the holder, so a lost lock cannot
// mix two clusters.
import type { RecordFolder } from '../stored/record-folder.ts';
import { clusterTable, keysOf } from './cluster-database.ts';
import { resultOf } from './indexed-database.ts';
import { holdLock, type Release } from './web-lock.ts';

/** Without Web Locks, a holder has this long to say that it still runs. */
const ANSWER_MS = 500;

/** Undefined if another tab holds the folder. */
export async function holdFolder(dir: string): Promise<RecordFolder | undefined> {
  const table = clusterTable();
  const holderKey = [dir, 'holder'];
  const holder = crypto.getRandomValues(new Uint32Array(4)).join();
  const lockName = `kubelab cluster ${dir}`;
  let release: Release | undefined;
  const close = (): undefined => {
    release?.();
    table.close();
  };
  try {
    const wasHeld = (await table.keys(holderKey)).length > 0;
    // Pages from `http:` addresses have no Web Locks.
    release = await holdLock(lockName).catch(() => askOtherTabs(lockName, wasHeld ? ANSWER_MS : 0));
    if (release === undefined) return close();
    await table.change((records) => records.put(holder, holderKey));
  } catch (error) {
    close();
    throw error;
  }
  const changeAsHolder = (change: (records: IDBObjectStore) => void): Promise<void> =>
    table.change(async (records) => {
      if ((await resultOf(records.get(holderKey))) !== holder)
        throw new Error('another tab has taken over the saved cluster');
      change(records);
    });
  return {
    read: async (name) => (await table.entries([keysOf(dir, name)])).map(({ value, error }) => error ?? value),
    write: (changes) =>
      changeAsHolder((records) => {
        for (const { name, from, values } of changes) {
          if (from === 0) records.delete(keysOf(dir, name));
          for (const [index, value] of values.entries()) records.put(value, [dir, name, from + index]);
        }
      }),
    close: () => changeAsHolder((records) => records.delete(holderKey)).then(close, close),
  };
}

async function askOtherTabs(name: string, waitMs: number): Promise<Release | undefined> {
  const channel = new BroadcastChannel(name);
  const isHeld = await new Promise<boolean>((resolve) => {
    channel.onmessage = ({ data }) => data === 'held' && resolve(true);
    channel.postMessage('wanted');
    setTimeout(resolve, waitMs, false);
  });
  if (isHeld) {
    channel.close();
    return undefined;
  }
  channel.onmessage = ({ data }) => data === 'wanted' && channel.postMessage('held');
  return () => channel.close();
}
