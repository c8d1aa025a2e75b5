// Recognises JSON objects, as opposed to lists and null.

/** False also for bytes, which are protobuf bodies that are not yet decoded. */
export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

/** For names that users choose: `constructor` is a valid one. */
export function ownField<T>(object: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}
