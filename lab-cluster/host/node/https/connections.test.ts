// Tests connections whose clients have the same port. An operating system may reuse a port as soon as its connection is
// reset.
import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { Connections } from './connections.ts';
import { LIMITS } from './limits.ts';

function connect(connections: Connections, address = '127.0.0.1'): Socket {
  const socket = Object.defineProperties(new Socket(), {
    remoteAddress: { value: address },
    remotePort: { value: 40_000 },
  });
  connections.add(socket);
  return socket;
}

test('closes a connection when a new one comes from its address and port', () => {
  const connections = new Connections(10);
  const sockets = [connect(connections), connect(connections, '127.0.0.2'), connect(connections)];
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, false, false]);
  connections.closeAll();
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, true, true]);
});

test('keeps a connection busy when a request of the earlier connection from its port ends', () => {
  const connections = new Connections(10);
  const endEarlier = connections.begin(connect(connections));
  const socket = connect(connections);
  const endWatch = connections.begin(socket);
  endEarlier();
  connections.sweep({ ...LIMITS, idleMs: -1 });
  expect(socket.destroyed).toBe(false);
  endWatch();
  connections.sweep({ ...LIMITS, idleMs: -1 });
  expect(socket.destroyed).toBe(true);
});
