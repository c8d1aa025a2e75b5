// Sends the log of a container over a WebSocket, as browsers ask for it. Models Reader of
// apimachinery/pkg/util/httpstream/wsstream.
import type { IncomingMessage } from 'node:http';
import type { StreamReceiver } from '../../../gateway.ts';
import { frameBytes } from '../json-text.ts';
import { socketLink } from './byte-link.ts';
import { agreeOnWebSocket, plainRefusal, type UpgradeRequest } from './negotiate.ts';
import { WebSocketConnection } from './websocket.ts';

const BASE64_PROTOCOL = 'base64.binary.k8s.io';
const PROTOCOLS = ['binary.k8s.io', BASE64_PROTOCOL];
const BYTES_A_MESSAGE = 32 * 1024;
/** More than a whole log. A client that falls further behind loses its connection. */
const MAX_BYTES_BEHIND = 32 * 1024 * 1024;

export function asksForLogSocket({ method, url = '', headers }: IncomingMessage): boolean {
  const isLog = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/log(?:\?|$)/.test(url);
  return isLog && method === 'GET' && headers.upgrade?.toLowerCase() === 'websocket';
}

/** Takes the API server's response to the request. The protocol changes only if that is a log. */
export function logReceiver({ request, socket, head, refuse }: UpgradeRequest): StreamReceiver {
  let connection: WebSocketConnection | undefined;
  let isText = false;
  const send = (bytes: Buffer): void => {
    if (socket.writableLength > MAX_BYTES_BEHIND) return connection?.destroy();
    for (let at = 0; at < bytes.length; at += BYTES_A_MESSAGE) {
      const part = bytes.subarray(at, at + BYTES_A_MESSAGE);
      connection?.send(isText ? Buffer.from(part.toString('base64')) : part, { isText });
    }
  };
  return {
    opened: (result) => {
      if (typeof result === 'string' || result.code !== 200) return refuse(result);
      const agreed = agreeOnWebSocket(request, PROTOCOLS);
      if ('code' in agreed) return refuse(plainRefusal(agreed));
      socket.write(agreed.response);
      isText = agreed.protocol === BASE64_PROTOCOL;
      connection = new WebSocketConnection(socketLink(socket, head));
      connection.start({ message: () => {}, close: () => {} });
      // An empty message tells the client that the stream has begun.
      connection.send(Buffer.alloc(0), { isText });
      if (result.raw === undefined) return;
      send(Buffer.from(result.raw.text));
      connection.close();
    },
    frame: (frame) => send(frameBytes(frame)),
    end: () => connection?.close(),
  };
}
