// Writes files and folders into a tar archive.
import type { Task } from '../../../base/sim/sim.ts';
import { padded, type TarEntry, writeHeader } from '../../archive/tar-header.ts';
import { compress } from '../../compress/gzip-format.ts';
import { errorText } from '../../files/error-text.ts';
import type { FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { compilePattern, matches } from '../../shell/expand/pattern.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { Accounts } from './accounts.ts';
import { joinPath } from './paths.ts';

export interface PackRequest {
  /** Paths are relative to it. */
  readonly folder: Bytes;
  readonly isCompressed: boolean;
  readonly isVerbose: boolean;
  readonly followsLinks: boolean;
  readonly isRecursive: boolean;
  readonly excluded: readonly Bytes[];
  write(bytes: Bytes): Task<void>;
  showName(name: Bytes): Task<void>;
}

const WRITTEN_AT_ONCE = 65_536;

/** Returns whether all files were found. */
export function* packFiles(io: ToolIo, paths: readonly Bytes[], request: PackRequest): Task<boolean> {
  const packer = new Packer(io, request);
  for (const path of paths) yield* packer.add(path);
  yield* packer.finish();
  return packer.isComplete;
}

class Packer {
  isComplete = true;
  readonly #io: ToolIo;
  readonly #request: PackRequest;
  readonly #accounts: Accounts;
  /** The first name of each file with several. */
  readonly #named = new Map<string, Bytes>();
  /** For compression, the whole archive. */
  readonly #parts: Bytes[] = [];
  #hasWarned = false;

  constructor(io: ToolIo, request: PackRequest) {
    this.#io = io;
    this.#request = request;
    this.#accounts = new Accounts(io.process.files);
  }

  *add(path: Bytes): Task<void> {
    const { files } = this.#io.process;
    const { followsLinks, isRecursive, excluded, folder } = this.#request;
    if (excluded.some((pattern) => matches(compilePattern(pattern), path))) return;
    const whole = path.startsWith('/') ? path : joinPath(folder, path);
    const facts = followsLinks ? files.facts(whole) : files.linkFacts(whole);
    if (!facts.ok) return yield* this.#fail(path, errorText(facts.error));
    const { type } = facts.value;
    if (type !== 'file' && type !== 'folder' && type !== 'link') return;
    const name = yield* this.#nameInArchive(path);
    if (type !== 'folder') return yield* this.#addFile(name, whole, facts.value);
    if (name !== '') yield* this.#addEntry({ ...this.#entry(facts.value), name: `${name}/`, type: 'folder' }, '');
    const names = files.list(whole);
    if (!names.ok) return yield* this.#fail(path, errorText(names.error));
    if (isRecursive) for (const inside of names.value) yield* this.add(joinPath(path, inside));
  }

  /** Two empty blocks end an archive. */
  *finish(): Task<void> {
    yield* this.#write('\0'.repeat(1024));
    if (!this.#request.isCompressed) return;
    for (const part of compress(this.#parts.join(''))) {
      yield* this.#io.process.work(1 + (part.length >> 6));
      if (part !== '') yield* this.#request.write(part);
    }
  }

  *#addFile(name: Bytes, path: Bytes, facts: FileFacts): Task<void> {
    const { files } = this.#io.process;
    const entry = { ...this.#entry(facts), name };
    const key = `${facts.device}:${facts.inode}`;
    const first = facts.links > 1 ? this.#named.get(key) : undefined;
    if (facts.type === 'link') {
      const target = files.readLink(path);
      yield* this.#addEntry({ ...entry, type: 'link', target: target.ok ? target.value : '' }, '');
    } else if (first !== undefined) yield* this.#addEntry({ ...entry, type: 'hard link', target: first }, '');
    else {
      const content = files.readFile(path);
      if (!content.ok) return yield* this.#fail(name, errorText(content.error));
      this.#named.set(key, name);
      yield* this.#addEntry({ ...entry, sizeBytes: content.value.length }, content.value);
    }
    return undefined;
  }

  *#addEntry(entry: TarEntry, content: Bytes): Task<void> {
    if (this.#request.isVerbose) yield* this.#request.showName(entry.name);
    yield* this.#io.process.work(1 + (content.length >> 14));
    yield* this.#write(writeHeader(entry) + padded(content));
  }

  *#write(bytes: Bytes): Task<void> {
    if (this.#request.isCompressed) this.#parts.push(bytes);
    else
      for (let at = 0; at < bytes.length; at += WRITTEN_AT_ONCE)
        yield* this.#request.write(bytes.slice(at, at + WRITTEN_AT_ONCE));
  }

  #entry({ mode, uid, gid, modifiedAt }: FileFacts): TarEntry {
    const userName = this.#accounts.userName(uid);
    const groupName = this.#accounts.groupName(gid);
    const names = {
      userName: userName === String(uid) ? '' : userName,
      groupName: groupName === String(gid) ? '' : groupName,
    };
    return { name: '', type: 'file', mode, uid, gid, ...names, sizeBytes: 0, modifiedAt, target: '' };
  }

  /** Archives contain no absolute paths, and none that lead upwards. */
  *#nameInArchive(path: Bytes): Task<Bytes> {
    const relative = path.replace(/(?<=.)(?<!.\/)\/+$/, '').replace(/^(?:.*\/)?\.\.(?:\/|$)|^\/+/, '');
    const removed = path.slice(0, path.length - relative.length);
    if (/^\/|\.\./.test(removed) && !this.#hasWarned) {
      this.#hasWarned = true;
      yield* this.#io.complain(`removing leading '${removed}' from member names`);
    }
    return relative;
  }

  *#fail(path: Bytes, text: string): Task<void> {
    this.isComplete = false;
    yield* this.#io.complain(`${path}: ${text}`);
  }
}
