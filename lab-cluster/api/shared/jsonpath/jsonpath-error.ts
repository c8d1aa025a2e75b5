// How the parser and the evaluation of JSONPath fail. Callers catch the error: kubectl prints it, and a table leaves
// the cell empty.

export class JsonPathError extends Error {}

export function fail(message: string): never {
  throw new JsonPathError(message);
}

/** Returns undefined if `act` fails because of its JSONPath. */
export function unlessFailing<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    if (error instanceof JsonPathError) return undefined;
    throw error;
  }
}
