// Connects the streams of a client with the files, pipes and terminals that processes in a container use.
import type { Task } from '../../../base/sim/sim.ts';
import { Promised, Signal } from '../../../base/sim/task.ts';
import type { Attempt, Bytes, OpenFile } from '../../../unix/open-file.ts';
import type { ContainerSystem } from '../../../unix/system/container-system.ts';
import { NEVER } from '../../../unix/system/running-process.ts';
import { Terminal } from '../../../unix/system/terminal.ts';
import type { ByteReader, ByteWriter, ProcessStreams } from './container-processes.ts';

const ROOT_USER = { uid: 0, gid: 0, groups: [] } as const;
/** A process that prints more than this waits until the client has read some of it. */
const MAX_WAITING = 256 * 1024;

/** Input for a process to which no client can send any. */
export const emptyInput: OpenFile = {
  isTerminal: false,
  *read() {
    return '';
  },
  *write() {
    return { ok: false, error: 'EBADF' };
  },
};

export function inputFrom(client: ByteReader): OpenFile {
  return { ...emptyInput, read: (maxBytes) => client.read(maxBytes) };
}

/** Without a client, the writing process gets SIGPIPE, as with a pipe that nothing reads. */
export function outputTo(system: ContainerSystem, client: ByteWriter): OpenFile {
  return {
    ...emptyInput,
    *write(bytes): Task<Attempt<number>> {
      if (yield* client.write(bytes)) return { ok: true, value: bytes.length };
      const writer = system.current;
      writer?.signal('PIPE');
      if (writer?.end.settled === true) yield NEVER;
      return { ok: false, error: 'EPIPE' };
    },
  };
}

/** Output on its way to a client that may be slow. */
export class ClientOutput {
  readonly #client: ByteWriter;
  readonly #changed = new Signal();
  readonly #done = new Promised<undefined>();
  #waiting: Bytes = '';
  #isEnding = false;

  constructor(client: ByteWriter) {
    this.#client = client;
  }

  push(bytes: Bytes): void {
    if (this.#done.settled) return;
    this.#waiting += bytes;
    this.#changed.wake();
  }

  /** Sends what is pushed. Returns when the client has left, or has everything after `finish`. */
  *run(): Task<void> {
    for (;;) {
      while (this.#waiting === '' && !this.#isEnding) yield* this.#changed.wait();
      const bytes = this.#waiting;
      this.#waiting = '';
      if (bytes === '' || !(yield* this.#client.write(bytes))) break;
      this.#changed.wake();
    }
    this.#done.settle(undefined);
    this.#changed.wake();
  }

  *waitForRoom(): Task<void> {
    while (this.#waiting.length > MAX_WAITING && !this.#done.settled) yield* this.#changed.wait();
  }

  /** Waits until the client has everything. */
  *finish(): Task<void> {
    this.#isEnding = true;
    this.#changed.wake();
    yield* this.#done.wait();
  }
}

/** The terminal of one client. */
export class ClientTerminal extends Terminal {
  readonly #output: ClientOutput;

  constructor(system: ContainerSystem, output: ClientOutput) {
    super({ output: (bytes) => output.push(bytes), signal: signalGroup(system) });
    this.#output = output;
  }

  override *write(bytes: Bytes): Task<Attempt<number>> {
    yield* this.#output.waitForRoom();
    return yield* super.write(bytes);
  }
}

export function signalGroup(system: ContainerSystem): ConstructorParameters<typeof Terminal>[0]['signal'] {
  return (group, signal) => void (group > 0 && system.kill(-group, signal, ROOT_USER));
}

/** Passes what the client types, and its size, to a terminal. Returns when the client has left or ended its input. */
export function* typeInto(terminal: Terminal, { terminal: client, stdin }: ProcessStreams): Task<void> {
  if (client !== undefined) {
    terminal.resize(client.size.columns, client.size.rows);
    client.onResize(({ columns, rows }) => terminal.resize(columns, rows));
  }
  if (stdin === undefined) return;
  for (let bytes = yield* stdin.read(); bytes !== ''; bytes = yield* stdin.read()) terminal.type(bytes);
}
