// A SPDY/3.1 connection, as a server: streams that the client opens, with data in both directions, and pings.
// Models github.com/moby/spdystream, which kubectl uses. Like that library, it uses no windows: only the connection as
// a whole waits.
import { ByteQueue } from './byte-queue.ts';
import type { ByteLink } from './byte-link.ts';
import { ProtocolError } from './protocol-error.ts';
import { HeaderReader, type SpdyHeaders, HeaderWriter } from './spdy-headers.ts';

const TYPES = { synStream: 1, synReply: 2, rstStream: 3, ping: 6, goAway: 7 } as const;
const VERSION = 0x8003;
const FIN = 1;
const STATUS = { protocolError: 1, refusedStream: 3, cancel: 5 } as const;
const HEAD_BYTES = 8;
const MAX_CONTROL_BYTES = 64 * 1024;
const MAX_STREAMS = 2_000;

export interface SpdyHandlers {
  /** A new stream. False rejects it. */
  readonly open: (stream: number, headers: SpdyHeaders) => boolean;
  readonly data: (stream: number, bytes: Buffer) => void;
  /** The client sends no more data on this stream. */
  readonly end: (stream: number) => void;
  /** The client neither sends nor reads any more. */
  readonly reset: (stream: number) => void;
  readonly close: () => void;
}

/** Which directions of a stream are open. */
interface OpenStream {
  receives: boolean;
  sends: boolean;
}

interface DataFrame {
  readonly stream: number;
  readonly isLast: boolean;
  /** Bytes that have not arrived yet. */
  left: number;
}

export class SpdyConnection {
  readonly #link: ByteLink;
  readonly #queue = new ByteQueue();
  readonly #headers = new HeaderReader();
  readonly #replies = new HeaderWriter();
  readonly #streams = new Map<number, OpenStream>();
  #lastStream = 0;
  /** The data frame whose content is arriving. */
  #data: DataFrame | undefined;
  #isClosed = false;

  constructor(link: ByteLink) {
    this.#link = link;
  }

  start(handlers: SpdyHandlers): void {
    this.#link.start({
      data: (bytes) => {
        if (this.#isClosed) return;
        this.#queue.push(bytes);
        try {
          while (!this.#isClosed && this.#readNext(handlers));
        } catch (error) {
          if (!(error instanceof ProtocolError)) throw error;
          this.#goAway(STATUS.protocolError);
        }
      },
      close: handlers.close,
    });
  }

  /** `written` is called when the data has left this process. Data for a closed stream is dropped. */
  send(stream: number, bytes: Buffer, written?: () => void): void {
    if (this.#streams.get(stream)?.sends !== true) return written?.();
    this.#link.write(Buffer.concat([dataHead(stream, 0, bytes.length), bytes]), written);
  }

  /** Ends the server's direction of a stream. */
  end(stream: number): void {
    const open = this.#streams.get(stream);
    if (open?.sends !== true) return;
    open.sends = false;
    this.#link.write(dataHead(stream, FIN, 0));
    this.#forgetIfDone(stream, open);
  }

  /** Closes the connection after everything that was sent. */
  close(): void {
    this.#goAway(0);
  }

  #readNext(handlers: SpdyHandlers): boolean {
    if (this.#data !== undefined) return this.#readData(handlers, this.#data);
    const head = this.#queue.peek(HEAD_BYTES);
    if (head === undefined) return false;
    const flags = head.readUInt8(4);
    const length = head.readUIntBE(5, 3);
    if ((head.readUInt8(0) & 0x80) === 0) {
      this.#data = { stream: head.readUInt32BE(0), isLast: (flags & FIN) !== 0, left: length };
      this.#queue.take(HEAD_BYTES);
      return true;
    }
    if (head.readUInt16BE(0) !== VERSION) throw new ProtocolError('another version of SPDY');
    if (length > MAX_CONTROL_BYTES) throw new ProtocolError('a control frame that is too long');
    const type = head.readUInt16BE(2);
    const frame = this.#queue.take(HEAD_BYTES + length);
    if (frame === undefined) return false;
    this.#control(handlers, type, flags, frame.subarray(HEAD_BYTES));
    return true;
  }

  #readData(handlers: SpdyHandlers, data: DataFrame): boolean {
    const isOpen = this.#streams.get(data.stream)?.receives === true;
    if (data.left > 0) {
      const bytes = this.#queue.takeSome(data.left);
      if (bytes.length === 0) return false;
      data.left -= bytes.length;
      if (isOpen) handlers.data(data.stream, bytes);
    }
    if (data.left > 0) return true;
    this.#data = undefined;
    if (data.isLast && isOpen) this.#clientEnded(handlers, data.stream);
    return true;
  }

  #control(handlers: SpdyHandlers, type: number, flags: number, content: Buffer): void {
    if (type === TYPES.synStream) return this.#openStream(handlers, flags, content);
    if (content.length < 4) return;
    const stream = content.readUInt32BE(0) & 0x7fffffff;
    if (type === TYPES.ping) {
      // The numbers of the client's own pings are odd.
      if (stream % 2 === 1) this.#write(TYPES.ping, content.subarray(0, 4));
    } else if (type === TYPES.rstStream) {
      if (this.#streams.delete(stream)) handlers.reset(stream);
    }
    // The client closes the connection after it has sent GOAWAY. All other frames need no action.
  }

  #openStream(handlers: SpdyHandlers, flags: number, content: Buffer): void {
    if (content.length < 10) throw new ProtocolError('a stream without headers');
    const stream = content.readUInt32BE(0) & 0x7fffffff;
    const headers = this.#headers.read(content.subarray(10));
    if (stream % 2 === 0 || stream <= this.#lastStream) throw new ProtocolError('a stream with an invalid number');
    this.#lastStream = stream;
    if (this.#streams.size >= MAX_STREAMS) return this.#reset(stream, STATUS.refusedStream);
    this.#streams.set(stream, { receives: true, sends: true });
    if (!handlers.open(stream, headers)) {
      this.#streams.delete(stream);
      return this.#reset(stream, STATUS.cancel);
    }
    this.#write(TYPES.synReply, Buffer.concat([numbers(stream), this.#replies.emptyBlock()]));
    if ((flags & FIN) !== 0) this.#clientEnded(handlers, stream);
  }

  #clientEnded(handlers: SpdyHandlers, stream: number): void {
    const open = this.#streams.get(stream);
    if (open === undefined) return;
    open.receives = false;
    handlers.end(stream);
    this.#forgetIfDone(stream, open);
  }

  #forgetIfDone(stream: number, { receives, sends }: OpenStream): void {
    if (!receives && !sends) this.#streams.delete(stream);
  }

  #reset(stream: number, status: number): void {
    this.#write(TYPES.rstStream, numbers(stream, status));
  }

  #goAway(status: number): void {
    if (this.#isClosed) return;
    this.#write(TYPES.goAway, numbers(this.#lastStream, status));
    this.#isClosed = true;
    this.#link.end();
  }

  #write(type: number, content: Buffer): void {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUInt16BE(VERSION, 0);
    head.writeUInt16BE(type, 2);
    head.writeUIntBE(content.length, 5, 3);
    this.#link.write(Buffer.concat([head, content]));
  }
}

function dataHead(stream: number, flags: number, length: number): Buffer {
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUInt32BE(stream, 0);
  head.writeUInt8(flags, 4);
  head.writeUIntBE(length, 5, 3);
  return head;
}

function numbers(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(values.length * 4);
  for (const [index, value] of values.entries()) bytes.writeUInt32BE(value, index * 4);
  return bytes;
}
