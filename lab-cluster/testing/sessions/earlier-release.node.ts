// Reads the samples of what earlier releases have saved. Never write them again: users have data of this form.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';

const SAMPLES = path.join(import.meta.dirname, '../../migrations/testdata');

/** The two databases of the web app. The bytes of files are written as text. */
interface BrowserStorage {
  readonly clusters: readonly { readonly key: (string | number)[]; readonly value: string }[];
  readonly page: readonly { readonly key: string; readonly value: { readonly bytes?: string } }[];
}

/** What the release that wrote a history showed at one moment of it. */
export interface ShownMoment {
  readonly timeUs: number;
  /** From `fingerprintOf`. */
  readonly fingerprint: string;
  /** The kinds of the active faults. */
  readonly faults: readonly string[];
  /** The UID of each object by its key in etcd, without Events and Leases. */
  readonly objects: Readonly<Record<string, string>>;
  /**
   * The commands that succeeded, in the order in which they ran: `rows`, `volumeFile`, `emptyDirFile`, `containerFile`,
   * `nodeFile`, `redisKey`, `crashLog`, `restarts`, `pods`, `ingress` and `traffic`.
   */
  readonly printed: Readonly<Record<string, { readonly command: string; readonly output: string }>>;
}

export interface LongHistory {
  readonly session: string;
  /** It has the history and its result. */
  readonly link: string;
  readonly linkWithoutResult: string;
  readonly linkWithoutHistory: string;
  readonly end: ShownMoment;
  /** By the bookmark's name, after opening the session file and continuing from that bookmark. */
  readonly bookmarks: Readonly<Record<string, ShownMoment>>;
}

/**
 * Histories of 0.39.0 that last up to an hour, with rollouts, a CronJob, a crash loop, an Ingress, traffic, databases
 * and faults.
 */
export function longHistories(): Readonly<Record<string, LongHistory>> {
  return JSON.parse(sampleText('long-histories.json.br', '0.39.0')) as Record<string, LongHistory>;
}

export function samplePath(name: string, release = '0.1.0'): string {
  return path.join(SAMPLES, `saved-by-${release}`, name);
}

/**
 * The releases that have a sample of this name. A test that runs for each of them also opens the samples that are added
 * later.
 */
export function releasesWith(name: string): readonly string[] {
  const releases = readdirSync(SAMPLES).flatMap((folder) => /^saved-by-(.+)/.exec(folder)?.[1] ?? []);
  return releases.filter((release) => existsSync(samplePath(name, release)));
}

/** The text of a sample. It is unpacked if its name ends in `.br` or `.gz`. */
export function sampleText(name: string, release: string): string {
  const bytes = readFileSync(samplePath(name, release));
  if (name.endsWith('.br')) return brotliDecompressSync(bytes).toString();
  return (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

/**
 * In 0.1.0, lesson 1 is at its second task. The playground has an edited file, and the bookmark `between` between the
 * ConfigMaps `before` and `after`. A mock exam is running, with the file `note` and the ConfigMap `of-exam`. Its start
 * is moved to now.
 */
export function browserStorage(release = '0.1.0'): BrowserStorage {
  const text = sampleText('browser-storage.json.br', release);
  return JSON.parse(text.replace(/(?<=\\"seed\\":1,\\"startedMs\\":)\d+/, String(Date.now()))) as BrowserStorage;
}

/**
 * Creates the databases as those releases did. Tests also send this function to a browser, so it may use only globals.
 */
export async function fillStorage({ clusters, page }: BrowserStorage): Promise<void> {
  const create = (name: string, fill: (database: IDBDatabase) => void): Promise<void> =>
    new Promise((resolve, reject) => {
      const request = indexedDB.open(name, 1);
      request.onupgradeneeded = () => fill(request.result);
      request.onsuccess = () => resolve(request.result.close());
      request.onerror = () => reject(request.error);
    });
  await create('kubelab-clusters', (database) => {
    const store = database.createObjectStore('records');
    for (const { key, value } of clusters) store.put(value, key);
  });
  await create('kubelab-page', (database) => {
    const store = database.createObjectStore('entries', { keyPath: 'key' });
    for (const { value, ...row } of page)
      store.put({
        ...row,
        value: value.bytes === undefined ? value : { ...value, bytes: new TextEncoder().encode(value.bytes) },
      });
  });
}
