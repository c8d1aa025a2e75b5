// exec and attach over SPDY: the client opens a stream for each standard stream, for the status and for the terminal's
// size.
// Models pkg/cri/streaming/remotecommand/httpstream.go.
import type { SessionLink } from '../../../gateway.ts';
import { type ServerMessage, STDERR, STDIN } from '../../../../index.ts';
import type { ByteLink } from './byte-link.ts';
import { ClientSession } from './client-session.ts';
import { exitBytes, SizeReader } from './exit-status.ts';
import type { SessionServer } from './session-server.ts';
import { SpdyConnection } from './spdy-connection.ts';

export const EXEC_PROTOCOLS = [
  'v4.channel.k8s.io',
  'v3.channel.k8s.io',
  'v2.channel.k8s.io',
  'channel.k8s.io',
] as const;

type StreamType = 'error' | 'stdin' | 'stdout' | 'stderr' | 'resize';

/** Time for the client to open all its streams. */
const CREATION_MS = 30_000;

export interface ExecStreams {
  /** The streams that the client has announced in its request, besides `error`. */
  readonly expected: ReadonlySet<string>;
  readonly protocol: string;
}

export function serveExecSpdy(
  connection: ByteLink,
  { expected, protocol }: ExecStreams,
  link: SessionLink,
): SessionServer {
  const session = new ClientSession(link, connection);
  const spdy = new SpdyConnection(connection);
  const sizes = new SizeReader();
  const numbers = new Map<string, number>();
  const types = new Map<number, string>();
  /** Output that arrived before the client had opened its streams. The window of the cluster limits it. */
  const early: (() => void)[] = [];
  const missing = new Set<string>(['error', ...expected]);
  const timeout = setTimeout(() => missing.size > 0 && connection.destroy(), CREATION_MS).unref();
  const whenOpen = (act: () => void): void => {
    if (missing.size === 0) act();
    else early.push(act);
  };
  spdy.start({
    open: (number, headers) => {
      const type = headers.get('streamtype') ?? '';
      if (!isStreamType(type) || numbers.has(type)) return false;
      numbers.set(type, number);
      types.set(number, type);
      // The client must first get the answer for this stream.
      if (missing.delete(type) && missing.size === 0) queueMicrotask(() => early.splice(0).forEach((act) => act()));
      return true;
    },
    data: (number, bytes) => {
      const type = types.get(number);
      if (type === 'stdin') session.data(STDIN, bytes);
      else if (type === 'resize') for (const size of sizes.read(bytes)) session.send({ type: 'resize', ...size });
    },
    end: (number) => {
      if (types.get(number) === 'stdin') session.send({ type: 'end', stream: STDIN });
    },
    reset: (number) => {
      if (types.get(number) === 'stdin') session.send({ type: 'end', stream: STDIN });
    },
    close: () => {
      clearTimeout(timeout);
      session.close();
    },
  });
  const send = (type: StreamType, data: Buffer, written?: () => void): void =>
    spdy.send(numbers.get(type) ?? 0, data, written);
  return {
    take: (message: ServerMessage) => {
      if (message.type === 'taken') session.taken(message.stream, message.count);
      else if (message.type === 'data') {
        const { stream, bytes } = message;
        const type = stream === STDERR ? 'stderr' : 'stdout';
        const written = (): void => session.written(stream, bytes.length);
        if (expected.has(type)) whenOpen(() => send(type, Buffer.from(bytes, 'latin1'), written));
        else written();
      } else if (message.type === 'exit')
        whenOpen(() => send('error', exitBytes(message.status, protocol.startsWith('v4.'))));
    },
    end: () =>
      whenOpen(() => {
        session.close();
        for (const number of types.keys()) spdy.end(number);
        spdy.close();
      }),
  };
}

function isStreamType(type: string): type is StreamType {
  return ['error', 'stdin', 'stdout', 'stderr', 'resize'].includes(type);
}
