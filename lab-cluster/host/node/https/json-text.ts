// Converts responses of the API server to JSON. Stored objects are immutable and shared, so the JSON of each version is
// cached. It is cached as text first, and as bytes once a list contains the object.
import {
  type ApiResponse,
  isCustomList,
  isTypedList,
  type KubeObject,
  listHead,
  type ObjectList,
  objectText,
  type StreamFrame,
  typeText,
  type WatchEvent,
} from '../../../index.ts';

const objects = new WeakMap<object, string | Buffer>();
const frames = new WeakMap<WatchEvent, Buffer>();

const FIRST = Buffer.from('{');
const NEXT = Buffer.from(',{');
const END = Buffer.from(']}\n');

/**
 * Returns a body with the newline that Kubernetes adds at the end. A list is returned in pieces, because a single text
 * could be too long.
 */
export function bodyContent(body: NonNullable<ApiResponse['body']>): string | readonly Buffer[] {
  // Cache the JSON of a stored object, because watchers will receive the same version.
  if (isStored(body)) {
    const json = objectJson(body);
    return typeof json === 'string' ? `${json}\n` : [json, Buffer.from('\n')];
  }
  if (isCustomList(body)) return customListContent(body);
  if (!isTypedList(body)) return `${objectText(body)}\n`;
  const pieces: Buffer[] = [Buffer.from(`${listHead(body)}[`)];
  for (const item of body.items) pieces.push(pieces.length === 1 ? FIRST : NEXT, itemBytes(item));
  pieces.push(END);
  return pieces;
}

/** The keys of such a list are sorted, so its items come second. */
function customListContent(list: ObjectList): readonly Buffer[] {
  const [head = '', tail = ''] = objectText({ ...list, items: [] }).split('"items":[]');
  const pieces: Buffer[] = [Buffer.from(`${head}"items":[`)];
  for (const item of list.items) pieces.push(pieces.length === 1 ? FIRST : NEXT, objectBytes(item).subarray(1));
  pieces.push(Buffer.from(`]${tail}\n`));
  return pieces;
}

/**
 * One line of a watch. All watchers of a change get the same bytes. Frames that are already text or bytes are sent
 * unchanged.
 */
export function frameBytes(frame: StreamFrame): Buffer {
  if ('text' in frame) return Buffer.from(frame.text);
  if ('bytes' in frame) return Buffer.from(frame.bytes);
  let bytes = frames.get(frame);
  if (bytes === undefined) {
    const json = frame.type === 'ERROR' ? objectText(frame.object) : objectJson(frame.object);
    const start = `{"type":"${frame.type}","object":`;
    bytes =
      typeof json === 'string'
        ? Buffer.from(`${start}${json}}\n`)
        : Buffer.concat([Buffer.from(start), json, Buffer.from('}\n')]);
    frames.set(frame, bytes);
  }
  return bytes;
}

function isStored(body: NonNullable<ApiResponse['body']>): body is KubeObject {
  // Some responses, for example the version, have no metadata.
  return (body as Partial<KubeObject>).metadata?.uid !== undefined;
}

/** The JSON of a stored object. It is cached, because the next list and every watch need it again. */
function objectJson(object: KubeObject): string | Buffer {
  let json = objects.get(object);
  if (json === undefined) {
    json = objectText(object);
    objects.set(object, json);
  }
  return json;
}

/**
 * Items of a typed list have no apiVersion and kind. An object's JSON begins with these, so its first bytes are cut
 * off.
 */
function itemBytes(item: KubeObject): Buffer {
  return objectBytes(item).subarray(typeText(item).length);
}

function objectBytes(item: KubeObject): Buffer {
  let bytes = objectJson(item);
  if (typeof bytes === 'string') {
    bytes = Buffer.from(bytes);
    objects.set(item, bytes);
  }
  return bytes;
}
