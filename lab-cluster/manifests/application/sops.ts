// Reads manifests that SOPS has encrypted: their keys are known, and their values are not. It decrypts nothing.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';

const CIPHER = 'ENC[AES256_GCM,';
const ANNOTATION = 'kubelab.example/encrypted';
const STAND_IN = 'encrypted';

/** A checksum covers also the plain values of such a file, so that any edit can make it impossible to decrypt. */
export function isSopsText(text: string): boolean {
  return text.includes(CIPHER);
}

export function isSops(manifest: unknown): manifest is JsonMap & { readonly sops: JsonMap } {
  const sops = valueAt(manifest, ['sops']);
  return isMap(sops) && ('version' in sops || 'mac' in sops);
}

/** Whether the value, or any part of it, is encrypted. */
export function hasEncrypted(value: unknown): boolean {
  if (typeof value === 'string') return value.startsWith(CIPHER);
  return typeof value === 'object' && value !== null && Object.values(value).some(hasEncrypted);
}

/** The manifest without `sops`, and with a made-up value of the right type for each encrypted one. */
export function withMadeUpValues({ sops: _, ...manifest }: JsonMap): JsonMap {
  const encoded = manifest['kind'] === 'Secret' ? 'data' : 'binaryData';
  const madeUp = (value: unknown, key: string, top: string): unknown => {
    if (Array.isArray(value)) return value.map((item) => madeUp(item, key, top));
    if (isMap(value))
      return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, madeUp(inner, name, top || name)]));
    if (typeof value !== 'string' || !hasEncrypted(value)) return value;
    if (/,type:(?:int|float)\]$/.test(value)) return 1;
    if (value.endsWith(',type:bool]')) return false;
    // The API server parses the configuration in a pull secret.
    const text = key.startsWith('.docker') ? '{"auths":{}}' : STAND_IN;
    return top === encoded ? encodeBase64(text) : text;
  };
  return madeUp(manifest, '', '') as JsonMap;
}

/**
 * What a cluster can get in place of an encrypted manifest: a Secret or ConfigMap with the same keys. Undefined if its
 * name is encrypted, and for another kind with encrypted values, because made-up ones would change what it does.
 */
export function sopsStandIn(manifest: JsonMap): JsonMap | undefined {
  const { sops: _, ...plain } = manifest;
  if (!hasEncrypted(plain)) return plain;
  const names = [plain['apiVersion'], valueAt(plain, ['metadata', 'name']), valueAt(plain, ['metadata', 'namespace'])];
  if (!/^(?:Secret|ConfigMap)$/.test(stringAt(plain, 'kind') ?? '') || hasEncrypted(names)) return undefined;
  const made = withMadeUpValues(plain);
  const annotations = { ...(valueAt(made, ['metadata', 'annotations']) as JsonMap | undefined), [ANNOTATION]: 'sops' };
  return { ...made, metadata: { ...(made['metadata'] as JsonMap | undefined), annotations } };
}

/** True for a stand-in. No rule may conclude anything from its values. */
export function hasUnknownValues({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[ANNOTATION] !== undefined;
}
