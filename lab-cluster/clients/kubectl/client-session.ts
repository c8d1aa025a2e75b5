// The client's end of a session, as a program of the user's computer uses it: streams to read and write, and how the
// command ended.
import { type ClientMessage, type SessionStatus, STDERR, STDIN, STDOUT } from '../../api/shared/requests/session.ts';
import { SessionStream } from '../../components/client/session-stream.ts';
import type { Task } from '../../base/sim/sim.ts';
import { TaskGroup } from '../../base/sim/task-group.ts';
import { Promised } from '../../base/sim/task.ts';
import { atExit } from '../../unix/at-exit.ts';
import type { Connection } from '../../unix/network.ts';
import type { Bytes, Process } from '../../unix/program.ts';
import type { RequestResult, SessionLink, SessionReceiver } from './cluster-link.ts';

export class ClientSession {
  /** The session is open if the response has the code 101. */
  readonly answer = new Promised<RequestResult>();
  readonly ended = new Promised<undefined>();
  /** How the command ended. Undefined if the session broke before. */
  status: SessionStatus | undefined;
  /** Why connections to ports failed, by stream. */
  readonly failures = new Map<number, string>();
  readonly #streams = new Map<number, SessionStream>();
  readonly #link: SessionLink;

  /** `numbers`: the streams on which the server may send at once. */
  constructor(open: (receiver: SessionReceiver) => SessionLink, numbers: readonly number[] = [STDIN, STDOUT, STDERR]) {
    for (const number of numbers) this.stream(number);
    this.#link = open({
      opened: (result) => this.answer.settle(result),
      message: (message) => {
        if (message.type === 'exit') {
          this.status = message.status;
          // All output has arrived. The end of the connection is background work, which a cluster at full speed does
          // not wait for.
          return this.#end();
        }
        const stream = this.#streams.get(message.stream);
        if (message.type === 'data') stream?.receive(message.bytes);
        else if (message.type === 'taken') stream?.addWindow(message.count);
        else if (message.type === 'end') stream?.close();
        else {
          this.failures.set(message.stream, message.message);
          stream?.close();
        }
      },
      end: () => this.#end(),
    });
  }

  /** Undefined if the command did not run to its end. */
  get exitCode(): number | undefined {
    if (this.status?.status === 'Success') return 0;
    const code = this.status?.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
    return code === undefined ? undefined : Number(code);
  }

  stream(number: number): SessionStream {
    const stream = this.#streams.get(number) ?? new SessionStream(number, (message) => this.send(message));
    this.#streams.set(number, stream);
    if (this.ended.settled) stream.close();
    return stream;
  }

  /** Forgets a stream that has ended. */
  remove(number: number): void {
    this.#streams.delete(number);
  }

  send(message: ClientMessage): void {
    if (!this.ended.settled) this.#link.send([message]);
  }

  close(): void {
    if (!this.ended.settled) this.#link.close();
    this.#end();
  }

  #end(): void {
    this.answer.settle('reset');
    this.ended.settle(undefined);
    for (const stream of this.#streams.values()) stream.close();
  }
}

/** Where the data of a remote command comes from and goes to. */
export interface CommandStreams {
  /** Returns `''` at the end. Undefined: the command gets no input. */
  readonly input: (() => Task<Bytes>) | undefined;
  readonly output: (bytes: Bytes) => Task<unknown>;
  readonly errors: (bytes: Bytes) => Task<unknown>;
}

/** Copies the streams of a remote command until the session ends. */
export function* copyStreams(session: ClientSession, { input, output, errors }: CommandStreams): Task<void> {
  const group = new TaskGroup();
  const hasErrorsEnded = new Promised<undefined>();
  function* receive(number: number, write: CommandStreams['output']): Task<void> {
    const stream = session.stream(number);
    for (let bytes = yield* stream.read(); bytes !== ''; bytes = yield* stream.read()) yield* write(bytes);
    yield* session.ended.wait();
    if (number === STDERR) hasErrorsEnded.settle(undefined);
    else yield* hasErrorsEnded.wait();
  }
  if (input !== undefined) group.spawn(sendAll(session, STDIN, input));
  group.spawn(receive(STDERR, errors));
  yield* group.run(receive(STDOUT, output));
}

/**
 * Connects a remote command with the standard streams of a process. With `tty`, every key goes to the command, also
 * Ctrl-C.
 */
export function* joinProcess(
  process: Process,
  session: ClientSession,
  { stdin, tty }: Record<'stdin' | 'tty', boolean>,
  read = (): Task<Bytes> => process.read(),
): Task<void> {
  const terminal = tty ? process.descriptors.get(0)?.terminal : undefined;
  const restore = atExit(process, () => void (terminal !== undefined && (terminal.isRaw = false)));
  if (terminal !== undefined) {
    const sendSize = (): void => session.send({ type: 'resize', columns: terminal.columns, rows: terminal.rows });
    terminal.isRaw = stdin;
    sendSize();
    process.onSignal('WINCH', sendSize);
  }
  yield* copyStreams(session, {
    input: stdin ? read : undefined,
    output: (bytes) => process.print(bytes),
    errors: (bytes) => process.complain(bytes),
  });
  restore();
}

/**
 * Copies both directions between a local connection and a stream, until the server ends the stream or the local program
 * has left.
 */
export function* joinConnection(session: ClientSession, number: number, connection: Connection): Task<void> {
  const stream = session.stream(number);
  function* receive(): Task<void> {
    for (let bytes = yield* stream.read(); bytes !== ''; bytes = yield* stream.read()) {
      if (!(yield* connection.write(bytes)).ok) return session.send({ type: 'abort', stream: number });
    }
  }
  const group = new TaskGroup();
  group.spawn(sendAll(session, number, () => connection.read()));
  yield* group.run(receive());
  connection.close();
  session.remove(number);
}

function* sendAll(session: ClientSession, number: number, read: () => Task<Bytes>): Task<void> {
  const stream = session.stream(number);
  for (let bytes = yield* read(); bytes !== ''; bytes = yield* read()) if (!(yield* stream.write(bytes))) return;
  session.send({ type: 'end', stream: number });
}
