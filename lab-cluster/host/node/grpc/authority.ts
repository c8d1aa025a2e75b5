// etcdctl 3.4 sends a whole URL as the header :authority when it asks a single member. Node's HTTP/2 rejects its
// slashes, so this stream replaces them by dashes. Both have the same length in HPACK, so the rest of the connection
// stays valid.
import { Transform, type TransformCallback } from 'node:stream';

const PREFACE_BYTES = 24;
const FRAME_HEADER_BYTES = 9;
const HEADERS = 1;
/** HTTP/2 ends a connection with a longer frame. */
const MAX_FRAME_BYTES = 16_384;
/** The first bytes of a header whose name is :authority and whose value follows. */
const AUTHORITY = [0x41, 0x01, 0x11];

const HUFFMAN: Readonly<Record<string, string>> = {
  1: '00001',
  s: '01000',
  h: '100111',
  t: '01001',
  p: '101011',
  ':': '1011100',
  '/': '011000',
  '-': '010110',
};

/** The whole bytes of the text in HPACK's Huffman code. The last bit of `/` and `-` is the same. */
function huffman(text: string): Buffer {
  const bits = text.replace(/./g, (sign) => HUFFMAN[sign] ?? '');
  return Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)));
}

const REPLACEMENTS = [
  [huffman('http://'), huffman('http:--')],
  [Buffer.from('http://'), Buffer.from('http:--')],
  [huffman('https://1'), huffman('https:--1')],
  [Buffer.from('https://'), Buffer.from('https:--')],
] as const;

export class AuthorityRepair extends Transform {
  /** This many bytes pass unread: the preface, or the rest of a frame. */
  #passing = PREFACE_BYTES;
  /** The start of a frame that cannot be passed on yet. */
  #held: Buffer = Buffer.alloc(0);

  override _transform(chunk: Buffer, _encoding: string, done: TransformCallback): void {
    const bytes = this.#held.length === 0 ? chunk : Buffer.concat([this.#held, chunk]);
    let at = this.#passing;
    while (at + FRAME_HEADER_BYTES <= bytes.length) {
      const length = bytes.readUIntBE(at, 3);
      const end = at + FRAME_HEADER_BYTES + length;
      if (bytes[at + 3] === HEADERS && length <= MAX_FRAME_BYTES) {
        if (end > bytes.length) break;
        repair(bytes.subarray(at + FRAME_HEADER_BYTES, end));
      }
      at = end;
    }
    this.#passing = Math.max(0, at - bytes.length);
    this.#held = bytes.subarray(at);
    done(null, bytes.subarray(0, at));
  }
}

function repair(headers: Buffer): void {
  for (const [wrong, right] of REPLACEMENTS) {
    const at = headers.indexOf(wrong);
    // One byte with the value's length stands between.
    if (at >= 2 && AUTHORITY.includes(headers[at - 2] ?? 0)) right.copy(headers, at);
  }
}
