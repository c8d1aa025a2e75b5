// Copies a file, or a folder with everything in it, for cp and mv.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Errno, FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { confirm } from './confirm.ts';
import { joinPath } from './paths.ts';

export interface CopyTraits {
  readonly isRecursive: boolean;
  /** Copies links as links. `arguments`: except those on the command line. */
  readonly links: 'follow' | 'keep' | 'follow arguments';
  /** Also copies owner, mode and times. */
  readonly keepsFacts: boolean;
  /** Removes a target that cannot be opened, and tries again. */
  readonly isForced: boolean;
  readonly asks: boolean;
  readonly keepsExisting: boolean;
  readonly onlyNewer: boolean;
  /** Prints each copy, as the GNU tools do it. */
  readonly isVerbose?: boolean;
  /** Makes links instead of copies. */
  readonly linksInstead?: 'hard' | 'symbolic';
}

/** Returns whether everything was copied. Reports what was not. */
export function* copyTree(io: ToolIo, from: Bytes, to: Bytes, traits: CopyTraits, depth = 0): Task<boolean> {
  const { files } = io.process;
  const follows = traits.links === 'follow' || (traits.links === 'follow arguments' && depth === 0);
  const found = follows ? files.facts(from) : files.linkFacts(from);
  if (!found.ok) return yield* fail(io, `can't stat '${from}'`, found.error);
  const source = found.value;
  const old = files.facts(to);
  if (!old.ok && old.error === 'ENOTDIR') return yield* fail(io, `can't stat '${to}'`, old.error);
  const target = old.ok ? old.value : undefined;
  if (traits.linksInstead === undefined && isSamePath(io, from, to)) {
    yield* io.complain(`'${from}' and '${to}' are the same file`);
    return false;
  }
  if (source.type === 'folder') return yield* copyFolder(io, from, to, { traits, source, target, depth });
  if (target !== undefined) {
    if (traits.keepsExisting || (traits.onlyNewer && source.modifiedAt <= target.modifiedAt)) return true;
    if (traits.asks && !(yield* confirm(io, `overwrite '${to}'`))) return true;
  }
  const isCopied = yield* copyFile(io, from, to, source, traits);
  if (isCopied && traits.isVerbose === true) io.print(`'${from}' -> '${to}'\n`);
  return isCopied;
}

interface FolderCopy {
  readonly traits: CopyTraits;
  readonly source: FileFacts;
  readonly target: FileFacts | undefined;
  readonly depth: number;
}

function* copyFolder(io: ToolIo, from: Bytes, to: Bytes, { traits, source, target, depth }: FolderCopy): Task<boolean> {
  const { files } = io.process;
  if (!traits.isRecursive) {
    yield* io.complain(`omitting directory '${from}'`);
    return false;
  }
  if (target !== undefined && target.type !== 'folder') {
    yield* io.complain(`target '${to}' is not a directory`);
    return false;
  }
  if (target === undefined) {
    const made = files.makeFolder(to, source.mode | 0o700);
    if (!made.ok) return yield* fail(io, `can't create directory '${to}'`, made.error);
    if (traits.isVerbose === true) io.print(`'${from}' -> '${to}'\n`);
  }
  const names = files.list(from);
  if (!names.ok) return yield* fail(io, `can't open '${from}'`, names.error);
  let isDone = true;
  for (const name of names.value) {
    const inside = joinPath(from, name);
    // A copy into the folder itself must not copy the copy.
    if (isSamePath(io, inside, to)) {
      yield* io.complain(`recursion detected, omitting directory '${inside}'`);
      isDone = false;
    } else if (!(yield* copyTree(io, inside, joinPath(to, name), traits, depth + 1))) isDone = false;
  }
  if (traits.keepsFacts) keepFacts(io, to, source);
  else if (target === undefined) files.changeMode(to, source.mode & ~io.process.umask);
  return isDone;
}

function* copyFile(io: ToolIo, from: Bytes, to: Bytes, source: FileFacts, traits: CopyTraits): Task<boolean> {
  const { files, umask } = io.process;
  yield* io.process.work(1 + (source.sizeBytes >> 14));
  if (traits.linksInstead !== undefined) {
    if (traits.isForced) files.remove(to);
    const linked = traits.linksInstead === 'hard' ? files.link(from, to) : files.symbolicLink(from, to);
    return linked.ok || (yield* fail(io, `can't create '${to}'`, linked.error));
  }
  if (source.type === 'link') {
    const target = files.readLink(from);
    files.remove(to);
    const linked = target.ok ? files.symbolicLink(target.value, to) : target;
    return linked.ok || (yield* fail(io, `can't create symlink '${to}'`, linked.error));
  }
  const content = files.readFile(from);
  if (!content.ok) return yield* fail(io, `can't open '${from}'`, content.error);
  const isNew = !files.facts(to).ok;
  let written = files.writeFile(to, content.value);
  if (!written.ok && traits.isForced && files.remove(to).ok) written = files.writeFile(to, content.value);
  if (!written.ok) return yield* fail(io, `can't create '${to}'`, written.error);
  if (traits.keepsFacts) keepFacts(io, to, source);
  else if (isNew) files.changeMode(to, source.mode & 0o777 & ~umask);
  return true;
}

function keepFacts(
  { process: { files } }: ToolIo,
  path: Bytes,
  { uid, gid, mode, accessedAt, modifiedAt }: FileFacts,
): void {
  files.changeOwner(path, { uid, gid });
  files.changeMode(path, mode);
  files.changeTimes(path, { accessedAt, modifiedAt });
}

function* fail(io: ToolIo, what: Bytes, error: Errno): Task<false> {
  yield* io.complain(`${what}: ${errorText(error)}`);
  return false;
}

/** Inode numbers are unique only in one file system. */
function isSamePath({ process: { files } }: ToolIo, a: Bytes, b: Bytes): boolean {
  const [one, two] = [files.facts(a), files.facts(b)];
  return one.ok && two.ok && one.value.device === two.value.device && one.value.inode === two.value.inode;
}
