// A WebSocket connection of a client: the handshake, messages, pings and the close. What the messages mean is defined
// elsewhere.
import { createHash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { ByteLink } from './byte-link.ts';
import { frameHead, OPCODES, WebSocketReader } from './websocket-frames.ts';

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
    const reader = new WebSocketReader();
    this.#link.start({
      data: (bytes) => {
        if (this.#isClosed) return;
        try {
          for (const { opcode, data } of reader.read(bytes)) {
            if (opcode === OPCODES.ping) this.#write(OPCODES.pong, data);
            else if (opcode === OPCODES.close) return this.close();
            else if (opcode === OPCODES.pong) pong?.();
            else message(data);
          }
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
    this.#link.write(Buffer.concat([frameHead(opcode, data.length), data]), written);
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
