// Lists a tar archive, or creates the files in it.
import type { Task } from '../../../base/sim/sim.ts';
import { UNPACK_LIMITS } from '../../archive/folder-archive.ts';
import type { TarEntry } from '../../archive/tar-header.ts';
import { TarReader, type TarStep } from '../../archive/tar-reader.ts';
import { decompress, GZIP_START } from '../../compress/gzip-format.ts';
import { DamagedData } from '../../compress/inflate.ts';
import { errorText } from '../../files/error-text.ts';
import type { Attempt } from '../../files/files.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { compilePattern, matches } from '../../shell/expand/pattern.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { limitError } from '../../unsimulated.ts';
import { makeParents } from './make-parents.ts';
import { modeText } from './mode-text.ts';
import { readBytes } from './open-input.ts';
import { folderName, joinPath } from './paths.ts';
import { formatTime } from './time-text.ts';

export interface UnpackRequest {
  readonly folder: Bytes;
  readonly isList: boolean;
  readonly isVerbose: boolean;
  readonly toOutput: boolean;
  readonly keepsTimes: boolean;
  readonly keepsOwner: boolean;
  readonly keepsExisting: boolean;
  /** Number of names to take away at the start of each path. */
  readonly stripped: number;
  /** Only these entries, and what is below them. None: all. */
  readonly wanted: readonly Bytes[];
  readonly excluded: readonly Bytes[];
}

const FAILURES: Readonly<Record<Exclude<TarStep['kind'], 'entry' | 'end'>, string>> = {
  empty: 'short read',
  short: 'short read',
  damaged: 'invalid tar magic',
};

export function* unpackArchive(io: ToolIo, input: OpenFile, request: UnpackRequest): Task<number> {
  const reader = new TarReader(yield* openArchive(io, input));
  const found = new Set<Bytes>();
  const folders: TarEntry[] = [];
  for (;;) {
    const step = yield* reader.next();
    if (step.kind === 'end') break;
    if (step.kind !== 'entry') throw new ToolFailure(FAILURES[step.kind]);
    const { entry } = step;
    const content = yield* reader.content(entry.sizeBytes);
    if (content === undefined) throw new ToolFailure('short read');
    if (!isWanted(entry.name, request, found)) continue;
    if (request.isVerbose || request.isList)
      io.print(`${request.isList && request.isVerbose ? describe(entry) : entry.name}\n`);
    if (request.isList) continue;
    if (request.toOutput) io.print(content);
    else if (entry.type === 'folder') folders.push(entry);
    if (!request.toOutput) createEntry(io, entry, content, request);
  }
  yield* reader.skipRest();
  // Creating files in a folder changed its time.
  for (const entry of folders.reverse()) restoreFacts(io, targetOf(entry.name, request), entry, request);
  const missing = request.wanted.find((name) => !found.has(name));
  if (missing !== undefined) throw new ToolFailure(`${missing}: not found in archive`);
  return 0;
}

/** Compressed archives are recognised by their first bytes. */
function* openArchive(io: ToolIo, input: OpenFile): Task<() => Task<Bytes>> {
  const start = yield* readBytes(io, input);
  if (!start.startsWith(GZIP_START)) {
    let first = start;
    return function* () {
      const bytes = first === '' ? yield* readBytes(io, input) : first;
      first = '';
      return bytes;
    };
  }
  const parts = decompress(start + (yield* io.readAll(input)));
  const { megabytes } = UNPACK_LIMITS;
  let leftBytes = megabytes * 2 ** 20;
  return function* () {
    try {
      for (;;) {
        const part = parts.next();
        if (part.done === true) return '';
        leftBytes -= part.value.length;
        if (leftBytes < 0)
          throw limitError(`archives that unpack to more than ${megabytes} MB`, (message) => new ToolFailure(message));
        yield* io.process.work(1 + (part.value.length >> 8));
        if (part.value !== '') return part.value;
      }
    } catch (error) {
      throw error instanceof DamagedData ? new ToolFailure(error.message) : error;
    }
  };
}

function isWanted(name: Bytes, { wanted, excluded }: UnpackRequest, found: Set<Bytes>): boolean {
  const plain = name.replace(/(?<=.)(?<!.\/)\/+$/, '');
  if (excluded.some((pattern) => matches(compilePattern(pattern), plain))) return false;
  if (wanted.length === 0) return true;
  const match = wanted.find(
    (path) => plain === path || plain.startsWith(`${path}/`) || matches(compilePattern(path), plain),
  );
  if (match !== undefined) found.add(match);
  return match !== undefined;
}

function describe(entry: TarEntry): Bytes {
  const type = entry.type === 'folder' || entry.type === 'link' ? entry.type : 'file';
  const owner = `${entry.userName || entry.uid}/${entry.groupName || entry.gid}`;
  const arrow = entry.target === '' ? '' : ` -> ${entry.target}`;
  const time = formatTime('%Y-%m-%d %H:%M:%S', entry.modifiedAt);
  return `${modeText({ type, mode: entry.mode })} ${owner} ${String(entry.sizeBytes).padStart(9)} ${time} ${entry.name}${arrow}`;
}

/** `''` if nothing is left of the name. A name cannot lead out of the folder. */
function targetOf(name: Bytes, { folder, stripped }: UnpackRequest): Bytes {
  const names = name.split('/').filter((part) => part !== '' && part !== '.');
  if (names.includes('..')) throw new ToolFailure(`name with '..' encountered: '${name}'`);
  const left = names.slice(stripped);
  return left.length === 0 ? '' : joinPath(folder, left.join('/'));
}

function createEntry(io: ToolIo, entry: TarEntry, content: Bytes, request: UnpackRequest): void {
  const { files } = io.process;
  const path = targetOf(entry.name, request);
  if (path === '' || entry.type === 'other') return;
  requireInside(io, folderName(path), entry, request);
  if (entry.type === 'hard link') requireInside(io, targetOf(entry.target, request), entry, request);
  const old = files.linkFacts(path);
  if (entry.type === 'folder' && old.ok && old.value.type === 'folder') return;
  if (old.ok && (entry.type === 'folder' || request.keepsExisting)) {
    throw new ToolFailure(
      `can't ${entry.type === 'folder' ? 'create directory' : 'open'} '${entry.name.replace(/\/$/, '')}': File exists`,
    );
  }
  makeParents(files, path);
  if (old.ok) files.remove(path);
  const made = createNew(io, path, entry, content, request);
  if (!made.ok)
    throw new ToolFailure(
      `can't create ${entry.type === 'folder' ? 'directory' : 'file'} '${entry.name}': ${errorText(made.error)}`,
    );
  restoreFacts(io, path, entry, request);
}

/**
 * Simplified: a real tar follows a link that was there before. Here, an earlier archive cannot prepare a way out for
 * the next.
 */
function requireInside(
  { process: { files } }: ToolIo,
  path: Bytes,
  { name }: TarEntry,
  { folder }: UnpackRequest,
): void {
  let existing = path;
  while (!files.linkFacts(existing).ok && existing !== folderName(existing)) existing = folderName(existing);
  const [real, top] = [files.resolve(existing), files.resolve(folder)];
  if (real.ok && top.ok && !joinPath(real.value, '').startsWith(joinPath(top.value, '')))
    throw new ToolFailure(
      `can't extract '${name}': a link leads out of '${folder}', and kubelab unpacks only inside the folder`,
    );
}

function createNew(io: ToolIo, path: Bytes, entry: TarEntry, content: Bytes, request: UnpackRequest): Attempt<void> {
  const { files } = io.process;
  if (entry.type === 'folder') return files.makeFolder(path);
  if (entry.type === 'link') return files.symbolicLink(entry.target, path);
  if (entry.type === 'hard link') return files.link(targetOf(entry.target, request), path);
  return files.writeFile(path, content);
}

function restoreFacts(io: ToolIo, path: Bytes, entry: TarEntry, request: UnpackRequest): void {
  const { files } = io.process;
  if (path === '') return;
  const target = entry.type === 'link' ? 'link' : 'file';
  if (target === 'file') requireInside(io, path, entry, request);
  if (request.keepsOwner) files.changeOwner(path, { uid: entry.uid, gid: entry.gid }, target);
  if (target === 'file') files.changeMode(path, entry.mode);
  if (request.keepsTimes)
    files.changeTimes(path, { accessedAt: entry.modifiedAt, modifiedAt: entry.modifiedAt }, target);
}
