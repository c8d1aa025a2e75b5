// port-forward over plain WebSocket channels, as some client libraries use it: each port has one connection with two
// channels.
// Models pkg/cri/streaming/portforward/websocket.go.
import type { SessionLink } from '../../../gateway.ts';
import type { ServerMessage } from '../../../../index.ts';
import { ClientSession } from './client-session.ts';
import { Channels } from './exec-channels.ts';
import type { SessionServer } from './session-server.ts';
import type { WebSocketConnection } from './websocket.ts';

const MAX_PORTS = 100;

/** The ports of the query, or a sentence about the problem. */
export function forwardedPorts(query: URLSearchParams): readonly number[] | string {
  const texts = query.getAll('ports').flatMap((text) => text.split(','));
  if (texts.length === 0) return 'query parameter "ports" is required';
  if (texts.length > MAX_PORTS) return 'too many ports';
  const ports = texts.map(Number);
  const wrong = ports.findIndex((port) => !Number.isInteger(port) || port < 1 || port > 65_535);
  return wrong < 0 ? ports : `unable to parse "${texts[wrong]}" as a port`;
}

export function serveForwardChannels(
  socket: WebSocketConnection,
  { protocol, ports }: { readonly protocol: string; readonly ports: readonly number[] },
  link: SessionLink,
): SessionServer {
  const session = new ClientSession(link, socket);
  const channels = new Channels(socket, protocol);
  const open = new Set(ports.keys());
  socket.start({
    message: (message) => {
      const { channel, data } = channels.read(message);
      if (channel % 2 === 0 && open.has(channel / 2)) session.data(channel / 2, data);
    },
    close: () => session.close(),
  });
  for (const [index, port] of ports.entries()) {
    const number = Buffer.from([port & 255, port >> 8]);
    channels.send(index * 2, number);
    channels.send(index * 2 + 1, number);
    session.send({ type: 'connect', stream: index, port });
  }
  const end = (): void => {
    session.close();
    socket.close();
  };
  return {
    take: (message: ServerMessage) => {
      if (message.type === 'exit') return;
      const { stream } = message;
      if (message.type === 'taken') return session.taken(stream, message.count);
      if (message.type === 'data') {
        const { length } = message.bytes;
        return channels.send(stream * 2, Buffer.from(message.bytes, 'latin1'), () => session.written(stream, length));
      }
      if (message.type === 'failed') channels.send(stream * 2 + 1, Buffer.from(message.message));
      open.delete(stream);
      if (open.size === 0) end();
    },
    end,
  };
}
