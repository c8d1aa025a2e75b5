// A WebSocket connection of a client: the handshake, messages, pings and the close. What the messages mean is defined
// elsewhere. The server of ws does not fit here: it rejects kubectl's protocol for port-forward, which has a slash in
// its name, and it waits for the client's close frame, which the API server does not.
import { createHash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { ByteLink } from './byte-link.ts';
import { loadWebSocketFrames } from './load-websocket-frames.ts';

export const OPCODES = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;

const KEY_SUFFIX = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const NORMAL_CLOSURE = 1000;
const PROTOCOL_ERROR = 1002;

/** The response to the handshake. Undefined if the request is no valid one. */
export function handshake(headers: IncomingHttpHeaders, protocol: string): string | undefined {
  const key = headers['sec-websocket-key'];
  if (key === undefined || headers['sec-websocket-version'] !== '13') return undefined;
  const accept = createHash('sha1')
    .update(key + KEY_SUFFIX)
    .digest('base64');
  const chosen = protocol === '' ? '' : `Sec-WebSocket-Protocol: ${protocol}\r\n`;
  return `HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n${chosen}\r\n`;
}

export interface MessageHandlers {
  readonly message: (data: Buffer) => void;
  readonly close: () => void;
  readonly pong?: () => void;
}

export class WebSocketConnection {
  readonly #link: ByteLink;
  #isClosed = false;

  constructor(link: ByteLink) {
    this.#link = link;
  }

  start({ message, close, pong }: MessageHandlers): void {
    const read = loadWebSocketFrames().createReader({
      message,
      ping: (data) => this.#write(OPCODES.pong, data),
      pong: () => pong?.(),
      close: () => this.close(),
    });
    this.#link.start({
      data: (bytes) => {
        if (this.#isClosed) return;
        try {
          read(bytes);
        } catch {
          this.close(PROTOCOL_ERROR);
        }
      },
      close,
    });
  }

  /** `written` is called when the message has left this process. */
  send(
    data: Buffer,
    { isText = false, written }: { readonly isText?: boolean; readonly written?: () => void } = {},
  ): void {
    if (!this.#isClosed) this.#write(isText ? OPCODES.text : OPCODES.binary, data, written);
  }

  ping(): void {
    if (!this.#isClosed) this.#write(OPCODES.ping, Buffer.alloc(0));
  }

  close(code = NORMAL_CLOSURE): void {
    if (this.#isClosed) return;
    const reason = Buffer.alloc(2);
    reason.writeUInt16BE(code);
    this.#write(OPCODES.close, reason);
    this.#isClosed = true;
    this.#link.end();
  }

  pause(): void {
    this.#link.pause();
  }

  resume(): void {
    this.#link.resume();
  }

  destroy(): void {
    this.#isClosed = true;
    this.#link.destroy();
  }

  #write(opcode: number, data: Buffer, written?: () => void): void {
    this.#link.write(loadWebSocketFrames().frame(opcode, data), written);
  }
}

/** A WebSocket whose binary messages are parts of one stream of bytes. */
export function tunnelLink(socket: WebSocketConnection): ByteLink {
  return {
    write: (bytes, written) => socket.send(bytes, written === undefined ? {} : { written }),
    pause: () => socket.pause(),
    resume: () => socket.resume(),
    end: () => socket.close(),
    destroy: () => socket.destroy(),
    start: ({ data, close }) => socket.start({ message: data, close }),
  };
}
