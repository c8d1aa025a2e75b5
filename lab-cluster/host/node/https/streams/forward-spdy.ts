// port-forward over SPDY: for each connection the client opens a stream for errors and one for data.
// Models pkg/cri/streaming/portforward/httpstream.go.
import type { SessionLink } from '../../../gateway.ts';
import type { ServerMessage } from '../../../../index.ts';
import type { ByteLink } from './byte-link.ts';
import { ClientSession } from './client-session.ts';
import type { SessionServer } from './session-server.ts';
import { SpdyConnection } from './spdy-connection.ts';
import type { SpdyHeaders } from './spdy-headers.ts';

export const FORWARD_PROTOCOL = 'portforward.k8s.io';

/** The two streams of a connection. The number of the data stream is also the connection's number in the session. */
interface Pair {
  error?: number;
  data?: number;
}

export function serveForwardSpdy(connection: ByteLink, link: SessionLink): SessionServer {
  const session = new ClientSession(link, connection);
  const spdy = new SpdyConnection(connection);
  const pairs = new Map<string, Pair>();
  /** The error stream of each connection, by its data stream. */
  const open = new Map<number, number>();
  const close = (data: number): void => {
    const error = open.get(data);
    if (error === undefined) return;
    open.delete(data);
    session.forget(data);
    spdy.end(data);
    spdy.end(error);
  };
  spdy.start({
    open: (number, headers) => {
      const port = portOf(headers);
      const type = headers.get('streamtype');
      if (port === undefined || (type !== 'error' && type !== 'data')) return false;
      // Clients without request ids open the error stream first, and the data stream with the next number.
      const id = headers.get('requestid') ?? String(type === 'error' ? number : number - 2);
      const pair = pairs.get(id) ?? {};
      if (pair[type] !== undefined) return false;
      pair[type] = number;
      pairs.set(id, pair);
      if (pair.error === undefined || pair.data === undefined) return true;
      pairs.delete(id);
      open.set(pair.data, pair.error);
      session.send({ type: 'connect', stream: pair.data, port });
      return true;
    },
    data: (number, bytes) => open.has(number) && session.data(number, bytes),
    end: (number) => open.has(number) && session.send({ type: 'end', stream: number }),
    reset: (number) => {
      if (!open.has(number)) return;
      session.send({ type: 'abort', stream: number });
      close(number);
    },
    close: () => session.close(),
  });
  return {
    take: (message: ServerMessage) => {
      if (message.type === 'exit') return;
      const { stream } = message;
      if (!open.has(stream)) return;
      if (message.type === 'taken') session.taken(stream, message.count);
      else if (message.type === 'data') {
        const { length } = message.bytes;
        spdy.send(
          stream,
          Buffer.from(message.bytes, 'latin1'),
          () => open.has(stream) && session.written(stream, length),
        );
      } else {
        if (message.type === 'failed') spdy.send(open.get(stream) ?? 0, Buffer.from(message.message));
        close(stream);
      }
    },
    end: () => {
      session.close();
      spdy.close();
    },
  };
}

function portOf(headers: SpdyHeaders): number | undefined {
  const port = Number(headers.get('port'));
  return Number.isInteger(port) && port > 0 && port < 65_536 ? port : undefined;
}
