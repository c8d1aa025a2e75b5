// Writes and reads JSON with the values that plain JSON lacks: bytes, big integers and numbers that are not finite.
import { base64Of, bytesOfBase64 } from '../../base/text/base64.ts';

/** Such a value becomes `{"$kubelab": [type, data]}`. */
const TAG = '$kubelab';

export function taggedJson(root: unknown): string {
  return JSON.stringify(root, function (this: Readonly<Record<string, unknown>>, key, value: unknown) {
    // `value` is the result of `toJSON`, which Node's buffers have.
    const given = this[key];
    if (given instanceof Uint8Array) return { [TAG]: ['bytes', base64Of(given)] };
    if (typeof value === 'bigint') return { [TAG]: ['bigint', String(value)] };
    if (typeof value === 'number' && !Number.isFinite(value)) return { [TAG]: ['number', String(value)] };
    return isTagged(value) ? { [TAG]: ['map', Object.entries(value)] } : value;
  });
}

/** Throws an error if the text is no such JSON. */
export function parseTaggedJson(text: string): unknown {
  if (!text.includes(`"${TAG}"`)) return JSON.parse(text);
  return JSON.parse(text, (_, value: unknown) => {
    if (!isTagged(value)) return value;
    const [type, data] = value[TAG] as [unknown, never];
    if (type === 'bytes') return Uint8Array.from(bytesOfBase64(data));
    if (type === 'bigint') return BigInt(data);
    return type === 'number' ? Number(data) : Object.fromEntries(data);
  });
}

function isTagged(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, TAG);
}
