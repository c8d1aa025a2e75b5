// A span has one parent, but can have more causes: events that a queue merged, or the command that wrote a file which
// it read.
import type { Context, SpanId } from './sim.ts';

/** A pass over a large workload merges thousands of events. The newest ones stand for all. */
const MAX_CAUSES = 6;

/** A span that starts with the result has the same parent and the same hash as with `ctx`. */
export function alongWith(ctx: Context, cause: SpanId | undefined): Context {
  const { span, background, causes } = ctx;
  if (!cause || cause === span || causes?.includes(cause)) return ctx;
  return { span, background, causes: causes === undefined ? [cause] : causes.slice(1 - MAX_CAUSES).concat(cause) };
}

/** For one pass that answers two events. A heartbeat explains nothing, so only its further causes count. */
export function merged(kept: Context, other: Context | undefined): Context {
  if (other === undefined) return kept;
  return alongWith(other.causes?.reduce(alongWith, kept) ?? kept, other.background ? undefined : other.span);
}

/** The newer event becomes the parent, unless it is only a heartbeat. */
export function mergedIntoNewer(older: Context | undefined, newer: Context): Context {
  return older === undefined || older.background || !newer.background ? merged(newer, older) : merged(older, newer);
}
