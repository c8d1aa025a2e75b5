// An open file of a volume: a position in its content.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../program.ts';
import type { Attempt } from './files.ts';
import type { FileMemory } from './file-memory.ts';
import type { FileInode } from './inode.ts';
import type { Volume } from './volume.ts';

const DEFAULT_READ = 65_536;

interface Writer {
  readonly nowS: number;
  readonly fileMemory?: FileMemory;
}

export class OpenRegularFile implements OpenFile {
  readonly isTerminal = false;
  readonly path: Bytes;
  readonly #writer: Writer;
  readonly #volume: Volume;
  readonly #isAppending: boolean;
  #inode: FileInode;
  #position = 0;

  constructor(writer: Writer, volume: Volume, inode: FileInode, path: Bytes, isAppending: boolean) {
    this.path = path;
    this.#writer = writer;
    this.#volume = volume;
    this.#inode = inode;
    this.#isAppending = isAppending;
  }

  *read(maxBytes = DEFAULT_READ): Task<Bytes> {
    const { content } = this.#current();
    const bytes = content.slice(this.#position, this.#position + maxBytes);
    this.#position += bytes.length;
    return bytes;
  }

  *write(bytes: Bytes): Task<Attempt<number>> {
    const inode = this.#current();
    const { content } = inode;
    if (this.#isAppending) this.#position = content.length;
    const at = this.#position;
    // Appending makes a rope, which V8 flattens only when something reads it.
    const before =
      at === content.length
        ? content
        : at < content.length
          ? content.slice(0, at)
          : content + '\0'.repeat(at - content.length);
    const after = at + bytes.length < content.length ? content.slice(at + bytes.length) : '';
    const error = this.#volume.write(inode, before + bytes + after, this.#writer.nowS, this.#writer.fileMemory);
    // Linux appends what still fits, so a program that gets this error finds the disk full.
    const { freeBytes } = this.#volume;
    if (error === 'ENOSPC' && at === content.length && freeBytes > 0 && freeBytes < bytes.length)
      yield* this.write(bytes.slice(0, freeBytes));
    if (error !== undefined) return { ok: false, error };
    this.#position = at + bytes.length;
    return { ok: true, value: bytes.length };
  }

  seek(offset: number): void {
    this.#position = Math.max(0, offset);
  }

  /** Another process may have changed the file, which replaces an inode that was shared with the image. */
  #current(): FileInode {
    const inode = this.#volume.latest(this.#inode);
    if (inode.type === 'file') this.#inode = inode;
    return this.#inode;
  }
}

/** An open file with fixed content, which cannot be written. */
export function contentFile(content: Bytes): OpenFile {
  let position = 0;
  return {
    isTerminal: false,
    *read(maxBytes = DEFAULT_READ) {
      const bytes = content.slice(position, position + maxBytes);
      position += bytes.length;
      return bytes;
    },
    *write() {
      return { ok: false, error: 'EBADF' };
    },
    seek(offset) {
      position = offset;
    },
  };
}
