// Tests the table in IndexedDB, and the folders and texts in it, with a storage that fails.
import { expect, test } from 'vitest';
import { useBrowserStorage } from '../../testing/browser-storage.ts';
import { hasSavedCluster } from './cluster-database.ts';
import { holdFolder } from './held-folder.ts';
import { resultOf, retried, Table } from './indexed-database.ts';
import { storedTexts } from './stored-text.ts';
import { holdLock } from './web-lock.ts';

async function tableWith(...values: readonly unknown[]): Promise<Table> {
  const table = new Table('test', 'rows');
  await table.change((rows) => values.map((value, key) => rows.put(value, key)));
  return table;
}

const contentOf = async (table: Table) =>
  (await table.entries([undefined])).map(({ value, error }) => error?.message ?? value);
const state = (from: number, ...values: string[]) => [{ name: 'state', from, values }];

test('repeats a failed read, and names only the rows that still fail', async () => {
  const { faults } = useBrowserStorage();
  const table = await tableWith('a', 'large', null, 'b');
  Object.assign(faults, { failingReads: 2, lostText: 'large' });
  expect(await contentOf(table)).toEqual(['a', 'Cannot read.', 'the value is damaged', 'b']);
});

test.each([
  ['UnknownError', 3],
  ['SecurityError', 1],
])('gives up on %s after attempt %i', async (name, attempts) => {
  let count = 0;
  await expect(retried(() => Promise.reject(new DOMException(String(++count), name)))).rejects.toThrow(
    String(attempts),
  );
});

test('stores nothing of a change that fails, and names the cause', async () => {
  const { faults } = useBrowserStorage();
  const table = await tableWith('a');
  await expect(table.change((rows) => [rows.delete(0), rows.put(() => {}, 1)])).rejects.toMatchObject({
    name: 'DataCloneError',
  });
  await expect(table.change((rows) => rows.delete(0).transaction?.abort())).rejects.toThrow('cancelled');
  faults.ofWriting = 'QuotaExceededError';
  await expect(table.change((rows) => rows.put('b', 0) && resultOf(rows.get(0)))).rejects.toMatchObject({
    name: faults.ofWriting,
  });
  expect(await contentOf(table)).toEqual(['a']);
});

test('connects again after a lost connection, and lets a later release upgrade the database', async () => {
  const { connections, faults } = useBrowserStorage();
  const table = await tableWith('a');
  connections[0]?.close();
  faults.ofOpening = 'UnknownError';
  await expect(table.change((rows) => rows.clear())).rejects.toThrow('Cannot open');
  const reading = contentOf(table);
  faults.ofOpening = undefined;
  expect(await reading).toEqual(['a']);
  await resultOf(indexedDB.open('test', 2));
  await expect(contentOf(table)).rejects.toMatchObject({ name: 'VersionError' });
});

test.each([true, false])('one tab at a time holds a folder (Web Locks: %s)', async (hasLocks) => {
  const { connections } = useBrowserStorage({ hasLocks });
  const first = await holdFolder('a');
  await first?.write([
    ...state(0, 'x', 'y', 'z'),
    ...state(0, 'one'),
    ...state(1, 'two'),
    { name: 'other', from: 0, values: ['o'] },
  ]);
  expect([await holdFolder('a'), await hasSavedCluster('a'), await hasSavedCluster('b')]).toEqual([
    undefined,
    true,
    false,
  ]);
  await first?.close();
  for (const connection of connections) expect(() => connection.transaction('records')).toThrow();
  expect(await (await holdFolder('a'))?.read('state')).toEqual(['one', 'two']);
});

test('a tab that has lost its lock cannot write', async () => {
  const { dropMessages } = useBrowserStorage({ hasLocks: false });
  const first = await holdFolder('a');
  dropMessages();
  const second = await holdFolder('a');
  await expect(first?.write(state(0, 'late'))).rejects.toThrow('taken over');
  await first?.close();
  await second?.write(state(0, 'x', 'y'));
  expect(await second?.read('state')).toEqual(['x', 'y']);
});

test('a failure neither keeps a lock, nor looks like a missing cluster', async () => {
  const { faults, locks } = useBrowserStorage();
  faults.ofWriting = 'UnknownError';
  await expect(holdFolder('a')).rejects.toMatchObject({ name: faults.ofWriting });
  faults.failingReads = 100;
  expect([await hasSavedCluster('a'), locks.size]).toEqual([true, 0]);
  faults.ofOpening = 'SecurityError';
  expect(await hasSavedCluster('a')).toBe(false);
});

test('waits for a lock only as long as it is asked to', async () => {
  useBrowserStorage();
  const release = await holdLock('a');
  expect(await holdLock('a', 1)).toBeUndefined();
  const [waiting, hurried] = [holdLock('a', 600_000), holdLock('a')];
  release?.();
  expect([await waiting, await hurried]).toEqual([expect.any(Function), undefined]);
});

test('a large text has its path as its key, as in earlier releases', async () => {
  useBrowserStorage();
  await new Table('kubelab-texts', 'records').change((rows) =>
    ['/f/a', '/f/b', '/g/c'].map((key) => rows.put('earlier', key)),
  );
  const texts = storedTexts('/f', 'database');
  await texts.remove('b');
  expect([await texts.names(), await texts.read('a')]).toEqual([['a'], 'earlier']);
});

test('a large text is stored, and stays in memory only if the storage is off or blocked', async () => {
  const { faults } = useBrowserStorage();
  await storedTexts('/f', 'database').write('a', 'kept');
  await storedTexts('/f', 'memory').write('a', 'other');
  expect(await storedTexts('/f', 'database').read('a')).toBe('kept');
  Object.assign(faults, { lostText: 'kept', ofWriting: 'QuotaExceededError' });
  await expect(storedTexts('/f', 'database').read('a')).rejects.toThrow('Cannot read');
  await expect(storedTexts('/f', 'database').write('a', 'more')).rejects.toMatchObject({ name: faults.ofWriting });
  faults.ofOpening = 'SecurityError';
  const blocked = storedTexts('/f', 'database');
  await blocked.write('a', 'here');
  expect(await blocked.read('a')).toBe('here');
});
