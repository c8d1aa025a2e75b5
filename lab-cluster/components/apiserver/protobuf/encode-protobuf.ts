// Encodes an answer as protobuf like Go: an envelope, and in it the object, field by field.
// Models apimachinery/pkg/runtime/serializer/protobuf and the generated Marshal methods.
// Simplified: of the unset times that are not pointers, only creationTimestamp is written. Readers decode both to the
// same value.
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import {
  emptyOf,
  type FieldSchema,
  isAlwaysThere,
  type Scalar,
  structOf,
  structOfKind,
  type StructSchema,
  type ValueSchema,
} from '../../../api/shared/schema/schema-types.ts';
import { isSchemaUnion, unionFormOf } from '../../../api/shared/schema/schema-unions.ts';
import { WireWriter } from '../../../base/protobuf/wire-writer.ts';
import { bytesOfBase64 } from '../../../base/text/base64.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { fieldNumbers } from './field-numbers.ts';

const MAGIC = [0x6b, 0x38, 0x73, 0];

type Value = Readonly<Record<string, unknown>>;

/** Undefined if the type has no protobuf message here, like metrics and tables. */
export function encodeProtobuf(body: object): Uint8Array | undefined {
  const object = body as Value;
  const { apiVersion = '', kind = '' }: { readonly apiVersion?: string; readonly kind?: string } = object;
  const raw = encodeBody(object, apiVersion, kind);
  if (raw === undefined) return undefined;
  const type = new WireWriter().text(1, apiVersion).text(2, kind);
  const envelope = new WireWriter().message(1, type).message(2, raw).text(3, '').text(4, '').bytes;
  const bytes = new Uint8Array(MAGIC.length + envelope.length);
  bytes.set(MAGIC);
  bytes.set(envelope, MAGIC.length);
  return bytes;
}

/** Whether objects of a kind can be encoded as protobuf. */
export function isInProtobuf(kind: { readonly apiVersion: string; readonly kind: string }): boolean {
  const struct = structOfKind(kind);
  return struct !== undefined && fieldNumbers(struct.name).size > 0;
}

function encodeBody(object: Value, apiVersion: string, kind: string): WireWriter | undefined {
  const { items } = object;
  if (Array.isArray(items) && kind.endsWith('List'))
    return encodeList(object, items, apiVersion, kind.slice(0, -'List'.length));
  const struct = kind === 'Status' ? structOf('Status') : structOfKind({ apiVersion, kind });
  if (struct !== undefined)
    return fieldNumbers(struct.name).size === 0 ? undefined : encodeStruct(object, struct, struct.name);
  const meta = structOf('ObjectMeta');
  return kind === 'PartialObjectMetadata' && meta !== undefined
    ? new WireWriter().message(1, encodeStruct(object['metadata'] as Value, meta, meta.name))
    : undefined;
}

function encodeList(list: Value, items: readonly unknown[], apiVersion: string, kind: string): WireWriter | undefined {
  const meta = structOf('ListMeta');
  if (meta === undefined) return undefined;
  const writer = new WireWriter().message(1, encodeStruct((list['metadata'] ?? {}) as Value, meta, meta.name));
  for (const item of items) {
    const encoded = encodeBody(item as Value, apiVersion, kind);
    if (encoded === undefined) return undefined;
    writer.message(2, encoded);
  }
  return writer;
}

/** Writes the fields of the message `type`. `object` is a value of `struct`. */
function encodeStruct(object: Value, struct: StructSchema, type: string): WireWriter {
  const writer = new WireWriter();
  for (const [number, field] of fieldNumbers(type)) {
    if ('embedded' in field) {
      writer.message(number, encodeStruct(object, struct, field.embedded));
      continue;
    }
    const schema = struct.fields[field.name];
    if (schema === undefined) continue;
    const value = object[field.name];
    encodeField(writer, number, schema.value, value === undefined ? absentValue(struct, schema) : value);
  }
  return writer;
}

/** The value that Go has for a field that is missing in JSON: an empty value, or nothing if the field is a pointer. */
function absentValue(owner: StructSchema, field: FieldSchema): unknown {
  const { value, name, go } = field;
  if (value.form === 'struct') return isAlwaysThere(field) && !isAddedLater(owner, name) ? {} : undefined;
  if (value.form !== 'scalar' || go.isPointer) return undefined;
  return name === 'creationTimestamp' ? null : emptyOf(value.scalar);
}

/** An object without such a field may be of an older release, and must not gain it on its way through a snapshot. */
function isAddedLater(owner: StructSchema, name: string): boolean {
  const oldest = structOf(owner.name, BASE_RELEASE);
  return oldest !== undefined && oldest.fields[name] === undefined;
}

function encodeField(writer: WireWriter, number: number, schema: ValueSchema, value: unknown): void {
  if (value === undefined) return;
  if (value === null) {
    // A null in JSON is the zero time or a null in an enumeration. Both are empty messages.
    if (schema.form === 'scalar' && (schema.scalar.endsWith('Time') || schema.goType === 'v1.JSON'))
      writer.message(number, new WireWriter());
    return;
  }
  if (schema.form === 'list') {
    if (Array.isArray(value)) for (const item of value) encodeField(writer, number, schema.item, item);
  } else if (schema.form === 'map') {
    for (const key of Object.keys(value as Value).sort()) {
      writer.message(number, entry(key, schema.item, (value as Value)[key]));
    }
  } else if (schema.form === 'struct') {
    writer.message(number, encodeStruct(value as Value, schema.struct, schema.struct.name));
  } else if (isSchemaUnion(schema)) writer.message(number, union(schema, value));
  else if (schema.form === 'scalar') encodeScalar(writer, number, schema.scalar, value);
}

function union(schema: ValueSchema, value: unknown): WireWriter {
  const writer = new WireWriter();
  // A schema in the place of a boolean also counts as true.
  for (const part of typeof value === 'boolean' ? [value] : [true, value]) {
    const form = unionFormOf(schema, part);
    if (form !== undefined) encodeField(writer, form.number, form.schema, part);
  }
  return writer;
}

function entry(key: string, item: ValueSchema, value: unknown): WireWriter {
  const writer = new WireWriter().text(1, key);
  if (item.form !== 'list') encodeField(writer, 2, item, value);
  else {
    // A list inside a map is wrapped in a message.
    const list = new WireWriter();
    encodeField(list, 1, item, value);
    writer.message(2, list);
  }
  return writer;
}

function encodeScalar(writer: WireWriter, number: number, scalar: Scalar, value: unknown): void {
  switch (scalar) {
    case 'bool':
      writer.integer(number, value === true ? 1 : 0);
      break;
    case 'int32':
    case 'int64':
      writer.integer(number, Number(value));
      break;
    case 'double':
      writer.double(number, Number(value));
      break;
    case 'string':
      writer.text(number, String(value));
      break;
    case 'bytes':
      writer.binary(number, bytesOfBase64(String(value)));
      break;
    case 'Quantity':
      writer.message(number, new WireWriter().text(1, String(value)));
      break;
    case 'IntOrString':
      writer.message(number, intOrString(value));
      break;
    case 'Time':
    case 'MicroTime':
      writer.message(number, instant(String(value)));
      break;
    case 'any':
      writer.message(number, new WireWriter().text(1, JSON.stringify(value)));
      break;
  }
}

function intOrString(value: unknown): WireWriter {
  const isText = typeof value === 'string';
  return new WireWriter()
    .integer(1, isText ? 1 : 0)
    .integer(2, isText ? 0 : Number(value))
    .text(3, isText ? value : '');
}

function instant(text: string): WireWriter {
  const nanos = Number((/\.(\d{1,9})/.exec(text)?.[1] ?? '').padEnd(9, '0'));
  return new WireWriter().integer(1, Math.floor(parseDateMs(text) / 1000)).integer(2, nanos);
}
