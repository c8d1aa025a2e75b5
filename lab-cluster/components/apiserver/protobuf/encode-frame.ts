// Encodes an event of a watch as a protobuf frame: the length, then the type of the event and the object. Models
// apimachinery's LengthDelimitedFramer and the raw serializer of metav1.WatchEvent, where the object has its own
// envelope.
import type { WatchEvent } from '../../../api/shared/requests/request.ts';
import { WireWriter } from '../../../base/protobuf/wire-writer.ts';
import { encodeProtobuf } from './encode-protobuf.ts';

const LENGTH_BYTES = 4;

/** Undefined if the object's type has no protobuf message here. */
export function encodeFrame({ type, object }: WatchEvent): Uint8Array | undefined {
  const encoded = encodeProtobuf(object);
  if (encoded === undefined) return undefined;
  const extension = new WireWriter().binary(1, encoded);
  const { bytes } = new WireWriter().text(1, type).message(2, extension);
  const frame = new Uint8Array(LENGTH_BYTES + bytes.length);
  new DataView(frame.buffer).setUint32(0, bytes.length);
  frame.set(bytes, LENGTH_BYTES);
  return frame;
}
