// Reads the keys and values of ConfigMaps and Secrets in the same way.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';

interface WithData extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
}

/** Objects never change, so each is decoded once. */
const known = new WeakMap<KubeObject, ReadonlyMap<string, string>>();

/**
 * Key → text. A Secret's values are decoded, and must never appear in a message. Binary values of a ConfigMap are
 * empty.
 */
export function dataOf(object: KubeObject): ReadonlyMap<string, string> {
  const before = known.get(object);
  if (before !== undefined) return before;
  const { data = {}, binaryData = {} } = object as WithData;
  const values = new Map(
    Object.entries(data).map(([key, value]) => [key, object.kind === 'Secret' ? latinOfBase64(value) : (value ?? '')]),
  );
  for (const key of Object.keys(binaryData)) values.set(key, '');
  known.set(object, values);
  return values;
}
