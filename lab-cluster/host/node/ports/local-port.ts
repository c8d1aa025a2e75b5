// Listens on a port of 127.0.0.1, and passes each connection into the cluster as a session.
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { LocalPort, LocalPortOptions } from '../../gateway.ts';
import { errorCode } from '../disk/error-code.ts';
import { LocalConnection } from './local-connection.ts';
import { withTls } from './tls-translation.ts';
import { isTakenOnAllAddresses } from './wildcard-port.ts';

export type { LocalPort, LocalPortOptions };

const LOOPBACK = '127.0.0.1';
/** Browsers open about six connections to a server. */
const MAX_CONNECTIONS = 100;

export async function listenLocally({ ports, connect, ...others }: LocalPortOptions): Promise<LocalPort> {
  const options = { ...others, connect: withTls(connect) };
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    new LocalConnection(socket, options).begin();
  });
  server.maxConnections = MAX_CONNECTIONS;
  for (const port of [...ports, 0]) if (!(await isTakenOnAllAddresses(port)) && (await canListen(server, port))) break;
  server.on('error', () => {});
  const { port } = server.address() as AddressInfo;
  return {
    port,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** False: another program uses the port, or only administrators may use it. */
function canListen(server: Server, port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const failed = (error: Error): void => {
      if (port !== 0 && ['EADDRINUSE', 'EACCES'].includes(errorCode(error) ?? '')) resolve(false);
      else reject(error);
    };
    server.once('error', failed);
    server.listen(port, LOOPBACK, () => {
      server.off('error', failed);
      resolve(true);
    });
  });
}
