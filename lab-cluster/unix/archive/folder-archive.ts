// Reads a downloaded tar.gz that holds one folder. It returns only what is safe to write: no path and no link leaves
// that folder.
import type { Task } from '../../base/sim/sim.ts';
import { decompress, GZIP_START } from '../compress/gzip-format.ts';
import { DamagedData } from '../compress/inflate.ts';
import type { Bytes, Process } from '../program.ts';
import type { TarEntry } from './tar-header.ts';
import { TarReader } from './tar-reader.ts';

export type ArchivedFile =
  | { readonly type: 'folder' }
  | { readonly type: 'file'; readonly content: Bytes; readonly isExecutable: boolean }
  | { readonly type: 'link'; readonly target: Bytes };

export interface FolderArchive {
  readonly ok: true;
  /** By their paths below the top folder. Each folder comes before its content. */
  readonly entries: ReadonlyMap<Bytes, ArchivedFile>;
  /** Links that could lead outside, hard links and devices. */
  readonly leftOut: readonly Bytes[];
}

export const UNPACK_LIMITS = { megabytes: 256, entries: 50_000 };
const MAX_PATH_BYTES = 1024;
/**
 * The files can reach a real disk, where Windows splits names at backslashes, and a real git runs what `.git`
 * configures.
 */
const UNSAFE_NAME = /^[/\\]|^[a-z]:|\0|(?:^|[/\\])(?:\.\.|\.git|git~1)[. ]*(?:[/\\:]|$)/i;

class Rejection extends Error {}

/** `problem` continues the words "the archive". */
export function* readFolderArchive(
  process: Pick<Process, 'work'>,
  archive: Bytes,
  limits = UNPACK_LIMITS,
): Task<FolderArchive | { readonly ok: false; readonly problem: string }> {
  if (!archive.startsWith(GZIP_START)) return { ok: false, problem: 'is not in the format tar.gz' };
  const parts = decompress(archive);
  let leftBytes = limits.megabytes * 2 ** 20;
  const reader = new TarReader(function* () {
    for (let part = parts.next(); part.done !== true; part = parts.next()) {
      leftBytes -= part.value.length;
      if (leftBytes < 0) throw new Rejection(`unpacks to more than ${limits.megabytes} MB, which is the limit`);
      yield* process.work(1 + (part.value.length >> 10));
      if (part.value !== '') return part.value;
    }
    return '';
  });
  try {
    return yield* readEntries(reader, limits.entries);
  } catch (error) {
    if (error instanceof Rejection) return { ok: false, problem: error.message };
    if (error instanceof DamagedData) return { ok: false, problem: 'is damaged or incomplete' };
    throw error;
  }
}

function* readEntries(reader: TarReader, maxEntries: number): Task<FolderArchive> {
  const entries = new Map<Bytes, ArchivedFile>();
  const leftOut: Bytes[] = [];
  for (let step = yield* reader.next(); step.kind !== 'end' && step.kind !== 'empty'; step = yield* reader.next()) {
    if (step.kind !== 'entry') throw new DamagedData(step.kind);
    const content = yield* reader.content(step.entry.sizeBytes);
    if (content === undefined) throw new DamagedData('short');
    const names = namesOf(step.entry.name);
    const file = fileOf(step.entry, content, names.length - 1);
    if (file === undefined) leftOut.push(names.join('/'));
    else addWithFolders(entries, names, file);
    if (entries.size + leftOut.length > maxEntries)
      throw new Rejection(`has more than ${maxEntries} files, which is the limit`);
  }
  // The checksum comes last.
  yield* reader.skipRest();
  return { ok: true, entries, leftOut };
}

function namesOf(path: Bytes): readonly Bytes[] {
  if (path.length > MAX_PATH_BYTES)
    throw new Rejection(`has a path of more than ${MAX_PATH_BYTES} bytes, which is the limit`);
  if (UNSAFE_NAME.test(path)) throw new Rejection(`has the unsafe path ${JSON.stringify(path)}`);
  return path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .slice(1);
}

function fileOf({ type, mode, target }: TarEntry, content: Bytes, depth: number): ArchivedFile | undefined {
  if (type === 'folder') return { type };
  if (type === 'file') return { type, content, isExecutable: (mode & 0o100) !== 0 };
  if (type !== 'link' || target === '' || target.length > MAX_PATH_BYTES || /^\/|[\\\0]/.test(target)) return undefined;
  const steps = target.split('/').filter((step) => step !== '' && step !== '.');
  // After another link, `..` could lead anywhere, so it may stand only at the start.
  const upwards = steps.slice(0, steps.lastIndexOf('..') + 1);
  return upwards.length <= depth && upwards.every((step) => step === '..') ? { type, target } : undefined;
}

function addWithFolders(entries: Map<Bytes, ArchivedFile>, names: readonly Bytes[], file: ArchivedFile): void {
  let path = '';
  for (const [index, name] of names.entries()) {
    path += index === 0 ? name : `/${name}`;
    const added: ArchivedFile = index === names.length - 1 ? file : { type: 'folder' };
    const old = entries.get(path);
    if (old === undefined) entries.set(path, added);
    else if (old.type !== 'folder' || added.type !== 'folder')
      throw new Rejection(`has the path ${JSON.stringify(path)} twice`);
  }
}
