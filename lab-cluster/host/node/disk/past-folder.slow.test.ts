// Tests that the bookmarks and the past of the editor's cluster outlast a crash, an update and damage.
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { LabCalls } from '../../lab-calls.ts';
import { LabHost } from '../../lab-host.ts';
import { nodePlatform } from '../platform.ts';
import { type ObjectList, RELEASE } from '../../../index.ts';
import { openSavedFolder } from './saved-folder.ts';
import type { PastIndex } from '../../past/past-store.ts';
import { INDEX_FILE, readIndex } from './past-files.ts';
import { decodeLine, encodeLine } from './state-format.ts';
import { readSession } from '../../../cluster/time/session-format.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-past-'));
const running: (() => Promise<unknown>)[] = [];
/** Has the ConfigMaps a and c, the bookmark "one" after a, and a fork's bookmark after b. */
let original = '';
let first = { hash: '', afterAUs: 0, revisionOfA: 0 };

async function start(dir: string, { afresh = false, historyMegabytes = 256 } = {}) {
  const host = new LabHost((message) => void ('event' in message || calls.take(message)), nodePlatform, {
    openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)),
  });
  const calls: LabCalls = new LabCalls((request) => void host.receive(request));
  const call: LabCalls['call'] = (method, params) => calls.call(method, params);
  const kept = await call('keep', { dir, holder: 'test', afresh });
  await call('start', { workers: 1, seed: 5, timeOfDay: true, paused: false, historyMegabytes });
  running.push(() => call('pause', null).then(() => call('unkeep', null)));
  const bookmarks = async () => (await call('speed', { speed: 1 })).past?.bookmarks ?? [];
  return {
    call,
    kept,
    bookmarks,
    marks: async () => (await bookmarks()).map(({ name }) => name),
    goTo: async (name: string) =>
      call('goToBookmark', { id: (await bookmarks()).find((each) => each.name === name)?.id ?? 0 }),
    create: (name: string, text = '') =>
      call('api', { method: 'POST', path: CONFIG_MAPS, body: { metadata: { name }, data: { text } } }),
    names: async () =>
      ((await call('api', { method: 'GET', path: CONFIG_MAPS })).body as ObjectList).items
        .map(({ metadata }) => metadata.name)
        .filter((name) => !name.startsWith('kube-')),
  };
}

/** The folder as a crash would leave it now. */
function copyOf(dir: string): string {
  const copy = mkdtempSync(path.join(root, 'copy-'));
  cpSync(dir, copy, { recursive: true, filter: (file) => !/holder\.pid$|\.tmp$/.test(file) });
  return copy;
}

const inPast = (dir: string, name = ''): string => path.join(dir, 'past', name);
const indexIn = (dir: string): PastIndex => readIndex(inPast(dir)) as PastIndex;
const damage = (file: string): void => writeFileSync(file, readFileSync(file, 'utf8').replace('"', "'"));

beforeAll(async () => {
  const dir = path.join(root, 'first');
  const lab = await start(dir);
  await lab.create('a');
  const { timeUs, revision } = await lab.call('skip', { ms: 1_000 });
  await lab.call('pause', null);
  await lab.call('addBookmark', { name: 'one' });
  first = { hash: (await lab.call('saveSessionFile', null)).hash, afterAUs: timeUs, revisionOfA: revision };
  await lab.call('resume', null);
  const later = await lab.call('skip', { ms: 1_000 });
  await lab.call('skip', { ms: 1_000 });
  await lab.create('b');
  await lab.call('fork', { timeUs: later.timeUs });
  await lab.create('c');
  await lab.call('pause', null);
  await lab.call('unkeep', null);
  original = copyOf(dir);
});
afterEach(() => Promise.all(running.splice(0).map((end) => end())));
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('lists the bookmarks after a restart, and replays each to its history', async () => {
  const lab = await start(copyOf(original));
  expect((await lab.marks()).toSorted()).toEqual(['Before fork 1', 'Before restart 1', 'one']);
  await lab.create('d');
  await lab.call('pause', null);
  expect(await lab.goTo('one')).toMatchObject({ note: undefined, left: { name: 'Before return 2' } });
  expect((await lab.call('saveSessionFile', null)).hash).toBe(first.hash);
  await lab.call('resume', null);
  for (const [name, names] of Object.entries({
    'Before fork 1': 'ab',
    'Before return 2': 'acd',
    'Before restart 1': 'ac',
  })) {
    expect((await lab.goTo(name)).note).toBeUndefined();
    expect((await lab.names()).join('')).toBe(names);
  }
  expect((await lab.bookmarks()).filter(({ isHere }) => isHere).map(({ name }) => name)).toEqual(
    expect.arrayContaining(['one', 'Before restart 1']),
  );
});

test('forks from and restores an instant before two restarts, and keeps a new bookmark through a crash', async () => {
  const dir = copyOf(original);
  const second = await start(dir);
  await second.create('d');
  await second.call('pause', null);
  await second.call('addBookmark', { name: 'two' });
  const lab = await start(copyOf(dir));
  expect(await lab.call('reach', { timeUs: first.afterAUs })).toMatchObject({ isBeforeRestart: true });
  expect(await lab.call('fork', { timeUs: first.afterAUs })).toMatchObject({ isExact: true });
  expect(await lab.names()).toEqual(['a']);
  expect((await lab.goTo('two')).note).toBeUndefined();
  expect(await lab.names()).toEqual(['a', 'c', 'd']);
  await lab.call('restore', { revision: first.revisionOfA });
  expect(await lab.names()).toEqual(['a']);
});

/**
 * The folder as another release would have written it. `change` rewrites each record of the index, the timelines and
 * the bookmarks.
 */
function ofOtherRelease(change = (json: string): string => json, from = original): string {
  const dir = copyOf(from);
  for (const name of [
    INDEX_FILE,
    ...Object.keys(indexIn(dir).timelines),
    ...indexIn(dir).bookmarks.map(({ state }) => state),
  ]) {
    const lines = readFileSync(inPast(dir, name), 'utf8').trimEnd().split('\n');
    const records = lines.map((line) =>
      JSON.stringify(decodeLine(Buffer.from(line))).replaceAll(`"${RELEASE}"`, '"0.0.1"'),
    );
    writeFileSync(inPast(dir, name), records.map((json) => encodeLine(change(json)).toString()).join(''));
  }
  return dir;
}

test('keeps the history that another release wrote, if it replays to the same hash', async () => {
  const lab = await start(ofOtherRelease());
  expect((await lab.bookmarks()).map(({ isExact }) => isExact)).toEqual([true, true, true]);
  expect(await lab.call('fork', { timeUs: first.afterAUs })).toMatchObject({ isExact: true });
  expect(await lab.names()).toEqual(['a']);
  expect((await lab.goTo('Before fork 1')).note).toBeUndefined();
  expect(await lab.names()).toEqual(['a', 'b']);
});

test('repeats the history of those bookmarks of another release whose hash differs', async () => {
  const lab = await start(
    ofOtherRelease((json) => json.replace(/(?<="hash":")\w+/g, (hash) => (hash === first.hash ? hash : 'other'))),
  );
  const { state } = await lab.call('fork', { timeUs: first.afterAUs });
  expect([state.past?.repeatedUntilUs, await lab.names()]).toEqual([first.afterAUs, ['a']]);
  expect((await lab.goTo('one')).note).toBeUndefined();
  expect((await lab.goTo('Before fork 1')).note).toMatch(/kubelab 0.0.1 wrote it.*got the same objects/);
  expect(await lab.names()).toEqual(['a', 'b']);
  expect((await lab.goTo('Before restart 1')).note).toContain('kubelab 0.0.1 wrote it');
  expect(await lab.names()).toEqual(['a', 'c']);
  expect(((await lab.call('api', { method: 'GET', path: '/api/v1/nodes' })).body as ObjectList).items).toHaveLength(1);
});

test('keeps the repeated past of a session through a restart', async () => {
  const dir = copyOf(original);
  const before = await start(dir);
  await before.goTo('Before fork 1');
  const file = JSON.parse((await before.call('saveSessionFile', null)).text) as { options: object };
  const text = JSON.stringify({ ...file, release: '0.0.1', options: { ...file.options, seed: 99 } });
  expect(await before.call('openSessionFile', { text })).toMatchObject({ outcome: 'stored', missing: [] });
  await before.call('unkeep', null);
  const lab = await start(copyOf(dir));
  expect(await lab.names()).toEqual(['a', 'b']);
  const { state } = await lab.call('fork', { timeUs: first.afterAUs });
  expect([state.past?.repeatedUntilUs, await lab.names()]).toEqual([first.afterAUs, ['a']]);
  expect([(await lab.goTo('Repeated past')).note, await lab.names()]).toEqual([undefined, ['a', 'b']]);
});

test.each([
  ['saved with a bookmark', 'activeFaults'],
  ['only in the inputs of a bookmark', 'ignored'],
])('keeps faults through an update, also those that are %s', async (_, field) => {
  const dir = path.join(root, field);
  const before = await start(dir);
  await before.call('fault', { action: 'apply', fault: 'stop-dns' });
  await before.call('addBookmark', { name: 'no DNS' });
  await before.call('fault', { action: 'repair', fault: 'all' });
  await before.call('fault', { action: 'backup' });
  await before.create('a');
  await before.call('fault', { action: 'apply', fault: 'restore-backup' });
  await before.call('pause', null);
  await before.call('unkeep', null);
  const lab = await start(
    ofOtherRelease((json) => json.replace(/(?<="hash":")\w+/g, 'other').replace('activeFaults', field), dir),
  );
  const saved = async () => readSession((await lab.call('saveSessionFile', null)).text);
  expect(await saved()).toMatchObject({
    faults: [{ fault: 'restore-backup' }],
    bookmarks: [{ snapshot: { faults: [{ fault: 'stop-dns' }] } }],
  });
  expect((await lab.goTo('no DNS')).note).not.toMatch(/missing:/i);
  expect((await saved()).faults).toMatchObject([{ fault: 'stop-dns' }]);
  await lab.goTo('Before restart 1');
  expect(await lab.names()).toEqual([]);
  await lab.call('fault', { action: 'repair', fault: String((await lab.call('activeFaults', null))[0]?.id) });
  await lab.call('skip', { ms: 5_000 });
  expect(await lab.names()).toEqual(['a']);
});

test('opens more bookmarks of a session than it can save, names them, and keeps the cluster that ran before', async () => {
  const dir = copyOf(original);
  const lab = await start(dir, { historyMegabytes: 4 });
  const file = JSON.parse((await lab.call('saveSessionFile', null)).text) as { bookmarks: object[] };
  const bookmarks = Array.from({ length: 20 }, (_, at) => ({ ...file.bookmarks[0], name: `theirs ${at}`, timeUs: 1 }));
  const { missing } = await lab.call('openSessionFile', {
    text: JSON.stringify({ ...file, recording: 'none', bookmarks }),
  });
  expect(missing.at(-1)).toEqual({ type: 'room', name: 'theirs 19' });
  expect((await lab.goTo('theirs 19')).note).toContain('the files of that instant');
  await lab.call('unkeep', null);
  expect(indexIn(dir).bookmarks.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['Before opening 2', 'theirs 0']),
  );
});

test('keeps and names a damaged timeline and a damaged state, and ignores a torn last line', async () => {
  const dir = copyOf(original);
  const { present = '', bookmarks } = indexIn(dir);
  const fork = bookmarks.find(({ isFork }) => isFork);
  damage(inPast(dir, fork?.timelines.at(-1)));
  damage(inPast(dir, fork?.state));
  truncateSync(inPast(dir, present), statSync(inPast(dir, present)).size - 5);
  const lab = await start(dir);
  await expect(lab.goTo('Before fork 1')).rejects.toThrow(/is kept as .*state-\d+\.damaged\.jsonl/);
  expect(await lab.names()).toEqual(['a', 'c']);
  expect((await lab.goTo('one')).note).toBeUndefined();
  expect(readdirSync(inPast(dir)).filter((name) => name.includes('damaged'))).toHaveLength(2);
});

test('sets a damaged list aside, leaves a newer one as it is, and deletes the past at a reset', async () => {
  const [damaged, newer, reset] = [copyOf(original), copyOf(original), copyOf(original)];
  damage(inPast(damaged, INDEX_FILE));
  const lab = await start(damaged);
  expect(lab.kept).toMatchObject({ pastProblem: expect.stringContaining('past.damaged-1') as string });
  expect([await lab.marks(), existsSync(path.join(damaged, 'past.damaged-1', INDEX_FILE))]).toEqual([
    ['Before restart 1'],
    true,
  ]);
  writeFileSync(inPast(newer, INDEX_FILE), encodeLine('{"format":3}'));
  const { result, file, past } = openSavedFolder({ dir: newer, holder: 'test', afresh: true }, expect.unreachable);
  await file?.close();
  expect([result, past]).toMatchObject([{ pastProblem: expect.stringContaining('format 3') as string }, undefined]);
  expect(readdirSync(inPast(newer))).toEqual(readdirSync(inPast(original)));
  const empty = await start(reset, { afresh: true });
  await empty.create('new');
  expect([await empty.marks(), readdirSync(inPast(reset))]).toEqual([[], [INDEX_FILE, 'timeline-1.jsonl']]);
});

test("drops automatic bookmarks first when the budget is full, and then rejects the user's new ones", async () => {
  const dir = copyOf(original);
  const lab = await start(dir, { historyMegabytes: 4 });
  await lab.create('large', 'x'.repeat(900_000));
  for (const name of ['1', '2', '3', '4']) await lab.call('addBookmark', { name });
  await expect(lab.call('addBookmark', { name: '5' })).rejects.toThrow('remove one first');
  expect(await lab.marks()).toEqual(['one', '1', '2', '3', '4']);
  const next = await start(copyOf(dir));
  await next.goTo('one');
  expect(await next.names()).toEqual(['a']);
});

test('compacts etcd every five minutes, and still shows and restores older revisions', async () => {
  const lab = await start(path.join(root, 'compacted'));
  await lab.create('old');
  const { revision } = await lab.call('skip', { ms: 1_000 });
  await lab.call('api', { method: 'DELETE', path: `${CONFIG_MAPS}/old` });
  await lab.call('skip', { ms: 620_000 });
  const query = { resourceVersion: String(revision), resourceVersionMatch: 'Exact' };
  expect(JSON.stringify(await lab.call('etcdKeys', { prefix: '', limit: 10 }))).toContain('compact_rev_key');
  expect((await lab.call('api', { method: 'GET', path: CONFIG_MAPS, query })).code).toBe(200);
  expect(await lab.call('objectVersion', { object: 'configmaps/default/old', revision })).toMatchObject({
    metadata: { name: 'old' },
  });
  await lab.call('restore', { revision });
  expect(await lab.names()).toEqual(['old']);
});
