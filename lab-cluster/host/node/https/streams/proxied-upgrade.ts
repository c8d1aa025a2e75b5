// Upgrades that the API server passes on to a server in a pod, for example a WebSocket through `kubectl proxy`. Their
// bytes stay unchanged in both directions.
import type { IncomingMessage } from 'node:http';
import type { SessionLink } from '../../../gateway.ts';
import type { ApiResponse } from '../../../../index.ts';
import { isProxied } from '../http-request.ts';
import { batchedLink } from './batched-link.ts';
import { type ByteLink, socketLink } from './byte-link.ts';
import { ClientSession } from './client-session.ts';
import type { Agreement } from './negotiate.ts';
import type { SessionServer } from './session-server.ts';

/** The only stream of the session. */
const BYTES = 0;

/** Some clients offer HTTP/2 with each request, and expect an ordinary answer. */
export function asksForProxiedUpgrade({ url = '', headers }: IncomingMessage): boolean {
  return (
    isProxied(url.replace(/\?.*/s, '')) && headers.upgrade !== undefined && headers.upgrade.toLowerCase() !== 'h2c'
  );
}

/** `answer`: what the server in the pod has answered. */
export function proxiedUpgrade({ headers = {} }: ApiResponse): Agreement {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return {
    response: `HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`,
    serve: (socket, head, link) => serveBytes(batchedLink(socketLink(socket, head)), link),
  };
}

function serveBytes(connection: ByteLink, link: SessionLink): SessionServer {
  const session = new ClientSession(link, connection);
  connection.start({ data: (bytes) => session.data(BYTES, bytes), close: () => session.close() });
  return {
    take: (message) => {
      if (message.type === 'taken') session.taken(BYTES, message.count);
      if (message.type !== 'data') return;
      const { length } = message.bytes;
      connection.write(Buffer.from(message.bytes, 'latin1'), () => session.written(BYTES, length));
    },
    end: () => {
      session.close();
      connection.end();
    },
  };
}
