// Decodes a protobuf body to the value that the same object has in JSON. After that it is handled like any other body.
// Models apimachinery/pkg/runtime/serializer/protobuf and the generated Unmarshal methods.
import { append } from '../../../api/shared/append.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import {
  type FieldSchema,
  type Scalar,
  type StructSchema,
  structOf,
  structOfKind,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { isSchemaUnion, unionFormAt } from '../../../api/shared/schema/schema-unions.ts';
import { Malformed, readFields, readPacked, type Varint, type WireValue } from '../../../base/protobuf/wire-reader.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import { inspectJson } from '../encoding/json-value.ts';
import { fieldNumbers } from './field-numbers.ts';

export type Decoded =
  { readonly ok: true; readonly value: Record<string, unknown> } | { readonly ok: false; readonly problem: string };

/** `k8s` and a zero byte, which precede the envelope (runtime.Unknown). */
const MAGIC = [0x6b, 0x38, 0x73, 0];
const ENVELOPE_TYPE = 1;
const ENVELOPE_RAW = 2;
/** The range of valid times: years 1 to 9999. */
const EARLIEST_SECOND = -62_135_596_800;
const LATEST_SECOND = 253_402_300_799;

/**
 * A schema can contain schemas without end. Each message is up to two levels in JSON, where the limit is twice this.
 */
const MAX_DEPTH = 100;
let depth = 0;

/** As in Go, fields that the release lacks are skipped without a word. */
export function decodeProtobuf(body: Uint8Array, release?: Release): Decoded {
  depth = 0;
  if (MAGIC.some((byte, index) => body[index] !== byte)) {
    const problem = `provided data does not appear to be a protobuf message, expected prefix [${MAGIC.join(' ')}]`;
    return { ok: false, problem };
  }
  try {
    return { ok: true, value: readEnvelope(body.subarray(MAGIC.length), release) };
  } catch (stop) {
    if (stop instanceof Malformed) return { ok: false, problem: stop.message };
    throw stop;
  }
}

function readEnvelope(bytes: Uint8Array, release?: Release): Record<string, unknown> {
  let apiVersion = '';
  let kind = '';
  let raw: Uint8Array = new Uint8Array();
  readFields(bytes, (number, value) => {
    if (number === ENVELOPE_RAW) raw = bytesOf(value);
    if (number !== ENVELOPE_TYPE) return;
    readFields(bytesOf(value), (part, text) => {
      if (part === 1) apiVersion = decodeUtf8(bytesOf(text));
      if (part === 2) kind = decodeUtf8(bytesOf(text));
    });
  });
  const object: Record<string, unknown> = { apiVersion, kind };
  const struct = structNamed(apiVersion, kind, release);
  if (struct !== undefined) readMessage(raw, struct, struct.name, object);
  return object;
}

/**
 * Options and bodies of subresources are not kinds of the registry. Their structs are found by name, with or without
 * the group.
 */
function structNamed(apiVersion: string, kind: string, release?: Release): StructSchema | undefined {
  const group = /^([a-z]+)[^/]*\//.exec(apiVersion)?.[1] ?? '';
  return (
    structOfKind({ apiVersion, kind }, release) ?? structOf(`${group}.${kind}`, release) ?? structOf(kind, release)
  );
}

/** Reads the fields of the message `type` into `target`, a value of `struct`. */
function readMessage(bytes: Uint8Array, struct: StructSchema, type: string, target: Record<string, unknown>): void {
  const numbers = fieldNumbers(type);
  readFields(bytes, (number, value) => {
    const field = numbers.get(number);
    if (field === undefined) return;
    if ('embedded' in field) return readMessage(bytesOf(value), struct, field.embedded, target);
    const schema = struct.fields[field.name];
    if (schema !== undefined) readField(schema, value, target);
  });
}

function readField(
  { name, value: schema, keepsZero }: Pick<FieldSchema, 'name' | 'value' | 'keepsZero'>,
  wire: WireValue,
  target: Record<string, unknown>,
): void {
  if (schema.form === 'list') {
    const list = (target[name] ??= []) as unknown[];
    if (wire.wire === 'bytes' && isVarint(schema.item))
      append(
        list,
        readPacked(wire.bytes).map((one) => varintOf(one, schema.item)),
      );
    else list.push(valueOf(schema.item, wire));
  } else if (schema.form === 'map') {
    readEntry(schema.item, wire, (target[name] ??= {}) as Record<string, unknown>);
  } else {
    const value = valueOf(schema, wire);
    // Go also writes empty values of fields that are not pointers. JSON omits them.
    if (keepsZero || (value !== '' && value !== 0 && value !== false)) target[name] = value;
  }
}

function readEntry(item: ValueSchema, wire: WireValue, map: Record<string, unknown>): void {
  let key = '';
  let value: unknown = emptyOf(item);
  readFields(bytesOf(wire), (number, part) => {
    if (number === 1) key = decodeUtf8(bytesOf(part));
    if (number === 2) value = valueOf(item, part);
  });
  // As in JSON, assigning this name would change the prototype instead of setting a field.
  if (key === '__proto__') throw new Malformed('invalid field name "__proto__"');
  Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true });
}

function emptyOf(schema: ValueSchema): unknown {
  if (schema.form === 'list') return [];
  if (schema.form === 'scalar') return isVarint(schema) ? varintOf(0, schema) : '';
  return {};
}

function valueOf(schema: ValueSchema, wire: WireValue): unknown {
  switch (schema.form) {
    case 'struct': {
      const object: Record<string, unknown> = {};
      if (++depth > MAX_DEPTH) throw new Malformed('exceeded max depth');
      readMessage(bytesOf(wire), schema.struct, schema.struct.name, object);
      depth--;
      return object;
    }
    // A list inside a map is wrapped in a message.
    case 'list': {
      const list: unknown[] = [];
      readFields(bytesOf(wire), (number, part) => {
        if (number === 1) list.push(valueOf(schema.item, part));
      });
      return list;
    }
    case 'map': {
      const map: Record<string, unknown> = {};
      readEntry(schema.item, wire, map);
      return map;
    }
    case 'scalar':
      return scalarOf(schema.scalar, schema, wire);
  }
}

function scalarOf(scalar: Scalar, schema: ValueSchema, wire: WireValue): unknown {
  switch (scalar) {
    case 'bool':
    case 'int32':
    case 'int64':
      if (wire.wire !== 'varint') throw new Malformed(`proto: wrong wireType = 2 for field of type ${scalar}`);
      return varintOf(wire.value, schema);
    case 'double':
      if (wire.wire !== 'fixed64') throw new Malformed('proto: wrong wireType for field of type double');
      return new DataView(wire.bytes.buffer, wire.bytes.byteOffset, 8).getFloat64(0, true);
    case 'string':
      return decodeUtf8(bytesOf(wire));
    case 'bytes':
      return base64Of(bytesOf(wire));
    case 'Quantity':
      return firstText(bytesOf(wire));
    case 'IntOrString':
      return intOrString(bytesOf(wire));
    case 'Time':
    case 'MicroTime':
      return instant(bytesOf(wire), scalar);
    case 'any':
      return isSchemaUnion(schema) ? union(schema, bytesOf(wire)) : embedded(bytesOf(wire));
  }
}

function union(schema: ValueSchema, bytes: Uint8Array): unknown {
  const forms: Record<string, unknown> = {};
  readFields(bytes, (number, value) => {
    const form = unionFormAt(schema, number)?.schema;
    if (form !== undefined) readField({ name: form.form, value: form, keepsZero: true }, value, forms);
  });
  return forms['list'] ?? forms['struct'] ?? forms['scalar'] ?? null;
}

function isVarint(schema: ValueSchema): boolean {
  return (
    schema.form === 'scalar' && (schema.scalar === 'bool' || schema.scalar === 'int32' || schema.scalar === 'int64')
  );
}

function varintOf(value: Varint, schema: ValueSchema): number | boolean {
  if (schema.form === 'scalar' && schema.scalar === 'bool') return Number(value) !== 0;
  return Number(value);
}

function bytesOf(wire: WireValue): Uint8Array {
  if (wire.wire !== 'bytes') throw new Malformed('proto: wrong wireType = 0 for a field with a length');
  return wire.bytes;
}

/** Reads a message that has one text field. */
function firstText(bytes: Uint8Array): string {
  let text = '';
  readFields(bytes, (number, value) => {
    if (number === 1) text = decodeUtf8(bytesOf(value));
  });
  return text;
}

function intOrString(bytes: Uint8Array): number | string {
  let isText = false;
  let number = 0;
  let text = '';
  readFields(bytes, (field, value) => {
    if (field === 1 && value.wire === 'varint') isText = value.value === 1;
    if (field === 2 && value.wire === 'varint') number = Number(value.value);
    if (field === 3) text = decodeUtf8(bytesOf(value));
  });
  return isText ? text : number;
}

/** An empty message is the zero time, which is null in JSON. */
function instant(bytes: Uint8Array, scalar: 'Time' | 'MicroTime'): string | null {
  if (bytes.length === 0) return null;
  let seconds = 0;
  let nanos = 0;
  readFields(bytes, (field, value) => {
    if (value.wire !== 'varint') return;
    if (field === 1) seconds = Number(value.value);
    if (field === 2) nanos = Number(value.value);
  });
  if (seconds < EARLIEST_SECOND || seconds > LATEST_SECOND)
    throw new Malformed('the time is outside of the years 1 to 9999');
  if (nanos < 0 || nanos >= 1e9) throw new Malformed('the nanoseconds of the time are not between 0 and 999999999');
  const text = new Date(seconds * 1000).toISOString();
  if (scalar === 'Time') return `${text.slice(0, 19)}Z`;
  return `${text.slice(0, 19)}.${String(Math.floor(nanos / 1000)).padStart(6, '0')}Z`;
}

/**
 * JSON texts inside protobuf: raw extensions and the trees of managed fields. The same limits apply as for JSON bodies.
 */
function embedded(bytes: Uint8Array): unknown {
  const text = firstText(bytes);
  if (text === '') return null;
  try {
    const value: unknown = JSON.parse(text);
    const { problem } = inspectJson(value);
    if (problem === undefined) return value;
    throw new Malformed(problem);
  } catch (stop) {
    throw stop instanceof Malformed ? stop : new Malformed('the embedded raw value is not JSON');
  }
}
