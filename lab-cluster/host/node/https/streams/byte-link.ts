// A connection that carries plain bytes after an upgrade: a socket, or a WebSocket that tunnels another protocol.
import type { Socket } from 'node:net';
import { LIMITS } from '../limits.ts';

export interface ByteLink {
  /** Calls `written` when the bytes have left this process, so when the client reads fast enough. */
  write(bytes: Buffer, written?: () => void): void;
  /** Stops and continues reading. */
  pause(): void;
  resume(): void;
  /** Closes the connection after everything that was written. */
  end(): void;
  /** Closes the connection at once. */
  destroy(): void;
  /** Starts to read. `close` is called once, when the client has closed the connection or it broke. */
  start(handlers: LinkHandlers): void;
}

export interface LinkHandlers {
  readonly data: (bytes: Buffer) => void;
  readonly close: () => void;
}

/** `head`: bytes that arrived together with the request. */
export function socketLink(socket: Socket, head: Buffer): ByteLink {
  return {
    write: (bytes, written) => {
      if (socket.writable) socket.write(bytes, (failure) => failure ?? written?.());
    },
    pause: () => void socket.pause(),
    resume: () => void socket.resume(),
    // A closed socket answers kubectl's next ping with a reset, which discards all that kubectl has not read yet.
    // So the socket stays open until the client closes it or is silent.
    end: () => void socket.resume().end(() => socket.setTimeout(LIMITS.stallMs, () => socket.destroy())),
    destroy: () => void socket.destroy(),
    start: ({ data, close }) => {
      let isOpen = true;
      const closed = (): void => {
        if (!isOpen) return;
        isOpen = false;
        close();
        socket.end();
      };
      socket.on('data', data);
      socket.on('end', closed);
      socket.on('close', closed);
      socket.on('error', () => socket.destroy());
      if (head.length > 0) data(head);
      socket.resume();
    },
  };
}
