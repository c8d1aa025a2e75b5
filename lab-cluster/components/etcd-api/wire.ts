// Encodes and decodes the messages of etcd's API as protobuf. Unlike the API server's codec, it keeps all 64 bits of an id.
import { type Bytes, type Int64, int64Of, type Message, type MessageName, MESSAGES } from './messages.ts';

export interface Field {
  readonly name: string;
  readonly number: number;
  readonly type: string;
  readonly isList: boolean;
}

const VARINT = 0;
const FIXED64 = 1;
const LENGTH = 2;
const FIXED32 = 5;
const VARINT_TYPES: ReadonlySet<string> = new Set(['int', 'int64', 'uint64', 'bool']);
/** Transactions can contain each other. Deeper ones would exhaust the stack. */
const MAX_DEPTH = 300;

const knownFields = new Map<MessageName, readonly Field[]>();

export function fieldsOf(message: MessageName): readonly Field[] {
  let fields = knownFields.get(message);
  if (fields === undefined) {
    fields = Object.entries<string>(MESSAGES[message]).map(([name, text]) => {
      const [number = '', type = ''] = text.split(' ');
      return { name, number: Number(number), type: type.replace('[]', ''), isList: type.endsWith('[]') };
    });
    knownFields.set(message, fields);
  }
  return fields;
}

export function isMessageName(type: string): type is MessageName {
  return Object.hasOwn(MESSAGES, type);
}

/** Protobuf leaves out a field with such a value. */
export function isDefault(value: unknown): boolean {
  return value === undefined || value === 0 || value === false || value === '' || (Array.isArray(value) && value.length === 0);
}

export function encode<Name extends MessageName>(name: Name, message: Message<Name>): Bytes {
  let bytes = '';
  for (const field of fieldsOf(name)) {
    const value = (message as Readonly<Record<string, unknown>>)[field.name];
    if (isDefault(value)) continue;
    for (const item of field.isList ? (value as readonly unknown[]) : [value]) bytes += encodeField(field, item);
  }
  return bytes;
}

function encodeField({ number, type }: Field, value: unknown): Bytes {
  if (VARINT_TYPES.has(type)) return varint(number * 8 + VARINT) + varint(value === true ? 1 : (value as Int64));
  const content = isMessageName(type) ? encode(type, value as Message<MessageName>) : (value as Bytes);
  return varint(number * 8 + LENGTH) + varint(content.length) + content;
}

function varint(value: Int64): Bytes {
  if (typeof value === 'number' && value >= 0 && value < 0x80) return String.fromCharCode(value);
  let bytes = '';
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest >= 0x80n; rest >>= 7n) bytes += String.fromCharCode(Number(rest & 0x7fn) | 0x80);
  return bytes + String.fromCharCode(Number(rest));
}

/** Throws an error if the bytes are no such message. */
export function decode<Name extends MessageName>(name: Name, bytes: Bytes, depth = 0): Message<Name> {
  if (depth > MAX_DEPTH) throw new Error('proto: exceeded maximum recursion depth');
  const message: Record<string, unknown> = {};
  const reader = new Reader(bytes);
  while (!reader.isAtEnd) {
    const tag = Number(reader.varint());
    if (tag < 8) throw new Error(`proto: ${name}: illegal tag 0 (wire type ${tag})`);
    const raw = reader.value(tag % 8);
    const field = fieldsOf(name).find(({ number }) => number === Math.floor(tag / 8));
    if (field === undefined) continue;
    for (const value of valuesOf(field, tag % 8, raw, depth)) {
      if (field.isList) ((message[field.name] ??= []) as unknown[]).push(value);
      else message[field.name] = value;
    }
  }
  return message as Message<Name>;
}

function valuesOf({ name, type, isList }: Field, wireType: number, raw: bigint | Bytes, depth: number): readonly unknown[] {
  const isVarint = VARINT_TYPES.has(type);
  if (isVarint && typeof raw === 'bigint') return [integerOf(type, raw)];
  if (wireType !== LENGTH || typeof raw === 'bigint' || (isVarint && !isList))
    throw new Error(`proto: wrong wireType = ${wireType} for field ${name}`);
  if (!isVarint) return [isMessageName(type) ? decode(type, raw, depth + 1) : raw];
  const packed: unknown[] = [];
  for (const reader = new Reader(raw); !reader.isAtEnd; ) packed.push(integerOf(type, reader.varint()));
  return packed;
}

function integerOf(type: string, value: bigint): Int64 | boolean {
  if (type === 'bool') return value !== 0n;
  if (type === 'uint64') return int64Of(BigInt.asUintN(64, value));
  return type === 'int' ? Number(BigInt.asIntN(64, value)) : int64Of(BigInt.asIntN(64, value));
}

class Reader {
  readonly #bytes: Bytes;
  #at = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  value(wireType: number): bigint | Bytes {
    if (wireType === VARINT) return this.varint();
    if (wireType === LENGTH) return this.#take(Number(this.varint()));
    if (wireType === FIXED64 || wireType === FIXED32) return this.#take(wireType === FIXED64 ? 8 : 4);
    throw new Error(`proto: illegal wireType ${wireType}`);
  }

  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#take(1).charCodeAt(0);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new Error('proto: integer overflow');
  }

  #take(length: number): Bytes {
    if (this.#at + length > this.#bytes.length) throw new Error('unexpected EOF');
    this.#at += length;
    return this.#bytes.slice(this.#at - length, this.#at);
  }
}
