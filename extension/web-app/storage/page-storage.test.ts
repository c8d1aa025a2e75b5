// Tests what the tabs of the page store and share, also if the browser's storage fails.
import { expect, test } from 'vitest';
import { useBrowserStorage } from '../../../lab-cluster/testing/browser-storage.ts';
import { workspaceKeys } from '../../home/saved-learner.ts';
import type { Course } from '../../lessons/course.ts';
import { noRecord, progressData } from '../../lessons/saved-progress.ts';
import { FileTree } from '../files/file-tree.ts';
import type { Shell } from '../shell.ts';
import { EventEmitter } from '../values/api-values.ts';
import { protectProgress } from './lasting-storage.ts';
import { Memento } from './memento.ts';
import { openStorage } from './page-storage.ts';
import { namesOf, problemText } from './storage-problem.ts';
import { Store } from './store.ts';

const LARGE_TEXT = 'x'.repeat(100_000);

async function newTab(values: object = {}): Promise<Store> {
  const store = new Store();
  await store.connect();
  await save(store, values);
  return store;
}

function save(store: Store, values: object): Promise<void> {
  for (const [key, value] of Object.entries(values)) store.set(key, value);
  return store.flush();
}

const contentOf = (store: Store) => Object.fromEntries(store.keys('').map((key) => [key, store.get(key)]));
const bannerOf = ({ problem }: Store) => problem && problemText(problem);
const nextChange = (store: Store) => new Promise((resolve) => store.onDidChange(resolve));
const progress = (...ids: string[]) => progressData(new Map(ids.map((id) => [id, noRecord])));

test('saves changes by itself, and another tab follows them without a conflict', async () => {
  useBrowserStorage();
  const [first, second] = [await newTab({ a: 1, b: 2 }), await newTab()];
  const events: unknown[] = [];
  for (const store of [first, second])
    for (const on of [store.onConflict, store.onDidChangeProblem]) on((event) => events.push(event));
  first.set('a', undefined);
  first.set('b', 3);
  expect([await nextChange(second), contentOf(second)]).toEqual([{ key: 'a', before: 1 }, { b: 3 }]);
  await Promise.all([save(second, { b: 4 }), save(second, { b: 5 })]);
  expect([contentOf(await newTab()), events]).toEqual([{ b: 5 }, []]);
});

test('a large value opens with the other work after a reload', async () => {
  useBrowserStorage();
  await newTab({ large: LARGE_TEXT, small: 1 });
  const tab = await newTab();
  expect([tab.problem, tab.get('large') === LARGE_TEXT, tab.get('small')]).toEqual([undefined, true, 1]);
});

test('replaces a large value, although its result comes after the end of the transaction', async () => {
  useBrowserStorage();
  const tab = await newTab({ large: LARGE_TEXT });
  await save(tab, { large: 'short' });
  expect([tab.problem, contentOf(await newTab())]).toEqual([undefined, { large: 'short' }]);
});

test('joins the progress that two tabs save at once', async () => {
  const { dropMessages } = useBrowserStorage();
  const [first, second] = [await newTab(), await newTab()];
  const memento = new Memento(second, 'global');
  const changed: string[] = [];
  memento.onDidChange((key) => changed.push(key));
  dropMessages();
  await save(first, { 'global:p': progress('a'), 'global:q': progress('a'), 'global:r': 1, other: progress('a') });
  await save(second, { 'global:p': progress('b'), 'global:q': 2, 'global:r': progress('b'), other: progress('b') });
  expect(contentOf(await newTab())).toEqual({
    'global:p': progress('a', 'b'),
    'global:q': 2,
    'global:r': progress('b'),
    other: progress('b'),
  });
  await memento.update('q', 2);
  await memento.update('q', undefined);
  expect([memento.keys(), memento.get('q', 7), changed]).toEqual([['p', 'r'], 7, ['p', 'q', 'r', 'p', 'q']]);
});

test('an unreadable row is named, hides no other, and is replaced only after it is discarded', async () => {
  const { faults, dropMessages } = useBrowserStorage();
  await newTab({ '/workspace/a': 'large', b: 1 });
  dropMessages();
  faults.lostText = 'large';
  const tab = await newTab();
  expect([contentOf(tab), bannerOf(tab)]).toEqual([
    { b: 1 },
    expect.stringContaining('could not read the file a (Cannot read).'),
  ]);
  expect(() => new FileTree(tab).read('/workspace/a')).toThrow('cannot read /workspace/a');
  faults.lostText = undefined;
  await save(tab, { '/workspace/a': 'new', b: 2 });
  expect(contentOf(await newTab())).toEqual({ '/workspace/a': 'large', b: 2 });
  await Promise.all([newTab({ '/workspace/a': 'larger', c: 1 }), nextChange(tab)]);
  await save(tab, { c: undefined });
  expect((await newTab()).get('/workspace/a')).toBe('larger');
  faults.lostText = 'large';
  await tab.discard(tab.unreadableKeys);
  expect([contentOf(await newTab()), tab.problem]).toEqual([{ '/workspace/a': 'new', b: 2 }, undefined]);
});

test('a row that becomes unreadable blocks no other write, and is saved after another tab has discarded it', async () => {
  const { faults } = useBrowserStorage();
  const tab = await newTab({ a: 'large' });
  faults.lostText = 'large';
  await save(tab, { a: 'new', b: 1 });
  await tab.flush();
  const other = await newTab();
  expect([contentOf(other), tab.problem?.type]).toEqual([{ b: 1 }, 'unreadableRows']);
  await Promise.all([other.discard(['a']), nextChange(other)]);
  expect([other.get('a'), tab.problem]).toEqual(['new', undefined]);
});

test.each(['this', 'another'])('the late result of a repeated read replaces no newer change of %s tab', async (tab) => {
  const { faults } = useBrowserStorage();
  const [first, second] = [await newTab(), await newTab()];
  faults.lostText = 'large';
  await save(first, { a: 'old', b: 'large' });
  const reported = new Promise((resolve) => second.onDidChangeProblem(resolve));
  await new Promise((resolve) => setTimeout(resolve, 100));
  await Promise.all([save(tab === 'this' ? second : first, { a: 'new' }), reported]);
  expect(second.get('a')).toBe('new');
});

test.each([
  ['QuotaExceededError', 'storage is full'],
  ['UnknownError', 'could not save your latest changes'],
])('after %s it still deletes, and later saves all changes', async (name, text) => {
  const { faults } = useBrowserStorage();
  const tab = await newTab({ a: 1, b: 1 });
  const banners: unknown[] = [];
  tab.onDidChangeProblem(() => banners.push(bannerOf(tab)));
  faults.ofWriting = name;
  await save(tab, { c: 1 });
  await save(tab, { a: undefined });
  expect(contentOf(await newTab())).toEqual({ b: 1 });
  faults.ofWriting = undefined;
  await save(tab, { b: undefined });
  expect([contentOf(await newTab()), banners]).toEqual([{ c: 1 }, [expect.stringContaining(text), undefined]]);
});

test.each([
  ['SecurityError', 'does not let the page save'],
  ['UnknownError', 'could not read your saved work (Cannot open)'],
])('after %s at the start, it works in memory and overwrites nothing', async (name, text) => {
  const { faults } = useBrowserStorage();
  await newTab({ a: 1 });
  faults.ofOpening = name;
  const { store, isSaved, tab } = await openStorage('browser', '');
  faults.ofOpening = undefined;
  await save(store, { a: 2 });
  await save((await openStorage('memory', '')).store, { a: 3 });
  expect([bannerOf(store), isSaved, tab]).toEqual([expect.stringContaining(text), false, 'memory']);
  expect([store.get('a'), contentOf(await newTab())]).toEqual([2, { a: 1 }]);
});

test('names rows in the words of a learner', () => {
  const keys = [
    'global:kubelab.course.progress.v1',
    '/storage/1/workspace/exam/task-3.json',
    'settings:x',
    'settings:y',
    'tab 1:z',
  ];
  expect(namesOf(keys)).toBe('your progress, task 3 of your mock exam, a setting and 1 more');
});

test.each([true, false])('each tab of a course gets its own number (Web Locks: %s)', async (hasLocks) => {
  const { session } = useBrowserStorage({ hasLocks });
  const tabs = [];
  for (const lesson of ['lessons/a', 'lessons/a', 'workspace/mine/a']) {
    session.clear();
    tabs.push((await openStorage('browser', lesson)).tab);
  }
  expect(tabs).toEqual(['1', '2', 'mine-1']);
});

test('without Web Locks, a busy tab keeps its number, and a closed one lets no tab wait', async () => {
  const { session, local, page, delayMessages } = useBrowserStorage({ hasLocks: false });
  await openStorage('browser', '');
  session.clear();
  delayMessages(500);
  expect((await openStorage('browser', '')).tab).toBe('2');
  page.dispatchEvent(new Event('pagehide'));
  expect([...local.keys()]).toEqual([]);
  page.dispatchEvent(new Event('pageshow'));
  expect([...local.keys()]).toEqual(['kubelab-tab-1', 'kubelab-tab-2']);
});

test('a new visit finds the mock exam of a closed second tab, and a reloaded tab keeps its number', async () => {
  const { locks, session } = useBrowserStorage();
  const open = async (): Promise<string> => (await openStorage('browser', '')).tab;
  await newTab({
    'tab 2:other': 1,
    [`tab 3:${workspaceKeys.runningExam}`]: 'CKA',
    [`tab mine-2:${workspaceKeys.runningExam}`]: 'CKA',
  });
  expect(await open()).toBe('3');
  session.clear();
  expect(await open()).toBe('1');
  locks.clear();
  expect(await open()).toBe('1');
});

test('asks for lasting storage after each passed lesson, and advises a copy once if the browser refuses', async () => {
  useBrowserStorage();
  const [events, records, changes] = [[] as string[], new Map([[0, { isFinished: true }]]), new EventEmitter<void>()];
  const persist = async (): Promise<boolean> => events.push('asks') === 1 || Promise.reject(new Error('plain HTTP'));
  Object.assign(navigator, { storage: { persist } });
  const shell = { storage: await openStorage('browser', ''), messages: { show: () => events.push('advises') } };
  protectProgress(
    shell as unknown as Shell,
    {
      progress: { records, onChange: changes.event },
      homework: { transfer: { exportFile: () => events.push('exports') } },
    } as unknown as Course,
  );
  for (const isFinished of [true, false, true, true]) {
    records.set(records.size, { isFinished });
    changes.fire();
    await new Promise((resolve) => setTimeout(resolve));
  }
  await shell.storage.store.flush();
  expect(events).toEqual(['asks', 'asks', 'advises', 'exports', 'asks']);
});
