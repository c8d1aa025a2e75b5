// Copies the data of one connection between a program on this computer and the cluster. A slow side makes the other one
// wait.
import type { Socket } from 'node:net';
import type { LocalPortOptions, RequestResult, SessionLink } from '../../gateway.ts';
import { type ClientMessage, CONNECTION_STREAM, type ServerMessage, STREAM_WINDOW_BYTES } from '../../../index.ts';
import { checkFirstBytes } from '../https/host-header.ts';

const stream = CONNECTION_STREAM;
/**
 * Browsers open spare connections, which would appear as requests. So a connection into the cluster begins with the
 * first data of the client, or after this time, because some servers speak first.
 */
const QUIET_MS = 5_000;
/** The cluster gets `taken` for this many bytes together, because each message is an input. */
const TAKEN_BYTES = STREAM_WINDOW_BYTES / 4;
/** After the cluster has ended a connection, the client gets this time to close it too. */
const LINGER_MS = 5_000;
const FOREIGN_HOST =
  'Open this page as http://127.0.0.1 or http://localhost, not by another name. Behind the proxy of an editor, use “Kubelab: More Commands… > Open in Browser”.';

export class LocalConnection {
  readonly #socket: Socket;
  readonly #options: Omit<LocalPortOptions, 'ports'>;
  #link: SessionLink | undefined;
  /** The first data of the client, until it is complete enough for the check. */
  #head: string | undefined = '';
  #isHttp = false;
  #hasAnswered = false;
  #hasEnded = false;
  /** Bytes from the client that the cluster has not read yet. */
  #unread = 0;
  /** Bytes that the client has got since the last `taken`. */
  #written = 0;

  constructor(socket: Socket, options: Omit<LocalPortOptions, 'ports'>) {
    this.#socket = socket;
    this.#options = options;
  }

  begin(): void {
    const socket = this.#socket;
    const timer = setTimeout(() => this.#send(), QUIET_MS);
    // An error is followed by `close`.
    socket.on('error', () => undefined);
    socket.on('data', (bytes: Buffer) => this.#receive(bytes.toString('latin1')));
    socket.on('end', () => {
      if (!this.#hasEnded) this.#send(...this.#rest(), { type: 'end', stream });
    });
    socket.on('close', () => {
      clearTimeout(timer);
      this.#hasEnded = true;
      // Not before, because the cluster takes no input while it sends an output.
      this.#link?.close();
    });
    socket.resume();
  }

  #receive(bytes: string): void {
    if (this.#hasEnded) return;
    if (this.#head === undefined) return this.#pass(bytes);
    this.#head += bytes;
    const found = checkFirstBytes(this.#head, this.#options.hosts);
    if (found === 'more') return;
    this.#isHttp = found !== 'other';
    if (found === 'foreign') return this.#answer('421 Misdirected Request', FOREIGN_HOST);
    for (const message of this.#rest()) this.#pass(message.bytes);
  }

  /** Data that was held back for the check. */
  #rest(): readonly Extract<ClientMessage, { type: 'data' }>[] {
    const bytes = this.#head ?? '';
    this.#head = undefined;
    return bytes === '' ? [] : [{ type: 'data', stream, bytes }];
  }

  #pass(bytes: string): void {
    this.#unread += bytes.length;
    if (this.#unread > STREAM_WINDOW_BYTES) this.#socket.pause();
    this.#send({ type: 'data', stream, bytes });
  }

  /** The first call opens the session. */
  #send(...messages: readonly ClientMessage[]): void {
    this.#link ??= this.#options.connect({
      opened: (result) => this.#opened(result),
      message: (message) => this.#take(message),
      end: () => {
        if (!this.#hasEnded) this.#socket.destroy();
      },
    });
    if (messages.length > 0) this.#link.send(messages);
  }

  #opened(result: RequestResult): void {
    if (typeof result === 'string') return this.#fail(`the cluster is not reachable: ${result}`);
    if (result.code === 101) return;
    this.#fail(
      (result.body as { readonly message?: string } | undefined)?.message ??
        result.raw?.text ??
        `the answer was ${result.code}`,
    );
  }

  #take(message: ServerMessage): void {
    if (this.#hasEnded) return;
    switch (message.type) {
      case 'data':
        this.#hasAnswered = true;
        this.#socket.write(Buffer.from(message.bytes, 'latin1'), () => this.#wrote(message.bytes.length));
        return;
      case 'taken':
        this.#unread -= message.count;
        if (this.#unread <= STREAM_WINDOW_BYTES / 2) this.#socket.resume();
        return;
      case 'end':
        return this.#finish();
      case 'failed':
        return this.#fail(message.message.trim());
      case 'exit':
        return;
    }
  }

  #wrote(bytes: number): void {
    this.#written += bytes;
    if (this.#written < TAKEN_BYTES || this.#hasEnded) return;
    this.#send({ type: 'taken', stream, count: this.#written });
    this.#written = 0;
  }

  /**
   * A real client would get no connection at all. This one is connected already, so it gets the reason if it
   * understands HTTP.
   */
  #fail(problem: string): void {
    if (this.#hasEnded) return;
    this.#options.onProblem(problem);
    if (this.#isHttp && !this.#hasAnswered) this.#answer('502 Bad Gateway', problem);
    else this.#socket.destroy();
  }

  #answer(status: string, text: string): void {
    const head = [
      'content-type: text/plain; charset=utf-8',
      `content-length: ${Buffer.byteLength(text) + 1}`,
      'connection: close',
    ];
    this.#socket.write(`HTTP/1.1 ${status}\r\n${head.join('\r\n')}\r\n\r\n${text}\n`);
    this.#finish();
  }

  #finish(): void {
    const socket = this.#socket;
    this.#hasEnded = true;
    socket.end();
    // Reads and drops what the client still sends. With unread data, the system would reset the connection and lose the
    // answer.
    socket.resume();
    socket.setTimeout(LINGER_MS, () => socket.destroy());
  }
}
