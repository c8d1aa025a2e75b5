// Writes a message in protobuf's wire format, field by field. Nested messages are copied only once, when `bytes` is
// read.
import { fromByteArray, toByteArray } from '../text/byte-text.ts';
import { utf8Bytes } from '../text/utf8.ts';
import { WIRE_TYPES } from './wire-reader.ts';

/** A text has one character for each byte. */
type Part = Uint8Array | readonly number[] | string;

export class WireWriter {
  readonly #parts: (Part | WireWriter)[] = [];
  #length = 0;

  get bytes(): Uint8Array {
    const bytes = new Uint8Array(this.#length);
    this.#copyInto(bytes, 0);
    return bytes;
  }

  /** The bytes as a text with one character for each. Parts that are such texts are not copied. */
  get byteText(): string {
    let text = '';
    for (const part of this.#parts)
      text += part instanceof WireWriter ? part.byteText : typeof part === 'string' ? part : fromByteArray(part);
    return text;
  }

  text(field: number, value: string): this {
    return this.binary(field, utf8Bytes(value));
  }

  texts(field: number, values: readonly string[]): this {
    for (const value of values) this.text(field, value);
    return this;
  }

  flag(field: number, value: boolean): this {
    return value ? this.#add([...tag(field, 'varint'), 1]) : this;
  }

  /** Encodes negative numbers as the two's complement of 64 bits. */
  integer(field: number, value: number | bigint): this {
    return this.#add([
      ...tag(field, 'varint'),
      ...(typeof value === 'bigint' || value < 0 ? varint64(value) : varint(value)),
    ]);
  }

  double(field: number, value: number): this {
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, value, true);
    return this.#add([...tag(field, 'fixed64'), ...new Uint8Array(view.buffer)]);
  }

  binary(field: number, bytes: Part): this {
    return this.#add([...tag(field, 'bytes'), ...varint(bytes.length)]).#add(bytes);
  }

  /** After this call, `value` must not change any more. */
  message(field: number, value: WireWriter): this {
    this.#add([...tag(field, 'bytes'), ...varint(value.#length)]);
    this.#parts.push(value);
    this.#length += value.#length;
    return this;
  }

  #add(bytes: Part): this {
    this.#parts.push(bytes);
    this.#length += bytes.length;
    return this;
  }

  #copyInto(bytes: Uint8Array, at: number): number {
    let end = at;
    for (const part of this.#parts) {
      if (part instanceof WireWriter) end = part.#copyInto(bytes, end);
      else {
        bytes.set(typeof part === 'string' ? toByteArray(part) : part, end);
        end += part.length;
      }
    }
    return end;
  }
}

function tag(field: number, type: keyof typeof WIRE_TYPES): number[] {
  return varint(field * 8 + WIRE_TYPES[type]);
}

function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 128)) bytes.push((rest % 128) | 0x80);
  bytes.push(rest);
  return bytes;
}

function varint64(value: number | bigint): number[] {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  bytes.push(Number(rest));
  return bytes;
}
