// Remembers which values the API server has encrypted, and with which key. The store holds them decoded, so that
// observers can read them.

export interface Seal {
  /** How the bytes begin: `k8s:enc:aescbc:v1:key1:`. */
  readonly prefix: string;
  /** Sixteen hexadecimal digits that follow from the key. */
  readonly keyId: string;
}

const seals = new WeakMap<object, Seal>();

/** Undefined for a value in plain text. */
export function sealOf(value: unknown): Seal | undefined {
  return seals.get(value as object);
}

/** Call this before the value is stored. */
export function sealed<T>(value: T, seal: Seal | undefined): T {
  if (typeof seal?.prefix === 'string' && typeof seal.keyId === 'string' && typeof value === 'object' && value !== null)
    seals.set(value, seal);
  return value;
}
