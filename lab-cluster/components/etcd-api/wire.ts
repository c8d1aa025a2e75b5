// Encodes and decodes the messages of etcd's API as protobuf. It keeps all 64 bits of an id.
import {
  Malformed,
  readFields,
  readPacked,
  type Varint,
  WIRE_TYPES,
  type WireValue,
} from '../../base/protobuf/wire-reader.ts';
import { WireWriter } from '../../base/protobuf/wire-writer.ts';
import { type Bytes, type Int64, int64Of, type Message, type MessageName, MESSAGES } from './messages.ts';

export interface Field {
  readonly name: string;
  readonly number: number;
  readonly type: string;
  readonly isList: boolean;
}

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
  return (
    value === undefined ||
    value === 0 ||
    value === false ||
    value === '' ||
    (Array.isArray(value) && value.length === 0)
  );
}

export function encode<Name extends MessageName>(name: Name, message: Message<Name>): Bytes {
  return writerOf(name, message).byteText;
}

function writerOf(name: MessageName, message: unknown): WireWriter {
  const writer = new WireWriter();
  for (const { name: key, number, type, isList } of fieldsOf(name)) {
    const value = (message as Readonly<Record<string, unknown>>)[key];
    if (isDefault(value)) continue;
    for (const item of isList ? (value as readonly unknown[]) : [value]) {
      if (VARINT_TYPES.has(type)) writer.integer(number, typeof item === 'string' ? BigInt(item) : Number(item));
      else if (isMessageName(type)) writer.message(number, writerOf(type, item));
      else writer.binary(number, item as Bytes);
    }
  }
  return writer;
}

/** Throws an error if the bytes are no such message. */
export function decode<Name extends MessageName>(name: Name, bytes: Bytes): Message<Name> {
  return messageOf(name, bytes, 0) as Message<Name>;
}

function messageOf(name: MessageName, bytes: Bytes, depth: number): object {
  if (depth > MAX_DEPTH) throw new Malformed('proto: exceeded maximum recursion depth');
  const message: Record<string, unknown> = {};
  const take = (at: number, wire: WireValue<Bytes>): void => {
    const field = fieldsOf(name).find(({ number }) => number === at);
    if (field === undefined) return;
    for (const value of valuesOf(field, wire, depth)) {
      if (field.isList) ((message[field.name] ??= []) as unknown[]).push(value);
      else message[field.name] = value;
    }
  };
  readFields(bytes, take, name);
  return message;
}

function valuesOf({ name, type, isList }: Field, value: WireValue<Bytes>, depth: number): readonly unknown[] {
  const isVarint = VARINT_TYPES.has(type);
  if (isVarint && value.wire === 'varint') return [integerOf(type, value.value)];
  if (value.wire !== 'bytes' || (isVarint && !isList))
    throw new Malformed(`proto: wrong wireType = ${WIRE_TYPES[value.wire]} for field ${name}`);
  if (isVarint) return readPacked(value.bytes).map((item) => integerOf(type, item));
  return [isMessageName(type) ? messageOf(type, value.bytes, depth + 1) : value.bytes];
}

function integerOf(type: string, value: Varint): Int64 | boolean {
  if (type === 'bool') return Number(value) !== 0;
  if (type === 'int' || typeof value === 'number') return Number(value);
  return int64Of(type === 'uint64' ? BigInt.asUintN(64, value) : value);
}
