// Finds out whether another program listens on a port of all addresses, 0.0.0.0 or ::. macOS and Windows still let a
// second program listen on 127.0.0.1 with that port, and then give it the first one's local clients.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { errorCode } from '../disk/error-code.ts';

const WILDCARDS = [
  { localAddress: '0.0.0.0', host: '127.0.0.1' },
  { localAddress: '::', host: '::ffff:127.0.0.1' },
] as const;

/**
 * For a port that the user has chosen. Linux itself refuses it in that case, and there the probe also finds listeners
 * on other addresses.
 */
export async function wouldTakeClients(port: number): Promise<boolean> {
  return process.platform !== 'linux' && (await isTakenOnAllAddresses(port));
}

/**
 * Tries the port as the source of a connection to a listener of its own. Listening on all addresses would make
 * firewalls ask the user, and a connection to the port would disturb the other program.
 */
export async function isTakenOnAllAddresses(port: number): Promise<boolean> {
  if (port === 0) return false;
  // After a reset, the system does not keep the port reserved.
  const own = createServer((socket) => socket.on('error', () => {}).resetAndDestroy());
  await once(own.listen(0, '127.0.0.1'), 'listening');
  try {
    for (const wildcard of WILDCARDS) {
      const probe = connect({ ...wildcard, localPort: port, port: (own.address() as AddressInfo).port });
      let code: string | undefined;
      probe.on('error', (error) => (code = errorCode(error))).resume();
      await new Promise((resolve) => probe.on('close', resolve));
      // Other errors are that reset, or mean that the computer has no IPv6.
      if (code === 'EADDRINUSE') return true;
    }
    return false;
  } finally {
    own.close();
  }
}
