// Tests the two stores of the download cache, and the migration of the editor's.
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { samplePath } from '../../testing/sessions/earlier-release.node.ts';
import { cacheText, entryOf, parseCache } from './cache-format.ts';
import { fileStore, indexedStore, type TextFolder } from './cache-stores.ts';
import { DownloadCache } from './download-cache.ts';

const INDEX = 'downloads.json';
/** As an earlier release wrote it, both in the editor's storage and as a cache file. */
const EARLIER = `{"format":"kubelab-downloads/1","entries":[{"url":"a","accept":"*/*","hasToken":false,"finalUrl":"b","status":200,"headers":{"link":"c"},"date":"2026-01-31","isImported":true,"base64":"ZmlsZQ=="}]}`;
const entry = (url: string, body: string) => entryOf({ url }, { url, status: 200, headers: {}, body });

class Storage {
  readonly texts = new Map<string, string>();
  /** Of the texts that were read or written. */
  characters = 0;
  rejectsWriting = (_path: string): boolean => false;

  /** As in a new window. */
  open(megabytes?: number): DownloadCache {
    return new DownloadCache(
      indexedStore((...steps) => this.#folder(steps.map((step) => `${step}/`).join(''))),
      megabytes,
    );
  }

  get bodies(): readonly string[] {
    return [...this.texts].flatMap(([path, text]) => (path === INDEX ? [] : [atob(text)]));
  }

  #folder(prefix: string): TextFolder {
    return {
      names: async () =>
        [...this.texts.keys()].flatMap((path) => (path.startsWith(prefix) ? [path.slice(prefix.length)] : [])),
      read: async (name) => {
        this.characters += this.texts.get(prefix + name)?.length ?? 0;
        return this.texts.get(prefix + name);
      },
      write: async (name, text) => {
        if (this.rejectsWriting(prefix + name)) throw new Error('the disk is full');
        this.characters += text.length;
        this.texts.set(prefix + name, text);
      },
      remove: async (name) => void this.texts.delete(prefix + name),
    };
  }
}

test('a small download neither reads nor writes a large one', async () => {
  const storage = new Storage();
  await storage.open().add([entry('large', 'x'.repeat(100_000))]);
  storage.characters = 0;
  await storage.open().add([entry('small', 'y')]);
  expect(await storage.open().find({ url: 'small' })).toMatchObject({ base64: btoa('y') });
  expect(storage.characters).toBeLessThan(2000);
});

test('finds a download in the index that 0.18.0 wrote', async () => {
  const storage = new Storage();
  const texts = JSON.parse(readFileSync(samplePath('download-cache.json', '0.18.0'), 'utf8')) as Record<string, string>;
  for (const [path, text] of Object.entries(texts)) storage.texts.set(path, text);
  expect(await storage.open().find({ url: 'https://example.com/latest.yaml' })).toMatchObject({
    finalUrl: 'https://example.com/v1.yaml',
    headers: { 'content-type': 'text/yaml' },
    base64: btoa('kind: Pod\n'),
  });
});

test('migrates the cache of an earlier release, and exports the same file', async () => {
  const storage = new Storage();
  storage.texts.set(INDEX, EARLIER);
  expect(await storage.open().find({ url: 'a' })).toEqual(parseCache(EARLIER)[0]);
  expect([storage.bodies, storage.texts.get(INDEX)]).toEqual([['file'], expect.not.stringContaining('ZmlsZQ')]);
  expect(cacheText(await storage.open().entries())).toBe(EARLIER);
});

test.each(['download-bodies/', INDEX])(
  'keeps using the earlier cache if a migration cannot write %s',
  async (failing) => {
    const storage = new Storage();
    storage.texts.set(INDEX, EARLIER);
    storage.rejectsWriting = (path) => path.startsWith(failing);
    expect(cacheText(await storage.open().entries())).toBe(EARLIER);
    expect([...storage.texts]).toEqual([[INDEX, EARLIER]]);
  },
);

test('removes the bodies of replaced, dropped and cleared entries, and old ones without an entry', async () => {
  const storage = new Storage();
  const [cache, long] = [storage.open(0.001), 'x'.repeat(560)];
  storage.texts
    .set('download-bodies/1-old', btoa('crashed'))
    .set(`download-bodies/${Date.now()}-new`, btoa('of another window'));
  for (const body of ['first', 'second']) await cache.add([entry('a', body)]);
  expect(storage.bodies).toEqual(['of another window', 'second']);
  await cache.add([entry('b', long)]);
  expect(storage.bodies).toEqual(['of another window', long]);
  storage.texts.set(INDEX, 'damaged');
  await cache.clear();
  expect([storage.bodies, await cache.list()]).toEqual([[], []]);
});

test('an entry with a cut body counts as missing', async () => {
  const storage = new Storage();
  await storage.open().add([entry('a', 'content')]);
  for (const [path, text] of storage.texts) if (path !== INDEX) storage.texts.set(path, text.slice(0, 4));
  expect(await storage.open().find({ url: 'a' })).toBeUndefined();
});

test('an imported file cannot name a text of the storage', async () => {
  const storage = new Storage();
  await storage.open().add(parseCache(EARLIER.replace('"url"', '"bodyName":"../keys","url"')));
  expect([storage.bodies, storage.texts.get(INDEX)]).toEqual([['file'], expect.not.stringContaining('keys')]);
  expect(() => parseCache(storage.texts.get(INDEX) ?? '')).toThrow('"format" must be');
});

test('a cache file is parsed again only after another program has changed it', async () => {
  let saved = EARLIER;
  const cache = new DownloadCache(fileStore({ read: async () => saved, write: async (text) => void (saved = text) }));
  const parse = vi.spyOn(JSON, 'parse');
  await cache.add([entry('b', '')]);
  await cache.find({ url: 'a' });
  const parses = parse.mock.calls.filter(([text]) => text.includes('kubelab-downloads')).length;
  parse.mockRestore();
  expect([parses, parseCache(saved).length]).toEqual([1, 2]);
  saved = EARLIER;
  expect(await cache.find({ url: 'b' })).toBeUndefined();
});
