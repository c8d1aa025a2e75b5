// A TCP connection: two pipes, one for each direction. Its ends are open files of the two sides.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import type { Attempt, Bytes, OpenFile } from '../open-file.ts';
import { createPipe } from '../system/pipe.ts';

/** Writing to a closed connection fails with EPIPE, but does not end the process: servers ignore SIGPIPE. */
function* ignoreSignal(): Task<void> {}

interface EndOptions {
  readonly input: OpenFile;
  /** The other end of `input`, to which the other side writes. */
  readonly source: OpenFile;
  readonly output: OpenFile;
  readonly onClose: (end: ConnectionEnd) => void;
}

export class ConnectionEnd implements Connection {
  readonly isTerminal = false;
  readonly local: Bytes;
  /** For a client it is the address to which it connected, not that of the pod behind it. */
  remote: Bytes;
  pid = 0;
  gate: Connection['gate'];
  observer: Connection['observer'];
  carries: Connection['carries'];
  readonly #input: OpenFile;
  readonly #source: OpenFile;
  readonly #output: OpenFile;
  readonly #onClose: (end: ConnectionEnd) => void;
  #references = 0;
  #isClosed = false;
  #hasEnded = false;

  constructor(local: Bytes, remote: Bytes, { input, source, output, onClose }: EndOptions) {
    this.local = local;
    this.remote = remote;
    this.#input = input;
    this.#source = source;
    this.#output = output;
    this.#onClose = onClose;
  }

  read(maxBytes?: number): Task<Bytes> {
    return this.gate === undefined && this.observer === undefined
      ? this.#input.read(maxBytes)
      : this.#readWithHooks(maxBytes);
  }

  *#readWithHooks(maxBytes?: number): Task<Bytes> {
    const bytes = yield* this.#input.read(maxBytes);
    yield* this.gate?.() ?? [];
    this.observer?.onRead(bytes);
    return bytes;
  }

  *write(bytes: Bytes): Task<Attempt<number>> {
    this.observer?.onWrite(bytes);
    yield* this.gate?.() ?? [];
    if (this.#hasEnded) return { ok: false, error: 'EPIPE' };
    return yield* this.#output.write(bytes);
  }

  retain(): void {
    this.#references++;
  }

  release(): void {
    if (--this.#references <= 0) this.close();
  }

  endOutput(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.observer?.onEnd();
    this.#output.release?.();
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.observer?.onEnd();
    this.observer = undefined;
    this.endOutput();
    this.#input.release?.();
    // A task that still reads from this end gets its end.
    this.#source.release?.();
    this.#onClose(this);
  }
}

/** The client's end and the server's end. `onClose` is called once for each. */
export function connectEnds(
  client: Bytes,
  server: Bytes,
  onClose: (end: ConnectionEnd) => void,
): readonly [ConnectionEnd, ConnectionEnd] {
  const there = createPipe(ignoreSignal);
  const back = createPipe(ignoreSignal);
  return [
    new ConnectionEnd(client, server, { input: back.reader, source: back.writer, output: there.writer, onClose }),
    new ConnectionEnd(server, client, { input: there.reader, source: there.writer, output: back.writer, onClose }),
  ];
}
