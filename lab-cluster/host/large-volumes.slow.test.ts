// Tests that 100 MiB in a volume survive in the editor's folder, the browser's storage and a session file, and are not
// saved twice.
import { cpSync, mkdtempSync, readdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SavedState } from '../index.ts';
import { useBrowserStorage } from '../testing/browser-storage.ts';
import { claimContents, createScript, FILLS, MIB, podWithClaim } from '../testing/fixtures/large-volume.ts';
import { stoppedPlatform } from '../testing/sessions/direct-lab.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { sliceOf } from '../testing/slice.ts';
import { holdFolder } from './browser/held-folder.ts';
import { Keeper } from './keeper.ts';
import { openSavedFolder } from './node/disk/saved-folder.ts';
import { readSessionFile, writeSessionFile } from './node/disk/session-file.ts';
import type { OpenSaved } from './saved-folder-types.ts';
import { storedClusters } from './stored/stored-cluster.ts';

const SLOW = { timeout: 600_000 };
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-volumes-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

interface Storage {
  readonly open: OpenSaved;
  /** All bytes that were written so far. */
  writtenBytes(): number;
  /** The next `open` finds what a crash would leave now. */
  crash(): Promise<void>;
}

function editorFolder(): Storage & { readonly dir: string } {
  let dir = mkdtempSync(path.join(root, 'editor-'));
  // A file that replaces another is a new inode, so all of it counts.
  const sizes = new Map<string, number>();
  return {
    get dir() {
      return dir;
    },
    open: (request, report) => Promise.resolve(openSavedFolder({ ...request, dir }, report)),
    writtenBytes() {
      for (const name of readdirSync(dir, { recursive: true, encoding: 'utf8' })) {
        const facts = statSync(path.join(dir, name), { throwIfNoEntry: false });
        if (facts?.isFile() === true) sizes.set(`${facts.ino} ${facts.birthtimeMs}`, facts.size);
      }
      return [...sizes.values()].reduce((sum, size) => sum + size, 0);
    },
    crash() {
      const copy = mkdtempSync(path.join(root, 'crashed-'));
      cpSync(dir, copy, { recursive: true, filter: (file) => !/holder\.pid$|\.tmp$/.test(file) });
      dir = copy;
      return Promise.resolve();
    },
  };
}

function indexedDatabase(): Storage {
  const { locks } = useBrowserStorage();
  let bytes = 0;
  const hold: typeof holdFolder = async (dir) => {
    const folder = await holdFolder(dir);
    const write: NonNullable<typeof folder>['write'] = async (changes) => {
      for (const { values } of changes) for (const value of values) bytes += String(value).length;
      await folder?.write(changes);
    };
    return folder && { ...folder, write };
  };
  return {
    open: storedClusters(hold, stoppedPlatform),
    writtenBytes: () => bytes,
    crash: () => Promise.resolve(locks.clear()),
  };
}

async function openWindow(storage: Storage) {
  const lab = new TypedLab({ openSaved: storage.open });
  const result = await lab.call('keep', { dir: 'cluster', holder: 'window' });
  expect(result).not.toHaveProperty('pastProblem');
  await lab.call('start', { workers: 1, paused: true });
  const save = async (): Promise<void> => expect(await lab.host.lab.feature(Keeper).save()).toBeUndefined();
  await save();
  return {
    lab,
    save,
    inPod: (script: string) =>
      lab.type(`until kubectl exec a -- true 2> /dev/null; do sleep 1; done; kubectl exec a -- sh -c '${script}'`),
    contents: () => claimContents(lab.cluster.save()),
    async bytesOf(act: () => unknown): Promise<number> {
      const before = storage.writtenBytes();
      await act();
      await save();
      return storage.writtenBytes() - before;
    },
    goTo: (name: string) => lab.call('goToBookmark', { id: lab.bookmarks.find((each) => each.name === name)?.id ?? 0 }),
  };
}

describe.each([
  ["the editor's folder", editorFolder],
  ["the browser's IndexedDB", indexedDatabase],
])('in %s', (_, createStorage) => {
  test.each(sliceOf('stored volumes', Object.entries(FILLS), 2))(
    '%s and a bookmark survive a crash and a restart, and are saved once',
    SLOW,
    async (_name, fill) => {
      const storage: Storage = createStorage();
      const first = await openWindow(storage);
      first.lab.type(createScript(podWithClaim('a')));
      expect(await first.bytesOf(() => first.inPod(fill))).toBeGreaterThan(100 * MIB);
      expect(await first.bytesOf(() => first.inPod('echo first > /data/note'))).toBeLessThan(0.1 * MIB);
      expect(await first.bytesOf(() => first.inPod('mv /data/large /data/moved'))).toBeLessThan(2 * MIB);
      await first.bytesOf(() => first.lab.call('addBookmark', { name: 'first' }));
      first.inPod('echo second > /data/note');
      expect(await first.bytesOf(() => first.lab.call('addBookmark', { name: 'second' }))).toBeLessThan(0.5 * MIB);
      const contents = first.contents();
      expect(contents.mib).toBe(100);

      await storage.crash();
      const second = await openWindow(storage);
      expect([second.contents(), second.inPod('cat /data/note')]).toEqual([contents, 'second']);
      second.inPod('echo third > /data/note');
      expect(await second.bytesOf(() => second.lab.call('addBookmark', { name: 'third' }))).toBeLessThan(0.5 * MIB);
      const later = second.contents();
      await second.lab.call('unkeep', null);

      const third = await openWindow(storage);
      expect(third.contents()).toEqual(later);
      const { past } = third.lab.host.lab.feature(Keeper);
      const stored = (name: string) =>
        past?.readState(third.lab.bookmarks.find((each) => each.name === name)?.id ?? 0).state;
      expect([claimContents(stored('second')), claimContents(stored('Before restart 2'))]).toEqual([contents, later]);
      await third.lab.call('unkeep', null);
    },
  );
});

describe("the editor's folder with a few megabytes", () => {
  const FILL = 'head -c 9000000 /dev/urandom > /data/large';
  const logsIn = (dir: string): string[] =>
    readdirSync(path.join(dir, 'past')).filter((name) => name.startsWith('volumes-'));

  test('shrinks again after a large file is deleted', async () => {
    const storage = editorFolder();
    const { lab, inPod, save } = await openWindow(storage);
    lab.type(createScript(podWithClaim('a')));
    inPod(FILL);
    await save();
    inPod('rm /data/large; echo kept > /data/note');
    await save();
    await expect
      .poll(() => statSync(path.join(storage.dir, 'state.jsonl')).size, { timeout: 60_000 })
      .toBeLessThan(MIB);
    await lab.call('unkeep', null);
    expect((await openWindow(storage)).inPod('ls /data')).toBe('lost+found\nnote');
  });

  test('a restart adds no copy to the past, and a bookmark of an earlier start has its files', async () => {
    const storage = editorFolder();
    let window = await openWindow(storage);
    window.lab.type(createScript(podWithClaim('a')));
    window.inPod(FILL);
    const contents = window.contents();
    await window.lab.call('unkeep', null);
    for (const note of ['one', 'two']) {
      window = await openWindow(storage);
      await window.lab.call('addBookmark', { name: `before ${note}` });
      window.inPod(`echo ${note} > /data/note`);
      await window.lab.call('unkeep', null);
    }
    const past = readdirSync(path.join(storage.dir, 'past')).map(
      (name) => statSync(path.join(storage.dir, 'past', name)).size,
    );
    expect(past.reduce((sum, size) => sum + size, 0)).toBeLessThan(14 * MIB);
    window = await openWindow(storage);
    await window.goTo('before one');
    expect(window.contents()).toEqual(contents);
  });

  test('a damaged log of volumes is named, and later bookmarks get a new one', async () => {
    const storage = editorFolder();
    const first = await openWindow(storage);
    first.lab.type(createScript(podWithClaim('a')));
    first.inPod(FILL);
    await first.lab.call('addBookmark', { name: 'mine' });
    await first.lab.call('unkeep', null);
    truncateSync(path.join(storage.dir, 'past', logsIn(storage.dir)[0] ?? ''), 5 * MIB);
    const { lab } = await openWindow(storage);
    const [mine = 0, restart = 0] = lab.bookmarks.map(({ id }) => id);
    const { past } = lab.host.lab.feature(Keeper);
    expect(() => past?.readState(mine)).toThrow('the files of its volumes are damaged');
    expect(claimContents(past?.readState(restart).state)).toEqual(first.contents());
  });
});

describe.each(sliceOf('volumes in sessions', Object.entries(FILLS), 2))(
  'a cluster with %s and no log of inputs',
  (_, fill) => {
    let lab: TypedLab;
    beforeAll(async () => {
      lab = await TypedLab.start({ workers: 1, historyMegabytes: 0 });
      lab.type(`${createScript(podWithClaim('a'))}; kubectl exec a -- sh -c '${fill}'`);
      await lab.call('addBookmark', { name: 'before the note' });
      lab.type("kubectl exec a -- sh -c 'echo kept > /data/note'");
    }, SLOW.timeout);

    test('comes back from a session file, which holds the files once for all its bookmarks', SLOW, async () => {
      const file = path.join(root, 'session.kubelab');
      const session = await lab.call('saveSessionFile', null);
      expect([session.leftOut, (await writeSessionFile(file, session.text)) < 105 * MIB]).toEqual([undefined, true]);
      const other = await TypedLab.start({ workers: 1 });
      const { missing } = await other.call('openSessionFile', { text: await readSessionFile(file) });
      expect([missing, claimContents(other.cluster.save())]).toEqual([[], claimContents(lab.cluster.save())]);
      await other.call('goToBookmark', { id: other.bookmarks.find(({ name }) => name === 'before the note')?.id ?? 0 });
      const paths = (state: SavedState | undefined) =>
        Object.values(state?.volumes ?? {}).flatMap((files) => files.map(([name]) => name));
      expect([claimContents(other.cluster.save()).mib, paths(other.cluster.save()).includes('/note')]).toEqual([
        100,
        false,
      ]);
    });

    test('says that it is too large for a link', async () => {
      await expect(lab.call('makeLink', { files: {}, commands: [] })).rejects.toThrow(
        /the largest is disk\/pvc-\S+ with 10\d MiB\. That is too much for a link, so save a session file/,
      );
    });
  },
);

test('several disks that together exceed a session file are refused with the largest one named', SLOW, async () => {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type(createScript([...podWithClaim('a'), ...podWithClaim('b')]));
  for (const [pod, copies] of [
    ['a', 60],
    ['b', 50],
  ] as const)
    lab.type(
      `kubectl exec ${pod} -- sh -c 'cd /data; head -c 2000000 /dev/urandom > 0; for n in $(seq ${copies}); do cp 0 $n; done'`,
    );
  await expect(lab.call('saveSessionFile', null)).rejects.toThrow(
    /too large for a session file.* have 214 MiB of files, and the largest is disk\/pvc-\S+ with 116 MiB/,
  );
});
