// Reads and writes the frames of WebSocket connections (RFC 6455), with the parser and the writer of ws.
import type { Writable } from 'node:stream';
import * as ws from 'ws';

export interface FrameHandlers {
  readonly message: (data: Buffer) => void;
  readonly ping: (data: Buffer) => void;
  readonly pong: () => void;
  readonly close: () => void;
}

/** ws exports these two classes, but @types/ws leaves them out. */
const { Receiver, Sender } = ws as unknown as {
  readonly Receiver: new (options: typeof READING) => Writable;
  readonly Sender: { frame(data: Buffer, options: { fin: true; opcode: number; mask: false }): Buffer[] };
};

const READING = {
  isServer: true,
  /** Longer messages end the connection. kubectl sends at most 32 KiB. */
  maxPayload: 4 * 1024 * 1024,
  maxFragments: 16 * 1024,
  /** The API server takes any bytes in a text message, too. */
  skipUTF8Validation: true,
};

export const webSocketFrames = { createReader, frame };

/** The returned function takes the next bytes of a client, and throws if they break the protocol. */
function createReader({ message, ping, pong, close }: FrameHandlers): (bytes: Buffer) => void {
  const receiver = new Receiver(READING).on('message', message).on('ping', ping).on('pong', pong).on('conclude', close);
  // The event would come only in a later turn, so the error is thrown below.
  receiver.on('error', () => {});
  return (bytes) => {
    receiver.write(bytes);
    if (receiver.errored) throw receiver.errored;
  };
}

/** A frame with a whole message. Servers send no mask. */
function frame(opcode: number, data: Buffer): Buffer {
  return Buffer.concat(Sender.frame(data, { fin: true, opcode, mask: false }));
}
