// exec and attach over WebSocket: the first byte of each message names the stream.
// Models pkg/cri/streaming/remotecommand/websocket.go and apimachinery/pkg/util/httpstream/wsstream.
import type { SessionLink } from '../../../gateway.ts';
import { type ServerMessage, STDERR, STDIN, STDOUT } from '../../../../index.ts';
import { ClientSession } from './client-session.ts';
import { exitBytes, SizeReader } from './exit-status.ts';
import type { SessionServer } from './session-server.ts';
import type { WebSocketConnection } from './websocket.ts';

const STATUS_CHANNEL = 3;
const RESIZE_CHANNEL = 4;
/** From version 5 on: the client sends no more on the channel that follows. */
const CLOSE_CHANNEL = 255;

/** By preference of the client. A client without a protocol gets the first version. */
export const CHANNEL_PROTOCOLS = [
  'v5.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'channel.k8s.io',
  'base64.channel.k8s.io',
] as const;

/** Writes and reads messages with a channel, in bytes or in base64 text. */
export class Channels {
  readonly #socket: WebSocketConnection;
  readonly #isText: boolean;

  constructor(socket: WebSocketConnection, protocol: string) {
    this.#socket = socket;
    this.#isText = protocol.includes('base64');
  }

  send(channel: number, data: Buffer, written: () => void = () => {}): void {
    if (this.#isText) this.#socket.send(Buffer.from(`${channel}${data.toString('base64')}`), { isText: true, written });
    else this.#socket.send(Buffer.concat([Buffer.from([channel]), data]), { written });
  }

  read(message: Buffer): { readonly channel: number; readonly data: Buffer } {
    const first = message[0] ?? 0;
    if (!this.#isText) return { channel: first, data: message.subarray(1) };
    return { channel: first - 48, data: Buffer.from(message.toString('latin1', 1), 'base64') };
  }
}

export interface ExecChannels {
  readonly protocol: string;
  readonly hasTerminal: boolean;
  /** The streams that the client has asked for. Other output is discarded. */
  readonly expected: ReadonlySet<string>;
}

export function serveExecChannels(
  socket: WebSocketConnection,
  { protocol, hasTerminal, expected }: ExecChannels,
  link: SessionLink,
): SessionServer {
  const session = new ClientSession(link, socket);
  const channels = new Channels(socket, protocol);
  const sizes = new SizeReader();
  const hasStatus = /^v[45]\./.test(protocol);
  const { inOrder, isReady } = afterClientIsReady(ANSWERS_PING_MS);
  socket.start({
    message: (message) => {
      const { channel, data } = channels.read(message);
      if (channel === STDIN) session.data(STDIN, data);
      else if (channel === RESIZE_CHANNEL) {
        for (const size of sizes.read(data)) session.send({ type: 'resize', ...size });
        isReady();
      } else if (channel === CLOSE_CHANNEL && data[0] === STDIN) session.send({ type: 'end', stream: STDIN });
    },
    close: () => session.close(),
    pong: () => setTimeout(isReady, hasTerminal ? SENDS_SIZE_MS : CLIENT_READY_MS),
  });
  socket.ping();
  // An empty message tells the client that the connection works.
  const firstChannel = expected.has('stdout') ? STDOUT : expected.has('stderr') ? STDERR : STATUS_CHANNEL;
  inOrder(() => channels.send(firstChannel, Buffer.alloc(0)));
  let hasExited = false;
  const deliver = (message: ServerMessage): void => {
    if (message.type === 'taken') session.taken(message.stream, message.count);
    else if (message.type === 'data' && (message.stream === STDOUT || message.stream === STDERR)) {
      const { stream, bytes } = message;
      const written = (): void => session.written(stream, bytes.length);
      if (expected.has(stream === STDOUT ? 'stdout' : 'stderr'))
        channels.send(stream, Buffer.from(bytes, 'latin1'), written);
      else written();
    } else if (message.type === 'exit') {
      hasExited = true;
      const status = exitBytes(message.status, hasStatus);
      if (status.length > 0) channels.send(STATUS_CHANNEL, status);
    }
  };
  return {
    take: (message) => inOrder(() => deliver(message)),
    end: () =>
      inOrder(() => {
        session.close();
        if (hasExited) socket.close();
        else socket.destroy();
      }),
  };
}

/**
 * kubectl begins to read and creates its streams at the same time, and discards the messages of streams that it doesn't
 * have yet. A busy computer may run it long after the handshake, so this time counts from its answer to a ping.
 */
const CLIENT_READY_MS = 20;
/** For clients that answer no ping until they have a message. */
const ANSWERS_PING_MS = 2_000;
/**
 * With a terminal, kubectl prints an error if the connection ends before it has sent the terminal's size. Other clients
 * may send none.
 */
const SENDS_SIZE_MS = 300;

interface ReadyClient {
  /** Runs its arguments in order: the first ones when the client is ready, later ones at once. */
  readonly inOrder: (act: () => void) => void;
  readonly isReady: () => void;
}

/** The client counts as ready after this time, or earlier if `isReady` is called. */
function afterClientIsReady(limitMs: number): ReadyClient {
  let waiting: (() => void)[] | undefined = [];
  const isReady = (): void => {
    const acts = waiting ?? [];
    waiting = undefined;
    for (const act of acts) act();
  };
  setTimeout(isReady, limitMs);
  return { isReady, inOrder: (act) => (waiting === undefined ? act() : void waiting.push(act)) };
}
