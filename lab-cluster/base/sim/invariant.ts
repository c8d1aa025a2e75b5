// Stops the simulation when it finds a bug in itself. No code of the lab catches this error.

/** Throws when `condition` is false. `message` is called only then. */
export function invariant(condition: unknown, message: () => string): asserts condition {
  if (!condition) throw new Error(`bug in the lab: ${message()}`);
}
