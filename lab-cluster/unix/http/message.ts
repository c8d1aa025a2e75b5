// Requests and responses of HTTP/1.1 as bytes: the head with its headers, and the reader of bodies.
import type { Task } from '../../base/sim/sim.ts';
import { ChunkReader } from '../../base/text/chunk-reader.ts';
import type { Bytes, OpenFile } from '../open-file.ts';

export type Headers = readonly (readonly [name: Bytes, value: Bytes])[];

export interface Head {
  /** `GET / HTTP/1.1` or `HTTP/1.1 200 OK` */
  readonly startLine: Bytes;
  readonly headers: Headers;
  /** As it was received, with the empty line. */
  readonly text: Bytes;
}

const MAX_HEAD_BYTES = 64 * 1024;
const MAX_BODY_BYTES = 256 * 1024 * 1024;

export function headerOf(headers: Headers, name: string): Bytes | undefined {
  return headers.find(([each]) => each.toLowerCase() === name)?.[1];
}

export function formatHead(startLine: Bytes, headers: Headers): Bytes {
  return `${startLine}\r\n${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`;
}

/** Reads messages from a connection, one after the other. */
export class MessageReader {
  readonly #connection: OpenFile;
  #received: Bytes = '';

  constructor(connection: OpenFile, received: Bytes = '') {
    this.#connection = connection;
    this.#received = received;
  }

  /**
   * `start`: how the message must begin. Undefined: the connection ended, or what arrived is not HTTP. `received` then
   * has what arrived.
   */
  *head(start = ''): Task<Head | undefined> {
    for (;;) {
      const text = this.#received.replace(/^(?:\r?\n)+/, '');
      const end = /\r?\n\r?\n/.exec(text);
      if (end !== null) {
        const length = end.index + end[0].length;
        this.#received = text.slice(length);
        const [startLine = '', ...lines] = text.slice(0, end.index).split(/\r?\n/);
        return { startLine, headers: lines.map(parseHeader), text: text.slice(0, length) };
      }
      const isOther = text.slice(0, start.length) !== start.slice(0, text.length);
      if (isOther || text.length > MAX_HEAD_BYTES || /^[^A-Za-z]/.test(text) || !(yield* this.#receive()))
        return undefined;
    }
  }

  get received(): Bytes {
    return this.#received;
  }

  /** `isResponse`: without a length, the body ends with the connection. Reading stops after `maxBytes`. */
  *body(
    headers: Headers,
    { isResponse, maxBytes = MAX_BODY_BYTES }: { readonly isResponse: boolean; readonly maxBytes?: number | undefined },
  ): Task<{ readonly body: Bytes; readonly isComplete: boolean }> {
    if (/chunked/i.test(headerOf(headers, 'transfer-encoding') ?? '')) return yield* this.#chunks(maxBytes);
    const length = headerOf(headers, 'content-length');
    if (length === undefined && !isResponse) return { body: '', isComplete: true };
    return yield* this.#take(length === undefined ? undefined : Number(length), maxBytes);
  }

  /** Reads `length` bytes. Undefined: all until the end. */
  *#take(length: number | undefined, maxBytes: number): Task<{ readonly body: Bytes; readonly isComplete: boolean }> {
    const parts = [this.#received];
    let size = this.#received.length;
    while (size < Math.min(length ?? maxBytes, maxBytes)) {
      const part = yield* this.#connection.read();
      if (part === '') break;
      parts.push(part);
      size += part.length;
    }
    const all = parts.join('');
    this.#received = all.slice(length ?? all.length);
    return { body: all.slice(0, length ?? all.length), isComplete: length === undefined || all.length >= length };
  }

  *#chunks(maxBytes: number): Task<{ readonly body: Bytes; readonly isComplete: boolean }> {
    const chunks = new ChunkReader();
    let body = '';
    do {
      body += chunks.take(this.#received);
      this.#received = chunks.rest;
    } while (!chunks.isComplete && body.length <= maxBytes && (yield* this.#receive()));
    return { body, isComplete: chunks.isComplete };
  }

  *#receive(): Task<boolean> {
    const part = yield* this.#connection.read();
    this.#received += part;
    return part !== '';
  }
}

export function parseHeader(line: Bytes): readonly [Bytes, Bytes] {
  const colon = line.indexOf(':');
  return colon < 0 ? [line.trim(), ''] : [line.slice(0, colon).trim(), line.slice(colon + 1).trim()];
}
