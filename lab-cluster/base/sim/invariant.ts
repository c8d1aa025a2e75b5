// Stops the simulation when it finds a bug in itself. No code of the lab catches this error.
import { BUG_MARK } from '../text/internal-error.ts';

/** Throws when `condition` is false. `message` is called only then. */
export function invariant(condition: unknown, message: () => string): asserts condition {
  if (!condition) throw new Error(BUG_MARK + message());
}
