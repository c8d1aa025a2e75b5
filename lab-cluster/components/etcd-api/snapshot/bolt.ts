// Writes and reads the file format of bbolt, etcd's database: two meta pages, and a B+ tree of pages for each bucket.
import { fromByteArray, toByteArray } from '../../../base/text/byte-text.ts';
import type { Bytes } from '../messages.ts';

export type Entry = readonly [key: Bytes, value: Bytes];

/** The buckets by name, and their entries. Both are in the order of their bytes. */
export type Buckets = ReadonlyMap<Bytes, readonly Entry[]>;

const PAGE_BYTES = 4096;
/** The length of a page's header, of each element after it, and of a bucket's header. */
const HEADER_BYTES = 16;
const PAGE_TYPES = { branch: 1, leaf: 2, meta: 4, freeList: 16 } as const;
const IS_BUCKET = 1;
const MAGIC = 0xed0cdaed;
const FORMAT = 2;
const FREE_LIST_PAGE = 2;
/** The checksum of a meta page follows these bytes. */
const META_BYTES = 56;

export function writeBolt(buckets: Buckets): Bytes {
  const file = new PageFile();
  const roots = [...buckets].map(
    ([name, entries]): Entry => [name, little(writeTree(file, entries, 0), 8) + little(0, 8)],
  );
  const root = writeTree(file, roots, IS_BUCKET);
  const meta = (id: number): Bytes => {
    const words = [MAGIC, FORMAT, PAGE_BYTES, 0].map((value) => little(value, 4));
    const content = [...words, ...[root, 0, FREE_LIST_PAGE, file.nextId, id + 1].map((value) => little(value, 8))].join(
      '',
    );
    return pageOf(id, PAGE_TYPES.meta, 0, content + little(checksum(content), 8));
  };
  return [meta(0), meta(1), pageOf(FREE_LIST_PAGE, PAGE_TYPES.freeList, 0, ''), ...file.pages].join('');
}

class PageFile {
  readonly pages: Bytes[] = [];
  nextId = FREE_LIST_PAGE + 1;

  /** Returns the id of the page. A large page takes the ids that follow, too. */
  add(type: number, count: number, content: Bytes): number {
    const id = this.nextId;
    const page = pageOf(id, type, count, content);
    this.pages.push(page);
    this.nextId += page.length / PAGE_BYTES;
    return id;
  }
}

function pageOf(id: number, type: number, count: number, content: Bytes): Bytes {
  const pages = Math.ceil((HEADER_BYTES + content.length) / PAGE_BYTES);
  return (little(id, 8) + little(type, 2) + little(count, 2) + little(pages - 1, 4) + content).padEnd(
    pages * PAGE_BYTES,
    '\0',
  );
}

/** Returns the id of the root page. */
function writeTree(file: PageFile, entries: readonly Entry[], flags: number): number {
  let level = groupsOf(entries, ([key, value]) => key.length + value.length).map((group) => {
    const content = contentOf(group, ([key, value], offset) =>
      [flags, offset, key.length, value.length].map((n) => little(n, 4)).join(''),
    );
    return { key: group[0]?.[0] ?? '', id: file.add(PAGE_TYPES.leaf, group.length, content) };
  });
  while (level.length > 1) {
    level = groupsOf(level, ({ key }) => key.length).map((group) => {
      const keys = group.map(({ key }): Entry => [key, '']);
      const content = contentOf(
        keys,
        ([key], offset, at) => little(offset, 4) + little(key.length, 4) + little(group[at]?.id ?? 0, 8),
      );
      return { key: group[0]?.key ?? '', id: file.add(PAGE_TYPES.branch, group.length, content) };
    });
  }
  return level[0]?.id ?? 0;
}

/** Splits items into the contents of pages. bbolt expects at least two items on every page but the root. */
function groupsOf<T>(items: readonly T[], bytesOf: (item: T) => number): readonly (readonly T[])[] {
  let group: T[] = [];
  const groups = [group];
  let bytes = HEADER_BYTES;
  for (const [at, item] of items.entries()) {
    const more = HEADER_BYTES + bytesOf(item);
    if (bytes + more > PAGE_BYTES && group.length >= 2 && items.length - at >= 2) {
      groups.push((group = []));
      bytes = HEADER_BYTES;
    }
    group.push(item);
    bytes += more;
  }
  return groups;
}

/** The elements come first. Each has the distance from itself to its data. */
function contentOf(entries: readonly Entry[], elementOf: (entry: Entry, offset: number, at: number) => Bytes): Bytes {
  let elements = '';
  let data = '';
  for (const [at, entry] of entries.entries()) {
    elements += elementOf(entry, (entries.length - at) * HEADER_BYTES + data.length, at);
    data += entry[0] + entry[1];
  }
  return elements + data;
}

function little(value: number | bigint, length: number): Bytes {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, BigInt(value), true);
  return fromByteArray(new Uint8Array(view.buffer, 0, length));
}

/** FNV-1a with 64 bits. */
function checksum(bytes: Bytes): bigint {
  return toByteArray(bytes).reduce(
    (hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
}

/** Throws an error if the file is no database, or is damaged. `sizeBytes` is the length of its pages. */
export function readBolt(file: Bytes): { readonly buckets: Buckets; readonly sizeBytes: number } {
  const first = metaAt(file, 0);
  const second = metaAt(file, first?.pageBytes ?? PAGE_BYTES);
  const meta =
    first !== undefined && (second === undefined || first.transaction >= second.transaction) ? first : second;
  if (meta === undefined) throw new Error('invalid database');
  const visited = new Set<number>();
  const readPage = (id: number, entries: Entry[]): Entry[] => {
    if (id < FREE_LIST_PAGE || id >= meta.pages || visited.has(id))
      throw damaged(`page ${id}: out of bounds, or multiple references`);
    visited.add(id);
    const start = id * meta.pageBytes;
    if (numberAt(file, start, 8) !== id) throw damaged(`page ${id}: unexpected page id`);
    return readElements(slice(file, start, (numberAt(file, start + 12, 4) + 1) * meta.pageBytes), entries, readPage);
  };
  const buckets = readPage(meta.root, []).map(([name, header]) => {
    const root = numberAt(header, 0, 8);
    // A small bucket has its only page in its header.
    return [name, root === 0 ? readElements(header.slice(HEADER_BYTES), [], readPage) : readPage(root, [])] as const;
  });
  return { buckets: new Map(buckets), sizeBytes: meta.pages * meta.pageBytes };
}

function metaAt(
  file: Bytes,
  start: number,
): Readonly<Record<'pageBytes' | 'root' | 'pages' | 'transaction', number>> | undefined {
  const meta = file.slice(start + HEADER_BYTES, start + HEADER_BYTES + META_BYTES + 8);
  if (meta.slice(META_BYTES) !== little(checksum(meta.slice(0, META_BYTES)), 8)) return undefined;
  if (numberAt(meta, 0, 4) !== MAGIC || numberAt(meta, 4, 4) !== FORMAT) return undefined;
  return {
    pageBytes: numberAt(meta, 8, 4),
    root: numberAt(meta, 16, 8),
    pages: numberAt(meta, 40, 8),
    transaction: numberAt(meta, 48, 8),
  };
}

function readElements(page: Bytes, entries: Entry[], readPage: (id: number, entries: Entry[]) => void): Entry[] {
  const type = numberAt(page, 8, 2);
  if (type !== PAGE_TYPES.branch && type !== PAGE_TYPES.leaf)
    throw damaged(`page ${numberAt(page, 0, 8)}: invalid type`);
  const end = HEADER_BYTES * (1 + numberAt(page, 10, 2));
  for (let at = HEADER_BYTES; at < end; at += HEADER_BYTES) {
    if (type === PAGE_TYPES.branch) readPage(numberAt(page, at + 8, 8), entries);
    else {
      const start = at + numberAt(page, at + 4, 4);
      const key = slice(page, start, numberAt(page, at + 8, 4));
      entries.push([key, slice(page, start + key.length, numberAt(page, at + 12, 4))]);
    }
  }
  return entries;
}

function numberAt(bytes: Bytes, start: number, length: number): number {
  return toByteArray(slice(bytes, start, length)).reduceRight((value, byte) => value * 256 + byte, 0);
}

function slice(bytes: Bytes, start: number, length: number): Bytes {
  if (start + length > bytes.length) throw damaged('unexpected end of a page');
  return bytes.slice(start, start + length);
}

function damaged(problem: string): Error {
  return new Error(`snapshot file integrity check failed. 1 errors found.\n${problem}`);
}
