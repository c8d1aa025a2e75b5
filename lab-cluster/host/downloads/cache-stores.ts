// The two places of the download cache: one cache file for the CLI, and an index with a text for each body for the
// editor. If two windows write at the same moment, one entry is lost, and a later change removes its body.
import { migrateDownloadIndex } from '../../migrations/download-index.ts';
import {
  type CacheEntry,
  cacheText,
  factsOf,
  type IndexEntry,
  indexText,
  type ListedEntry,
  parseCache,
  parseIndex,
} from './cache-format.ts';

export interface CacheStore<Entry extends ListedEntry = ListedEntry> {
  /** The oldest comes first. It asks the storage each time, because other windows and commands write it too. */
  list(): Promise<readonly Entry[]>;
  /** Undefined if the storage has lost the body. */
  base64Of(entry: Entry): Promise<string | undefined>;
  /** Replaces all entries, or none. */
  replace(entries: readonly (Entry | CacheEntry)[]): Promise<void>;
}

export interface StoredText {
  read(): Promise<string | undefined>;
  /** Replaces the whole text, or nothing. */
  write(text: string): Promise<void>;
}

export interface TextFolder {
  names(): Promise<readonly string[]>;
  read(name: string): Promise<string | undefined>;
  /** Replaces the whole text, or nothing. */
  write(name: string, text: string): Promise<void>;
  remove(name: string): Promise<void>;
}

const INDEX = 'downloads.json';
const BODIES = 'download-bodies';
/** Another window writes its bodies before its index, so a young body without an entry may still get one. */
const ORPHAN_MS = 3_600_000;

/** It parses the file again only if its text has changed. */
export function fileStore(file: StoredText): CacheStore<CacheEntry> {
  let last: { readonly text: string; readonly entries: readonly CacheEntry[] } = { text: '', entries: [] };
  return {
    async list() {
      const text = (await file.read()) ?? '';
      if (text !== last.text) last = { text, entries: text === '' ? [] : parseCache(text) };
      return last.entries;
    },
    base64Of: async ({ base64 }) => base64,
    async replace(entries) {
      const text = cacheText(entries);
      await file.write(text);
      last = { text, entries };
    },
  };
}

/** A request reads only the index and its own body. `folderAt` gets the steps from the top of the storage. */
export function indexedStore(folderAt: (...steps: readonly string[]) => TextFolder): CacheStore {
  const [top, bodies] = [folderAt(), folderAt(BODIES)];
  let listed: readonly ListedEntry[] = [];
  let isImportTried = false;

  const removeAll = (names: readonly string[]): Promise<unknown> =>
    Promise.all(names.map((name) => bodies.remove(name)));

  async function replace(entries: readonly ListedEntry[]): Promise<void> {
    const dropped = new Set(listed.flatMap((entry) => ('bodyName' in entry ? [entry.bodyName] : [])));
    const [indexed, written]: [IndexEntry[], string[]] = [[], []];
    try {
      for (const entry of entries) {
        if ('bodyName' in entry) indexed.push(entry);
        else {
          const bodyName = `${Date.now()}-${Math.random().toString(36).slice(2)}`;
          written.push(bodyName);
          await bodies.write(bodyName, entry.base64);
          indexed.push({ ...factsOf(entry), bodyName, bodyLength: entry.base64.length });
        }
      }
      await top.write(INDEX, indexText(indexed));
    } catch (error) {
      await removeAll(written).catch(() => undefined);
      throw error;
    }
    listed = indexed;
    const used = new Set(indexed.map(({ bodyName }) => bodyName));
    const isOld = (name: string): boolean => Date.now() - Number.parseInt(name, 10) > ORPHAN_MS;
    const isUnused = (name: string): boolean => !used.has(name) && (dropped.has(name) || isOld(name));
    // A user who clears the cache must learn that bodies remain. Otherwise the next change removes them.
    if (used.size === 0) await removeAll(await bodies.names());
    else
      await bodies
        .names()
        .then((names) => removeAll(names.filter(isUnused)))
        .catch(() => undefined);
  }

  /** In a full storage, the file stays in use as it is. */
  async function importOnce(cacheFile: string): Promise<void> {
    listed = parseCache(cacheFile);
    if (isImportTried) return;
    isImportTried = true;
    await replace(listed).catch(() => undefined);
  }

  return {
    async list() {
      const saved = migrateDownloadIndex((await top.read(INDEX)) ?? '');
      if ('cacheFile' in saved) await importOnce(saved.cacheFile);
      else listed = saved.index === '' ? [] : parseIndex(saved.index);
      return listed;
    },
    async base64Of(entry) {
      if ('base64' in entry) return entry.base64;
      const base64 = await bodies.read(entry.bodyName).catch(() => undefined);
      return base64?.length === entry.bodyLength ? base64 : undefined;
    },
    replace,
  };
}
