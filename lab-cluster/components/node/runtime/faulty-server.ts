// Takes the place of a server that has a fault. The kernel still accepts its connections.
import type { Task } from '../../../base/sim/sim.ts';
import type { Connection } from '../../../unix/network.ts';

const BODY = 'Internal Server Error\n';
const ERROR = `HTTP/1.1 500 Internal Server Error\r\nContent-Type: text/plain\r\nContent-Length: ${BODY.length}\r\nConnection: close\r\n\r\n${BODY}`;

/**
 * Simplified: a failing server closes connections with TLS or another protocol, and a repair does not answer those that
 * wait.
 */
export function* serveWithFault(connection: Connection, fault: 'hang' | 'fail'): Task<void> {
  let bytes = yield* connection.read();
  while (fault === 'hang' && bytes !== '') bytes = yield* connection.read();
  if (/^[A-Z]+ \S+ HTTP\/1/.test(bytes)) yield* connection.write(ERROR);
  connection.close();
}
