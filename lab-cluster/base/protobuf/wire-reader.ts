// Reads protobuf's wire format: tags, varints and lengths. It handles bytes, and does not know the messages.

/** The bytes are truncated, or are not a protobuf message. The functions that read a whole body catch this error. */
export class Malformed extends Error {}

/** The numbers of the wire types in a tag. */
export const WIRE_TYPES = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;

/** A signed number of 64 bits. It is a bigint only if it is negative or needs more than 49 bits. */
export type Varint = number | bigint;

/** An array, or a text with one character for each byte. Parts of it have the same form, so nothing is copied. */
type Source = Uint8Array | string;

export type WireValue<Bytes extends Source = Uint8Array> =
  | { readonly wire: 'varint'; readonly value: Varint }
  | { readonly wire: 'fixed64' | 'fixed32' | 'bytes'; readonly bytes: Bytes };

/** Calls `field` for every field of a message, in the order they came. `name` is that of the message, for errors. */
export function readFields<Bytes extends Source>(
  bytes: Bytes,
  field: (number: number, value: WireValue<Bytes>) => void,
  name?: string,
): void {
  const cursor = { at: 0 };
  while (cursor.at < bytes.length) {
    const tag = Number(readVarint(bytes, cursor));
    const number = Math.floor(tag / 8);
    if (number <= 0)
      throw new Malformed(
        `proto: ${name === undefined ? '' : `${name}: `}illegal tag ${number} (wire type ${tag % 8})`,
      );
    field(number, readValue(bytes, cursor, tag % 8));
  }
}

/** Reads the varints of a packed list. */
export function readPacked(bytes: Source): readonly Varint[] {
  const cursor = { at: 0 };
  const values: Varint[] = [];
  while (cursor.at < bytes.length) values.push(readVarint(bytes, cursor));
  return values;
}

function readValue<Bytes extends Source>(bytes: Bytes, cursor: { at: number }, type: number): WireValue<Bytes> {
  switch (type) {
    case WIRE_TYPES.varint:
      return { wire: 'varint', value: readVarint(bytes, cursor) };
    case WIRE_TYPES.fixed64:
      return { wire: 'fixed64', bytes: take(bytes, cursor, 8) };
    case WIRE_TYPES.bytes:
      return { wire: 'bytes', bytes: take(bytes, cursor, Number(readVarint(bytes, cursor))) };
    case WIRE_TYPES.fixed32:
      return { wire: 'fixed32', bytes: take(bytes, cursor, 4) };
    default:
      throw new Malformed(`proto: illegal wireType ${type}`);
  }
}

function take<Bytes extends Source>(bytes: Bytes, cursor: { at: number }, length: number): Bytes {
  const start = cursor.at;
  if (length < 0 || start + length > bytes.length) throw new Malformed('unexpected EOF');
  cursor.at = start + length;
  return (typeof bytes === 'string' ? bytes.slice(start, cursor.at) : bytes.subarray(start, cursor.at)) as Bytes;
}

const MAX_VARINT_BYTES = 10;

/** Negative numbers are encoded as the two's complement of 64 bits. */
function readVarint(bytes: Source, cursor: { at: number }): Varint {
  let value = 0;
  let high = 0n;
  for (let index = 0; index < MAX_VARINT_BYTES; index++) {
    if (cursor.at >= bytes.length) throw new Malformed('unexpected EOF');
    const byte = typeof bytes === 'string' ? bytes.charCodeAt(cursor.at++) : (bytes[cursor.at++] as number);
    if (index < 7) value += (byte & 0x7f) * 2 ** (7 * index);
    else high |= BigInt(byte & 0x7f) << BigInt(7 * index);
    if (byte < 0x80) return high === 0n ? value : BigInt.asIntN(64, high | BigInt(value));
  }
  throw new Malformed('proto: integer overflow');
}
