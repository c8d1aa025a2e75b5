// Removes a field whose feature gate is off. Models the dropDisabledFields functions of pkg/registry.

type Fields = Record<string, unknown>;

/** The field stays if the stored object has it. Changes only `object` itself, because its parts may be shared. */
export function dropUnlessStored(object: object, previous: object | undefined, path: readonly string[]): void {
  if (isSet(object, path) && !isSet(previous, path)) remove(object as Fields, path);
}

function isSet(object: unknown, path: readonly string[]): boolean {
  return path.reduce((value, key) => (value as Fields | undefined)?.[key], object) !== undefined;
}

function remove(object: Fields, [key = '', ...rest]: readonly string[]): void {
  if (rest.length === 0) delete object[key];
  else remove((object[key] = { ...(object[key] as Fields) }), rest);
}
