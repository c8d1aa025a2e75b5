// Keeps downloads in one JSON text. Every host reads the same format, so a teacher can hand that text to a class.
import type { Downloaded, DownloadRequest } from '../../unix/download-types.ts';

export interface CacheStorage {
  read(): Promise<string | undefined>;
  /** Replaces the whole text, or nothing. */
  write(text: string): Promise<void>;
}

export interface CacheEntry {
  readonly url: string;
  readonly accept: string;
  readonly hasToken: boolean;
  /** After the redirects. */
  readonly finalUrl: string;
  readonly status: number;
  readonly headers: Downloaded['headers'];
  readonly base64: string;
  /** Such as 2026-01-31. */
  readonly date: string;
  /** The user has supplied it. It takes the place of the download, and never makes room for one. */
  readonly isImported: boolean;
}

/** Of the whole text. The largest download fits in as base64. */
export const CACHE_MEGABYTES = 100;
const FORMAT = 'kubelab-downloads/1';
const KEPT_HEADERS = ['content-type', 'content-disposition', 'docker-content-digest', 'link', 'www-authenticate'];

export class DownloadCache {
  readonly #storage: CacheStorage;
  readonly #megabytes: number;
  #lastChange = Promise.resolve();

  constructor(storage: CacheStorage, megabytes = CACHE_MEGABYTES) {
    this.#storage = storage;
    this.#megabytes = megabytes;
  }

  /** The oldest comes first. It reads the storage each time, because other windows write it too. */
  async entries(): Promise<readonly CacheEntry[]> {
    const text = await this.#storage.read();
    return text === undefined || text === '' ? [] : parseCache(text);
  }

  async find(request: DownloadRequest): Promise<CacheEntry | undefined> {
    const key = keyOf(keyFields(request));
    return (await this.entries()).find((entry) => keyOf(entry) === key);
  }

  /** The oldest downloads make room. Throws if that is not enough. */
  add(added: readonly CacheEntry[]): Promise<void> {
    const adding = this.#lastChange.then(() => this.#add(added));
    this.#lastChange = adding.catch(() => undefined);
    return adding;
  }

  async #add(added: readonly CacheEntry[]): Promise<void> {
    const keys = new Set(added.map(keyOf));
    const earlier = (await this.entries()).filter((entry) => !keys.has(keyOf(entry)));
    let excess = [...earlier, ...added].reduce((sum, entry) => sum + sizeOf(entry), cacheText([]).length - this.#megabytes * 1e6);
    const kept: CacheEntry[] = [];
    for (const entry of earlier) {
      if (excess > 0 && !entry.isImported) excess -= sizeOf(entry);
      else kept.push(entry);
    }
    if (excess > 0) throw new Error(`the download cache holds at most ${this.#megabytes} MB`);
    await this.#storage.write(cacheText([...kept, ...added]));
  }

  clear(): Promise<void> {
    return this.#storage.write('');
  }
}

export function entryOf(request: DownloadRequest, { url, status, headers, body }: Omit<Downloaded, 'ok'>): CacheEntry {
  const kept = Object.fromEntries(Object.entries(headers).filter(([name]) => KEPT_HEADERS.includes(name)));
  const date = new Date().toISOString().slice(0, 10);
  return { ...keyFields(request), finalUrl: url, status, headers: kept, date, isImported: false, base64: btoa(body) };
}

export function cacheText(entries: readonly CacheEntry[]): string {
  return JSON.stringify({ format: FORMAT, entries });
}

/** The message of an error continues "…, because". */
export function parseCache(text: string): readonly CacheEntry[] {
  let file: { readonly format?: unknown; readonly entries?: unknown } | null;
  try {
    file = JSON.parse(text) as typeof file;
  } catch {
    throw new Error('it is not complete JSON');
  }
  if (file?.format !== FORMAT) throw new Error(`its "format" must be "${FORMAT}"`);
  if (!Array.isArray(file.entries)) throw new Error('its "entries" must be a list');
  return file.entries.map((entry: Readonly<Record<string, unknown>> | null, index) => {
    for (const [field, [rule, holds]] of Object.entries(FIELDS))
      if (!holds(entry?.[field])) throw new Error(`its entries[${index}].${field} must be ${rule}`);
    return entry as unknown as CacheEntry;
  });
}

const matches = (pattern: RegExp, value: unknown): value is string => typeof value === 'string' && pattern.test(value);
const isLine = (value: unknown): boolean => matches(/^[\t -~\x80-\xff]*$/, value);

const FIELDS: Readonly<Record<keyof CacheEntry, readonly [rule: string, holds: (value: unknown) => boolean]>> = {
  url: ['a text', (value) => typeof value === 'string'],
  finalUrl: ['one line of text', isLine],
  accept: ['a text', (value) => typeof value === 'string'],
  hasToken: ['true or false', (value) => typeof value === 'boolean'],
  isImported: ['true or false', (value) => typeof value === 'boolean'],
  status: ['an HTTP status', (value) => typeof value === 'number' && /^[2-5]\d\d$/.test(String(value))],
  headers: ['a map of HTTP headers', (value) => typeof value === 'object' && value !== null && Object.entries(value).flat().every(isLine)],
  base64: ['base64', (value) => matches(/^[A-Za-z\d+/]*={0,2}$/, value) && value.length % 4 === 0],
  date: ['a date such as 2026-01-31', (value) => matches(/^\d{4}-\d\d-\d\d$/, value)],
};

/** A registry's token changes with each use, so only its presence counts. */
function keyFields({ url, accept = '*/*', token }: DownloadRequest): Pick<CacheEntry, 'url' | 'accept' | 'hasToken'> {
  return { url, accept, hasToken: token !== undefined };
}

function keyOf({ url, accept, hasToken }: ReturnType<typeof keyFields>): string {
  return JSON.stringify([url, accept, hasToken]);
}

function sizeOf(entry: CacheEntry): number {
  return JSON.stringify({ ...entry, base64: '' }).length + entry.base64.length + 1;
}
