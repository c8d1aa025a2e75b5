// Tests the cluster that the editor keeps in a folder, through the messages that the extension sends to its worker.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LabCalls } from '../../lab-calls.ts';
import { LabHost } from '../../lab-host.ts';
import { nodePlatform } from '../platform.ts';
import type { LabMessage } from '../../protocol.ts';
import type { ObjectList } from '../../../index.ts';
import { holdDirectory } from './directory-lock.ts';
import { openSavedFolder } from './saved-folder.ts';
import { readStateFile } from './read-state-file.ts';
import { encodeBatch, encodeHead } from './state-format.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-kept-'));
const original = path.join(root, 'original');
const fileIn = (dir: string): string => path.join(dir, 'state.jsonl');
let saved = { timeUs: 0, dateMs: 0 };

function worker() {
  const messages: LabMessage[] = [];
  const take = (message: LabMessage): void => ('event' in message ? void messages.push(message) : calls.take(message));
  const host = new LabHost(take, nodePlatform, {
    openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)),
  });
  const calls: LabCalls = new LabCalls((call) => void host.receive(call));
  const call: LabCalls['call'] = (method, params) => calls.call(method, params);
  const names = async (collection = CONFIG_MAPS): Promise<readonly string[]> =>
    ((await call('api', { method: 'GET', path: collection })).body as ObjectList).items.map(
      ({ metadata }) => metadata.name,
    );
  return {
    call,
    names,
    messages,
    keep: (dir: string, more = {}) => call('keep', { dir, holder: 'test', ...more }),
    create: (name: string) => call('api', { method: 'POST', path: CONFIG_MAPS, body: { metadata: { name } } }),
    end: () => call('unkeep', null).then(() => call('pause', null)),
  };
}

/** A copy of a folder as a crash would leave it now. */
function copyOf(dir: string, change: (content: Buffer) => Buffer | string = (content) => content): string {
  const copy = mkdtempSync(path.join(root, 'copy-'));
  writeFileSync(fileIn(copy), change(readFileSync(fileIn(dir))));
  return copy;
}

const savedNames = (dir: string): string =>
  (readStateFile(fileIn(dir))?.state.etcd.keys ?? []).map(({ key }) => key).join(' ');

beforeAll(async () => {
  const first = worker();
  const dir = path.join(root, 'first');
  await first.keep(dir);
  await first.call('start', { workers: 2, seed: 7, runtime: 'cri-o', timeOfDay: true });
  await first.create('early');
  await first.call('keepLooks', { looks: [['default/web', { colour: 5, symbol: 'X' }]] });
  await first.call('skip', { ms: 60_000 });
  const cordon = {
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { unschedulable: true } },
  };
  await first.call('api', { method: 'PATCH', path: '/api/v1/nodes/node-1', ...cordon });
  await first.call('kill', { process: 'kube-scheduler' });
  await first.call('changeMachine', { machine: 'node-2', part: 'power' });
  saved = await first.call('skip', { ms: 1_000 });
  await first.create('late');
  cpSync(copyOf(dir), original, { recursive: true });
  await first.end();
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('continues with the answered writes, options, clock, date, looks and faults of the saved cluster', async () => {
  const next = worker();
  expect(await next.keep(copyOf(original))).toEqual({
    outcome: 'kept',
    options: { workers: 2, seed: 7, runtime: 'cri-o' },
  });
  const state = await next.call('start', { workers: 5, timeOfDay: true });
  expect(state.phase).toBe('running');
  expect(state.timeUs).toBeGreaterThan(saved.timeUs);
  expect(state.dateMs).toBeGreaterThan(saved.dateMs);
  expect(await next.names()).toEqual(['early', 'kube-root-ca.crt', 'late']);
  expect(await next.names('/api/v1/nodes')).toEqual(['node-1', 'node-2']);
  const pod = { metadata: { name: 'web' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  await next.call('api', { method: 'POST', path: '/api/v1/namespaces/default/pods', body: pod });
  const { cards } = (await next.call('application', {})).diagram;
  expect(cards.find(({ key }) => key === 'pods/default/web')?.look).toEqual({ colour: 5, symbol: 'X' });
  await next.call('restart', { process: 'kube-scheduler' });
  await expect(next.call('restart', { process: 'kube-scheduler' })).rejects.toThrow('kube-scheduler');
  expect(await next.call('changeMachine', { machine: 'node-2', part: 'power' })).toMatchObject({ change: 'switchOn' });
  await next.end();
});

test.each([{ etcdMembers: 3 }, { preset: 'stacked' }])(
  'continues without a quorum, and with its backup, with %o',
  async (options) => {
    const dir = mkdtempSync(path.join(root, 'members-'));
    const first = worker();
    await first.keep(dir);
    await first.call('start', { workers: 1, ...options });
    await first.call('fault', { action: 'backup', target: 'yesterday' });
    await first.create('today');
    await first.call('fault', { action: 'apply', fault: 'lose-quorum' });
    const stopped = (await first.call('activeFaults', null)).flatMap(({ processes }) => processes);
    const next = worker();
    await next.keep(copyOf(dir));
    await first.end();
    await next.call('start', {});
    expect((await next.call('activeFaults', null)).flatMap(({ processes }) => processes)).toEqual(stopped);
    expect([stopped.length, await next.names()]).toEqual([2, ['kube-root-ca.crt', 'today']]);
    await next.call('fault', { action: 'repair', fault: 'all' });
    await next.call('skip', { ms: 30_000 });
    await next.call('fault', { action: 'apply', fault: 'restore-backup', target: 'yesterday' });
    expect(await next.names()).toEqual(['kube-root-ca.crt']);
    await next.end();
  },
);

test('gives the faults of a saved cluster to no other cluster that replaces it during its start', async () => {
  const dir = mkdtempSync(path.join(root, 'replaced-'));
  const first = worker();
  await first.keep(dir);
  await first.call('start', { workers: 1 });
  await first.call('kill', { process: 'kube-apiserver' });
  await first.end();
  const next = worker();
  await next.keep(dir);
  await Promise.all([next.call('start', {}), next.call('start', { workers: 1 })]);
  expect(await next.call('activeFaults', null)).toEqual([]);
  await next.end();
});

test('saves the new history after a rewind, and sets the file aside for a new cluster', async () => {
  const dir = copyOf(original);
  const next = worker();
  await next.keep(dir, { afresh: true });
  const { timeUs } = await next.call('start', { workers: 1 });
  await next.call('skip', { ms: 1_000 });
  await next.create('undone');
  await next.call('rewind', { timeUs });
  expect(savedNames(dir)).not.toMatch(/undone|early/);
  await next.create('instead');
  expect(savedNames(dir)).toContain('instead');
  await next.end();
  expect(readFileSync(path.join(dir, 'state.before-reset.jsonl'), 'utf8')).toBe(readFileSync(fileIn(original), 'utf8'));
});

test.each([
  ['a wrong byte in a later batch', (text: string) => text.replace('default/late', 'default/lame'), true],
  ['a torn end', (text: string) => text.slice(0, -30), true],
  ['a wrong byte in the first batch', (text: string) => text.replace('kube-system', 'cube-system'), false],
  ['a wrong first line', (text: string) => text.replace('"seed":7', '"seed":8'), false],
  ['no content', () => '', false],
  ['other content', () => 'null\n[]\n', false],
])('keeps and names a file with %s', async (_, damage, isContinued) => {
  const dir = copyOf(original, (content) => damage(content.toString()));
  const content = readFileSync(fileIn(dir));
  const { result, file, kept } = openSavedFolder({ dir, holder: 'test' }, expect.unreachable);
  await file?.close();
  const damagedFile = path.join(dir, 'state.damaged-1.jsonl');
  expect(result).toMatchObject({ outcome: 'kept', damagedFile });
  expect(readFileSync(damagedFile).equals(content)).toBe(true);
  expect(kept?.state.etcd.keys.some(({ key }) => key.endsWith('/early'))).toBe(isContinued ? true : undefined);
});

test.each([
  ['notes of version 2', { version: 2 }],
  ['option preset: "future"', { version: 1, options: { preset: 'future' } }],
])('leaves the file of a newer release with %s as it is, also at a reset', (what, notes) => {
  const about = { batch: 1, term: 1, index: 1, revision: 1, timeUs: 0, starts: 1, leases: { lastId: 0, leases: [] } };
  const content = Buffer.concat([
    encodeHead({ seed: 1, nodes: 1 }),
    ...encodeBatch({ ...about, files: { editor: JSON.stringify(notes) } }, []),
  ]);
  const dir = copyOf(original, () => content);
  const { result } = openSavedFolder({ dir, holder: 'test', afresh: true }, expect.unreachable);
  expect(result).toEqual({ outcome: 'newer', problem: expect.stringContaining(what) as string });
  expect([readdirSync(dir), readFileSync(fileIn(dir))]).toEqual([['state.jsonl'], content]);
});

test('does not use a folder that another window holds', () => {
  const dir = copyOf(original);
  const release = holdDirectory(dir, 'another window');
  expect(openSavedFolder({ dir, holder: 'test' }, expect.unreachable).result.outcome).toBe('held');
  release();
});

test('rejects writes while the cluster cannot be saved, and accepts them when the user gives up saving', async () => {
  const dir = path.join(root, 'blocked');
  // The new file cannot get this name.
  mkdirSync(`${fileIn(dir)}.tmp`, { recursive: true });
  const next = worker();
  await next.keep(dir);
  await next.call('start', { workers: 1 });
  await expect(next.create('one')).rejects.toThrow('the cluster cannot be saved');
  const objects = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'one' } }];
  const apply = { objects, source: 'one.yaml', namespace: 'default', action: { id: '1', command: 'apply' } };
  await expect(next.call('sendManifests', { verb: 'apply', ...apply })).rejects.toThrow('the cluster cannot be saved');
  expect(next.messages).toContainEqual(expect.objectContaining({ event: 'saving', works: false }));
  await next.call('unkeep', null);
  expect((await next.create('two')).code).toBe(201);
  await next.end();
});

test('continues a lesson with its finished tasks and with what its checks remember', async () => {
  const task = (title: string, goals: string): string =>
    `  - title: ${title}\n    text: Do it.\n    solution: 'true'\n    goals:\n${goals}`;
  const exists = (name: string): string => `      - { title: ${name} exists, object: configmap/${name} }\n`;
  const once = '      - { title: b existed, once: { object: configmap/b } }\n';
  const head = 'title: Kept\nchapter: Tests\nsummary: Kept.\nminutes: 1\ncluster: { workers: 1 }\ntasks:\n';
  const folder = { 'lesson.yaml': head + task('First', exists('a')) + task('Second', once + exists('c')) };
  const dir = path.join(root, 'lesson');
  const first = worker();
  await first.keep(dir);
  await first.call('startLesson', { folder });
  await first.create('a');
  await first.create('b');
  await first.call('api', { method: 'DELETE', path: `${CONFIG_MAPS}/b` });
  const next = worker();
  await next.keep(copyOf(dir));
  await first.end();
  expect(await next.call('startLesson', { folder })).toMatchObject({ isContinued: true });
  await next.create('c');
  await next.end();
  expect(next.messages.findLast((message) => 'event' in message && message.event === 'lesson')).toMatchObject({
    state: { current: 2 },
  });
});
