// Takes foreign credentials out of the HTTP requests on one connection, however its bytes are divided. Other protocols
// pass unchanged.
import { ChunkReader } from '../../base/text/chunk-reader.ts';
import { type Bytes, STREAM_WINDOW_BYTES, TLS_HELLO } from '../../index.ts';
import { formatHead, headerOf, type Headers, parseHeader } from '../../unix/http/message.ts';
import { type BrowserCredentials, isFromBrowser, MAX_COOKIE_BYTES } from './browser-credentials.ts';

/** The client stops sending if a whole window is held back. No simulated server reads a head of this size. */
const MAX_HEAD_BYTES = STREAM_WINDOW_BYTES / 2;
const REQUEST_LINE = /^[A-Z]{1,20} \S+ HTTP\/1\.[01]\r?\n/;
const UNFINISHED_REQUEST_LINE = /^[A-Z]{1,20}(?: \S*(?: (?:H(?:T(?:T(?:P[/1.0]{0,4}\r?)?)?)?)?)?)?$/;
const ANSWER_HEADER = /^(?:set-cookie|www-authenticate):[^\r\n]*(?=\r?\n)/gim;
/** This much of the answers is read twice, because a header may be divided between two messages. */
const OVERLAP_BYTES = 2 * MAX_COOKIE_BYTES;

/** What the client sends next. `nothing`: the rest is dropped. */
type Expected =
  | { readonly part: 'head' | 'anything' | 'nothing' }
  | { readonly part: 'body'; readonly leftBytes: number }
  | { readonly part: 'chunks'; readonly reader: ChunkReader };

export class FilteredConnection {
  readonly #credentials: BrowserCredentials;
  #expected: Expected = { part: 'head' };
  #held: Bytes = '';
  /** The host of the newest request. Undefined before the first one, and for other protocols. */
  #site: string | undefined;
  #answered: Bytes = '';

  constructor(credentials: BrowserCredentials) {
    this.#credentials = credentials;
  }

  /** The size of an unfinished head, which has neither passed nor been dropped. */
  get heldBytes(): number {
    return this.#held.length;
  }

  /** Returns the bytes that may go to the cluster now. */
  fromClient(bytes: Bytes): Bytes {
    this.#held += bytes;
    let passed = '';
    while (this.#held !== '') {
      const part = this.#next();
      if (part === undefined) break;
      passed += part;
    }
    return passed;
  }

  /** Returns the last bytes for the cluster, when the client has ended in the middle of a head. */
  finish(): Bytes {
    return REQUEST_LINE.test(this.#held) ? this.#unfinishedHead() : this.#take(this.#held.length);
  }

  fromServer(bytes: Bytes): void {
    if (this.#site === undefined) return;
    const text = this.#answered + bytes;
    this.#answered = text.slice(-OVERLAP_BYTES);
    this.#credentials.noteAnswer(this.#site, (text.match(ANSWER_HEADER) ?? []).map(parseHeader), text);
  }

  /** Undefined if more bytes are needed. */
  #next(): Bytes | undefined {
    const expected = this.#expected;
    switch (expected.part) {
      case 'head':
        return this.#head();
      case 'body': {
        const body = this.#take(expected.leftBytes);
        this.#expected = bodyOfLength(expected.leftBytes - body.length);
        return body;
      }
      case 'chunks':
        expected.reader.take(this.#held);
        if (expected.reader.isComplete) this.#expected = { part: 'head' };
        return this.#take(this.#held.length - expected.reader.rest.length);
      case 'anything':
        return this.#take(this.#held.length);
      case 'nothing':
        this.#held = '';
        return '';
    }
  }

  #head(): Bytes | undefined {
    const held = this.#held;
    if (held.startsWith(TLS_HELLO.client)) return this.#take(TLS_HELLO.client.length);
    const hasRoom = held.length < MAX_HEAD_BYTES;
    if (!REQUEST_LINE.test(held)) {
      const isUnfinished = UNFINISHED_REQUEST_LINE.test(held);
      if (isUnfinished && hasRoom) return undefined;
      // After an address of this length, a browser's cookies would still follow.
      this.#expected = { part: isUnfinished && held.includes(' /') ? 'nothing' : 'anything' };
      return this.#take(held.length);
    }
    const end = /\r?\n\r?\n/.exec(held);
    if (end === null) return hasRoom ? undefined : this.#unfinishedHead();
    const text = this.#take(end.index + end[0].length);
    const { startLine, headers } = headOf(text.slice(0, end.index));
    this.#site = headerOf(headers, 'host') ?? '';
    this.#expected = bodyAfter(headers);
    const admitted = this.#credentials.admitted(this.#site, headers);
    return admitted === headers ? text : formatHead(startLine, admitted);
  }

  /** A browser's head without an end loses all its headers. The server refuses it either way. */
  #unfinishedHead(): Bytes {
    const text = this.#take(this.#held.length);
    const { startLine, headers } = headOf(text);
    const isBrowser = isFromBrowser(headers);
    this.#expected = { part: isBrowser ? 'nothing' : 'anything' };
    return isBrowser ? `${startLine}\r\n`.padEnd(text.length, '-') : text;
  }

  #take(length: number): Bytes {
    const part = this.#held.slice(0, length);
    this.#held = this.#held.slice(length);
    return part;
  }
}

function headOf(text: Bytes): { readonly startLine: Bytes; readonly headers: Headers } {
  const [startLine = '', ...lines] = text.split(/\r?\n/);
  return { startLine, headers: lines.map(parseHeader) };
}

function bodyAfter(headers: Headers): Expected {
  if (/chunked/i.test(headerOf(headers, 'transfer-encoding') ?? ''))
    return { part: 'chunks', reader: new ChunkReader() };
  return bodyOfLength(Number(headerOf(headers, 'content-length')));
}

function bodyOfLength(leftBytes: number): Expected {
  return leftBytes > 0 ? { part: 'body', leftBytes } : { part: 'head' };
}
