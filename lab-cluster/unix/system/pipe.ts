// A pipe between processes: a limited buffer, with an end for writers and one for readers.
import { Signal } from '../../base/sim/task.ts';
import type { Task } from '../../base/sim/sim.ts';
import type { Attempt } from '../files/files.ts';
import type { Bytes, OpenFile } from '../program.ts';

const CAPACITY = 65_536;

/** What both ends share. */
class PipeBuffer {
  readonly #chunks: Bytes[] = [];
  /** Number of bytes of the first chunk that were read. */
  #readOfFirst = 0;
  size = 0;
  readonly changed = new Signal();
  /** It has a name, so other processes can open it later. */
  readonly isNamed: boolean;

  constructor(isNamed = false) {
    this.isNamed = isNamed;
  }

  push(bytes: Bytes): void {
    if (bytes === '') return;
    this.#chunks.push(bytes);
    this.size += bytes.length;
  }

  take(maxBytes: number): Bytes {
    let taken = '';
    while (taken.length < maxBytes) {
      const first = this.#chunks[0];
      if (first === undefined) break;
      const end = Math.min(first.length, this.#readOfFirst + maxBytes - taken.length);
      taken += this.#readOfFirst === 0 && end === first.length ? first : first.slice(this.#readOfFirst, end);
      this.#readOfFirst = end;
      if (end < first.length) break;
      this.#chunks.shift();
      this.#readOfFirst = 0;
    }
    this.size -= taken.length;
    return taken;
  }
}

/**
 * How many descriptors refer to an end. Before the first one, it counts as open, because its creator uses it directly.
 */
class PipeEnd {
  readonly isTerminal = false;
  isClosed = false;
  protected readonly buffer: PipeBuffer;
  #references = 0;

  constructor(buffer: PipeBuffer) {
    this.buffer = buffer;
  }

  get isOpen(): boolean {
    return this.#references > 0;
  }

  retain(): void {
    this.#references++;
    this.isClosed = false;
    if (this.buffer.isNamed) this.buffer.changed.wake();
  }

  release(): void {
    if (--this.#references > 0) return;
    this.isClosed = true;
    this.buffer.changed.wake();
  }
}

class PipeReader extends PipeEnd implements OpenFile {
  writer: PipeEnd | undefined;
  /** Something waits for data. */
  isReading = false;

  get pipe(): OpenFile {
    return this;
  }

  *read(maxBytes = CAPACITY): Task<Bytes> {
    while (this.buffer.size === 0) {
      if (this.writer === undefined || this.writer.isClosed) {
        // The next reader of a named pipe waits for a new writer.
        if (this.buffer.isNamed && this.writer !== undefined) this.writer.isClosed = false;
        return '';
      }
      this.isReading = true;
      if (this.buffer.isNamed) this.buffer.changed.wake();
      yield* this.buffer.changed.wait();
      this.isReading = false;
    }
    const bytes = this.buffer.take(maxBytes);
    this.buffer.changed.wake();
    return bytes;
  }

  *write(): Task<Attempt<number>> {
    return { ok: false, error: 'EBADF' };
  }
}

class PipeWriter extends PipeEnd implements OpenFile {
  readonly #reader: PipeReader;
  readonly #onBroken: () => Task<void>;

  constructor(buffer: PipeBuffer, reader: PipeReader, onBroken: () => Task<void>) {
    super(buffer);
    this.#reader = reader;
    this.#onBroken = onBroken;
  }

  get pipe(): OpenFile {
    return this.#reader;
  }

  *read(): Task<Bytes> {
    return '';
  }

  *write(bytes: Bytes): Task<Attempt<number>> {
    let written = 0;
    // Simplified: opening a named pipe does not wait for its other end, but writing does.
    while (this.buffer.isNamed && !this.#reader.isOpen && !this.#reader.isReading) yield* this.buffer.changed.wait();
    do {
      while (!this.#reader.isClosed && this.buffer.size >= CAPACITY) yield* this.buffer.changed.wait();
      if (this.#reader.isClosed) {
        yield* this.#onBroken();
        return { ok: false, error: 'EPIPE' };
      }
      const end = written + CAPACITY - this.buffer.size;
      const part = written === 0 && end >= bytes.length ? bytes : bytes.slice(written, end);
      this.buffer.push(part);
      written += part.length;
      this.buffer.changed.wake();
    } while (written < bytes.length);
    return { ok: true, value: written };
  }
}

/** A pipe that waits for readers instead of breaking. */
export function createNamedPipe(): { readonly reader: OpenFile; readonly writer: OpenFile } {
  return connect(new PipeBuffer(true), function* () {});
}

/** `onBroken` runs when something writes, and the pipe has no reader any more. */
export function createPipe(onBroken: () => Task<void>): { readonly reader: OpenFile; readonly writer: OpenFile } {
  return connect(new PipeBuffer(), onBroken);
}

function connect(
  buffer: PipeBuffer,
  onBroken: () => Task<void>,
): { readonly reader: OpenFile; readonly writer: OpenFile } {
  const reader = new PipeReader(buffer);
  const writer = new PipeWriter(buffer, reader, onBroken);
  reader.writer = writer;
  return { reader, writer };
}
