// The frames of WebSocket connections (RFC 6455), as a server reads and writes them.
import { ByteQueue } from './byte-queue.ts';
import { ProtocolError } from './protocol-error.ts';

export const OPCODES = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;

export interface WebSocketMessage {
  readonly opcode: number;
  readonly data: Buffer;
}

/** Longer messages end the connection. kubectl sends at most 32 KiB. */
const MAX_MESSAGE_BYTES = 4 * 1024 * 1024;
const MAX_CONTROL_BYTES = 125;
const KNOWN_OPCODES: ReadonlySet<number> = new Set(Object.values(OPCODES));

interface FrameHead {
  readonly isFinal: boolean;
  readonly opcode: number;
  readonly length: number;
  readonly mask: Buffer;
}

/** Reads the frames of a client, and joins the parts of a message. */
export class WebSocketReader {
  readonly #queue = new ByteQueue();
  #head: FrameHead | undefined;
  /** The parts of a message whose last frame has not arrived. */
  #parts: Buffer[] = [];
  #partialOpcode: number | undefined;

  /** Returns the complete messages. Throws a ProtocolError. */
  *read(bytes: Buffer): Iterable<WebSocketMessage> {
    this.#queue.push(bytes);
    for (;;) {
      this.#head ??= this.#readHead();
      if (this.#head === undefined) return;
      const payload = this.#queue.take(this.#head.length);
      if (payload === undefined) return;
      const head = this.#head;
      this.#head = undefined;
      unmask(payload, head.mask);
      const message = this.#join(head, payload);
      if (message !== undefined) yield message;
    }
  }

  #readHead(): FrameHead | undefined {
    const start = this.#queue.peek(2);
    if (start === undefined) return undefined;
    const [first = 0, second = 0] = start;
    const opcode = first & 15;
    if ((first & 0x70) !== 0 || !KNOWN_OPCODES.has(opcode)) throw new ProtocolError('a frame with unknown bits');
    if ((second & 0x80) === 0) throw new ProtocolError('a frame without a mask');
    const short = second & 127;
    const isFinal = (first & 0x80) !== 0;
    if (opcode >= OPCODES.close && (!isFinal || short > MAX_CONTROL_BYTES))
      throw new ProtocolError('a control frame that is too long');
    const lengthBytes = short === 126 ? 2 : short === 127 ? 8 : 0;
    const whole = this.#queue.take(2 + lengthBytes + 4);
    if (whole === undefined) return undefined;
    const length =
      lengthBytes === 0 ? short : lengthBytes === 2 ? whole.readUInt16BE(2) : Number(whole.readBigUInt64BE(2));
    if (length + this.#partialBytes() > MAX_MESSAGE_BYTES) throw new ProtocolError('a message that is too long');
    return { isFinal, opcode, length, mask: Buffer.from(whole.subarray(-4)) };
  }

  #join({ isFinal, opcode }: FrameHead, payload: Buffer): WebSocketMessage | undefined {
    if (opcode >= OPCODES.close) return { opcode, data: payload };
    if ((opcode === OPCODES.continuation) !== (this.#partialOpcode !== undefined))
      throw new ProtocolError('a frame out of order');
    if (isFinal && this.#partialOpcode === undefined) return { opcode, data: payload };
    this.#partialOpcode ??= opcode;
    this.#parts.push(payload);
    if (!isFinal) return undefined;
    const message = { opcode: this.#partialOpcode, data: Buffer.concat(this.#parts) };
    this.#parts = [];
    this.#partialOpcode = undefined;
    return message;
  }

  #partialBytes(): number {
    return this.#parts.reduce((sum, { length }) => sum + length, 0);
  }
}

function unmask(data: Buffer, mask: Buffer): void {
  const [a = 0, b = 0, c = 0, d = 0] = mask;
  const { length } = data;
  const even = length & ~3;
  for (let at = 0; at < even; at += 4) {
    data[at] = (data[at] as number) ^ a;
    data[at + 1] = (data[at + 1] as number) ^ b;
    data[at + 2] = (data[at + 2] as number) ^ c;
    data[at + 3] = (data[at + 3] as number) ^ d;
  }
  for (let at = even; at < length; at++) data[at] = (data[at] as number) ^ (mask[at & 3] as number);
}

/** The start of a frame that contains a whole message of `length` bytes. Servers send no mask. */
export function frameHead(opcode: number, length: number): Buffer {
  if (length < 126) return Buffer.from([0x80 | opcode, length]);
  const head = Buffer.alloc(length < 0x10000 ? 4 : 10);
  head[0] = 0x80 | opcode;
  if (length < 0x10000) {
    head[1] = 126;
    head.writeUInt16BE(length, 2);
  } else {
    head[1] = 127;
    head.writeBigUInt64BE(BigInt(length), 2);
  }
  return head;
}
