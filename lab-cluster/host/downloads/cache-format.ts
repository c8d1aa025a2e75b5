// The two JSON formats of the download cache. A cache file holds the bodies too, so a teacher can hand it to a class.
// The editor's index only names the texts that hold them.
import type { Downloaded, DownloadRequest } from '../../unix/download-types.ts';

interface EntryFacts {
  readonly url: string;
  readonly accept: string;
  readonly hasToken: boolean;
  /** After the redirects. */
  readonly finalUrl: string;
  readonly status: number;
  readonly headers: Downloaded['headers'];
  /** Such as 2026-01-31. */
  readonly date: string;
  /** The user has supplied it. It takes the place of the download, and never makes room for one. */
  readonly isImported: boolean;
}

export interface CacheEntry extends EntryFacts {
  readonly base64: string;
}

export interface IndexEntry extends EntryFacts {
  /** Of the text that holds the body as base64. */
  readonly bodyName: string;
  readonly bodyLength: number;
}

export type ListedEntry = CacheEntry | IndexEntry;

const FILE_FORMAT = 'kubelab-downloads/1';
const INDEX_FORMAT = 'kubelab-download-index/1';
const KEPT_HEADERS = [
  'content-type',
  'content-disposition',
  'content-encoding',
  'docker-content-digest',
  'link',
  'www-authenticate',
];

export function entryOf(request: DownloadRequest, { url, status, headers, body }: Omit<Downloaded, 'ok'>): CacheEntry {
  const kept = Object.fromEntries(Object.entries(headers).filter(([name]) => KEPT_HEADERS.includes(name)));
  const date = new Date().toISOString().slice(0, 10);
  return { ...keyFields(request), finalUrl: url, status, headers: kept, date, isImported: false, base64: btoa(body) };
}

/** A registry's token changes with each use, so only its presence counts. */
export function keyFields({
  url,
  accept = '*/*',
  token,
}: DownloadRequest): Pick<EntryFacts, 'url' | 'accept' | 'hasToken'> {
  return { url, accept, hasToken: token !== undefined };
}

export function factsOf({
  url,
  accept,
  hasToken,
  finalUrl,
  status,
  headers,
  date,
  isImported,
}: EntryFacts): EntryFacts {
  return { url, accept, hasToken, finalUrl, status, headers, date, isImported };
}

/** The characters that an entry takes in a cache file. */
export function sizeOf(entry: ListedEntry): number {
  return entryText({ ...entry, base64: '' }).length + ('base64' in entry ? entry.base64.length : entry.bodyLength) + 1;
}

export function cacheText(entries: readonly CacheEntry[]): string {
  return `{"format":"${FILE_FORMAT}","entries":[${entries.map(entryText).join()}]}`;
}

export function indexText(entries: readonly IndexEntry[]): string {
  return JSON.stringify({ format: INDEX_FORMAT, entries });
}

/** The message of an error continues "…, because". */
export function parseCache(text: string): readonly CacheEntry[] {
  return entriesIn<CacheEntry>(parseJson(text), FILE_FORMAT, FILE_FIELDS);
}

export function parseIndex(text: string): readonly IndexEntry[] {
  return entriesIn<IndexEntry>(parseJson(text), INDEX_FORMAT, INDEX_FIELDS);
}

/** Base64 needs no escapes, so JSON.stringify need not scan a large body. */
function entryText(entry: CacheEntry): string {
  return `${JSON.stringify(factsOf(entry)).slice(0, -1)},"base64":"${entry.base64}"}`;
}

type Parsed = { readonly format?: unknown; readonly entries?: unknown } | null;
type Rules<Entry> = Readonly<Record<keyof Entry, readonly [rule: string, holds: (value: unknown) => boolean]>>;

function parseJson(text: string): Parsed {
  try {
    return JSON.parse(text) as Parsed;
  } catch {
    throw new Error('it is not complete JSON');
  }
}

/** It drops all fields that have no rule. */
function entriesIn<Entry>(file: Parsed, format: string, rules: Rules<Entry>): readonly Entry[] {
  if (file?.format !== format) throw new Error(`its "format" must be "${format}"`);
  const { entries } = file;
  if (!Array.isArray(entries)) throw new Error('its "entries" must be a list');
  return entries.map((entry: Readonly<Record<string, unknown>> | null, index) => {
    const fields = Object.entries<Rules<Entry>[keyof Entry]>(rules).map(([field, [rule, holds]]) => {
      if (!holds(entry?.[field])) throw new Error(`its entries[${index}].${field} must be ${rule}`);
      return [field, entry?.[field]] as const;
    });
    return Object.fromEntries(fields) as Entry;
  });
}

const matches = (pattern: RegExp, value: unknown): value is string => typeof value === 'string' && pattern.test(value);
const isLine = (value: unknown): boolean => matches(/^[\t -~\x80-\xff]*$/, value);

const FACT_FIELDS: Rules<EntryFacts> = {
  url: ['a text', (value) => typeof value === 'string'],
  finalUrl: ['one line of text', isLine],
  accept: ['a text', (value) => typeof value === 'string'],
  hasToken: ['true or false', (value) => typeof value === 'boolean'],
  isImported: ['true or false', (value) => typeof value === 'boolean'],
  status: ['an HTTP status', (value) => typeof value === 'number' && /^[2-5]\d\d$/.test(String(value))],
  headers: [
    'a map of HTTP headers',
    (value) => typeof value === 'object' && value !== null && Object.entries(value).flat().every(isLine),
  ],
  date: ['a date such as 2026-01-31', (value) => matches(/^\d{4}-\d\d-\d\d$/, value)],
};

const FILE_FIELDS: Rules<CacheEntry> = {
  ...FACT_FIELDS,
  base64: ['base64', (value) => matches(/^[A-Za-z\d+/]*={0,2}$/, value) && value.length % 4 === 0],
};

const INDEX_FIELDS: Rules<IndexEntry> = {
  ...FACT_FIELDS,
  bodyName: ['a name without a folder', (value) => matches(/^[\w-]+$/, value)],
  bodyLength: ['a whole number', Number.isSafeInteger],
};
