// Tests the cluster in a browser's storage, with lists in memory for IndexedDB.
// `extension/host/web-worker.browser.test.ts` uses real browsers.
import { expect, test } from 'vitest';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';
import { Keeper } from '../keeper.ts';
import type { ListChange } from './record-folder.ts';
import { storedClusters } from './stored-cluster.ts';

class Storage {
  readonly lists = new Map<string, unknown[]>();
  readonly reports: string[] = [];
  isFull = false;
  readError: Error | undefined;
  closes = 0;
  tick = (): void => {};

  get records(): unknown[] {
    return this.lists.get('state') ?? [];
  }

  async openTab(afresh = false, more = {}) {
    const folder = {
      read: async (name: string) => (this.readError ? Promise.reject(this.readError) : (this.lists.get(name) ?? [])),
      write: async (changes: readonly ListChange[]) => {
        if (this.isFull) throw new DOMException('', 'QuotaExceededError');
        for (const { name, from, values } of changes)
          this.lists.set(name, [...(this.lists.get(name) ?? []).slice(0, from), ...values]);
      },
      close: async () => void this.closes++,
    };
    const after = (_ms: number, act: () => void) => {
      this.tick = act;
      return () => {};
    };
    const open = storedClusters(async () => folder, { nowMs: () => 0, dateMs: () => 0, after });
    const lab = new TypedLab({ openSaved: (request) => open(request, (text) => this.reports.push(text)) });
    const result = await lab.call('keep', { dir: 'a', holder: 'tab', afresh, ...more });
    await lab.call('start', { workers: 1, paused: true });
    const saves = (script: string) => {
      lab.type(script);
      return lab.host.lab.feature(Keeper).save();
    };
    return { lab, result, saves, secrets: () => lab.type('kubectl get secrets -o name') };
  }
}

test('continues with all saved changes and faults, and starts empty after a reset', async () => {
  const storage = new Storage();
  const { saves } = await storage.openTab();
  await saves(
    'kubelab fault apply switch-off node-1; kubectl create secret generic a; kubectl create secret generic b',
  );
  await saves('kubectl delete secret a');
  expect(String(storage.records.at(-1)).length).toBeLessThan(String(storage.records[0]).length / 10);
  const next = await storage.openTab();
  expect([next.secrets(), next.lab.cluster.parts.kernel.isRunning('kubelet/node-1')]).toEqual(['secret/b', false]);
  expect((await storage.openTab(true)).secrets()).toBe('');
});

test('replaces the records after a rewind, and when they have grown', async () => {
  const storage = new Storage();
  const { lab, saves } = await storage.openTab();
  const timeUs = lab.cluster.nowUs - 1;
  await saves('head -c 900000 /dev/zero > f; for n in a b; do kubectl create secret generic $n --from-file=f; done');
  await saves('true');
  expect(storage.records).toHaveLength(1);
  await lab.call('rewind', { timeUs });
  expect((await storage.openTab()).secrets()).toBe('');
});

test('a bookmark and a link are exact after two reloads, and a reset removes the past', async () => {
  const storage = new Storage();
  await (await storage.openTab()).saves('kubectl create secret generic a; kubelab fault apply switch-off node-1');
  const second = await storage.openTab();
  await second.lab.call('addBookmark', { name: 'mine' });
  const { traceHash } = second.lab.cluster;
  await second.saves('kubectl delete secret a');
  const { lab, secrets } = await storage.openTab();
  const { fragment } = await lab.call('makeLink', { files: {}, commands: [] });
  await lab.call('goToBookmark', { id: lab.bookmarks.find(({ name }) => name === 'mine')?.id ?? 0 });
  expect([lab.cluster.traceHash, secrets()]).toEqual([traceHash, 'secret/a']);
  expect(await lab.call('openLink', { address: fragment })).toEqual({ type: 'replayed' });
  await (await storage.openTab(true)).saves('true');
  expect([...storage.lists].filter(([name, values]) => name.endsWith('.jsonl') && values.length > 0)).toHaveLength(1);
});

test('says once that the storage is full, and saves again when it has room', async () => {
  const storage = new Storage();
  const { saves } = await storage.openTab();
  storage.isFull = true;
  expect(await saves('kubectl create secret generic a')).toContain('database space exceeded');
  storage.tick();
  await saves('true');
  storage.isFull = false;
  storage.tick();
  expect(await saves('true')).toBeUndefined();
  expect(storage.reports.filter((text) => text.startsWith('the cluster'))).toEqual([
    expect.stringContaining("the browser's storage is full"),
    expect.stringContaining('again'),
  ]);
  expect((await storage.openTab()).secrets()).toBe('secret/a');
});

test('continues with the records before a damaged one, and keeps a copy', async () => {
  const storage = new Storage();
  const { saves } = await storage.openTab();
  await saves('kubectl create secret generic a');
  await saves('kubectl create secret generic b');
  storage.records.splice(-1, 1, '{');
  const { result, secrets } = await storage.openTab();
  expect(result).toMatchObject({ pastProblem: expect.stringContaining('saved before the damage') });
  expect([secrets(), storage.lists.get('damaged state')?.at(-1)]).toEqual(['secret/a', '{']);
});

test('leaves the records of a newer release as they are', async () => {
  const storage = new Storage();
  storage.lists.set('state', ['{"format":3}']);
  expect((await storage.openTab(true)).result).toMatchObject({
    outcome: 'failed',
    problem: expect.stringContaining('newer version'),
  });
  expect(storage.records).toEqual(['{"format":3}']);
});

test('changes nothing while a record is unreadable, until the user discards it', async () => {
  const storage = new Storage();
  const { saves } = await storage.openTab();
  await saves('kubectl create secret generic a');
  await saves('kubectl create secret generic b');
  storage.records.splice(-1, 1, new Error('File lost.'));
  const before = structuredClone(storage.lists);
  const unsaved = await storage.openTab();
  expect(unsaved.result).toMatchObject({
    outcome: 'unreadable',
    problem: "the browser's storage fails (File lost)",
    options: { workers: 1 },
  });
  await unsaved.saves('kubectl create secret generic c');
  expect([unsaved.secrets(), storage.lists, storage.closes]).toEqual(['secret/a\nsecret/c', before, 1]);
  const { result, secrets } = await storage.openTab(false, { discardsUnreadable: true });
  expect([result, secrets()]).toMatchObject([{ outcome: 'kept', options: { workers: 1 } }, 'secret/a']);
});

test('an unreadable history costs neither the cluster nor its bookmarks', async () => {
  const storage = new Storage();
  const first = await storage.openTab();
  await first.saves('kubectl create secret generic a');
  await first.lab.call('addBookmark', { name: 'mine' });
  await first.saves('kubectl delete secret a');
  for (const [name, records] of storage.lists) if (name.includes('timeline')) records.fill(new Error('lost'));
  expect((await storage.openTab()).result.outcome).toBe('unreadable');
  const { lab, secrets } = await storage.openTab(false, { discardsUnreadable: true });
  await lab.call('goToBookmark', { id: lab.bookmarks.find(({ name }) => name === 'mine')?.id ?? 0 });
  expect([secrets(), [...storage.lists.values()].flat().filter((record) => record instanceof Error)]).toEqual([
    'secret/a',
    [],
  ]);
});

test.each([
  ['UnknownError', {}, 'unreadable', 'fails (no)'],
  ['UnknownError', { discardsUnreadable: true }, 'failed', 'fails (no)'],
  ['SecurityError', {}, 'failed', 'blocks'],
])('after %s with %j, the cluster counts as %s', async (name, more, outcome, text) => {
  const storage = new Storage();
  storage.readError = new DOMException('no', name);
  expect([(await storage.openTab(false, more)).result, storage.closes]).toEqual([
    { outcome, problem: expect.stringContaining(text) },
    1,
  ]);
});

test('a cluster that stops saves its last changes, and frees its folder', async () => {
  const storage = new Storage();
  const { lab, result } = await storage.openTab();
  lab.type('kubectl create secret generic a');
  await lab.call('unkeep', null);
  expect([result, storage.closes, storage.reports, (await storage.openTab()).secrets()]).toEqual([
    { outcome: 'kept' },
    1,
    [],
    'secret/a',
  ]);
});
