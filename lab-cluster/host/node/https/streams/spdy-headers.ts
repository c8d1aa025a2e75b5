// The compressed headers of SPDY/3.1. All header blocks of a direction are one zlib stream, which begins with a fixed
// dictionary.
import { constants, inflateRawSync } from 'node:zlib';
import { ProtocolError } from './protocol-error.ts';

export type SpdyHeaders = ReadonlyMap<string, string>;

const NAMES = `options head post put delete trace accept accept-charset accept-encoding accept-language accept-ranges age allow
authorization cache-control connection content-base content-encoding content-language content-length content-location content-md5
content-range content-type date etag expect expires from host if-match if-modified-since if-none-match if-range if-unmodified-since
last-modified location max-forwards pragma proxy-authenticate proxy-authorization range referer retry-after server te trailer
transfer-encoding upgrade user-agent vary via warning www-authenticate method get status`;
const REST =
  '100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505203 Non-Authoritative Information' +
  '204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found500 Internal Server Error' +
  '501 Not Implemented503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, ' +
  'Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,text/javascript,' +
  'publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.';

/** The dictionary of the SPDY/3 specification: words with their lengths, then common values. */
export const DICTIONARY = Buffer.concat([
  ...[
    ...NAMES.split(/\s+/),
    '200 OK',
    'version',
    'HTTP/1.1',
    'url',
    'public',
    'set-cookie',
    'keep-alive',
    'origin',
  ].map(counted),
  Buffer.from(REST, 'latin1'),
]);

function counted(text: string): Buffer {
  const bytes = Buffer.from(`0000${text}`, 'latin1');
  bytes.writeUInt32BE(text.length);
  return bytes;
}

/** The first bytes of the zlib stream: two of settings, and the checksum of the dictionary. */
const PREFIX_BYTES = 6;
const WINDOW_BYTES = 32 * 1024;
const MAX_HEADERS = 100;
/** The largest header block, decompressed. Clients send a few short headers for each stream. */
const MAX_BYTES = 64 * 1024;

/**
 * Each block ends at a byte boundary. So it can be decompressed alone, if the bytes before it serve as the dictionary.
 * Node has no synchronous way to continue a zlib stream.
 */
export class HeaderReader {
  #window: Buffer = DICTIONARY;
  #isFirst = true;

  /** Throws a ProtocolError. */
  read(block: Buffer): SpdyHeaders {
    const compressed = this.#isFirst ? block.subarray(PREFIX_BYTES) : block;
    this.#isFirst = false;
    let plain: Buffer;
    try {
      plain = inflateRawSync(compressed, {
        dictionary: this.#window,
        finishFlush: constants.Z_SYNC_FLUSH,
        maxOutputLength: MAX_BYTES,
      });
    } catch {
      throw new ProtocolError('headers that cannot be decompressed');
    }
    this.#window = Buffer.concat([this.#window, plain]).subarray(-WINDOW_BYTES);
    return parse(plain);
  }
}

function parse(plain: Buffer): SpdyHeaders {
  let at = 0;
  const number = (): number => {
    if (at + 4 > plain.length) throw new ProtocolError('headers that end too early');
    at += 4;
    return plain.readUInt32BE(at - 4);
  };
  const text = (): string => {
    const length = number();
    if (at + length > plain.length) throw new ProtocolError('headers that end too early');
    at += length;
    return plain.toString('latin1', at - length, at);
  };
  const count = number();
  if (count > MAX_HEADERS) throw new ProtocolError('too many headers');
  const headers = new Map<string, string>();
  for (let done = 0; done < count; done++) headers.set(text().toLowerCase(), text());
  return headers;
}

/** A zlib header that announces no dictionary. */
const STREAM_START = Buffer.from([0x78, 0x01]);
/**
 * An uncompressed block with the four bytes of an empty header list, and an empty block, after which readers return the
 * content.
 */
const EMPTY_LIST = Buffer.from([0, 4, 0, 0xfb, 0xff, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff]);

/** Writes header blocks without headers, the only ones that this server sends. */
export class HeaderWriter {
  #isFirst = true;

  emptyBlock(): Buffer {
    const block = this.#isFirst ? Buffer.concat([STREAM_START, EMPTY_LIST]) : EMPTY_LIST;
    this.#isFirst = false;
    return block;
  }
}
