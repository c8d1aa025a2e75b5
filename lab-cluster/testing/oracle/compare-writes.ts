// Compares the writes of two histories: the classes of writes, who made them, and their order for each object.

/** One write that reached an API server. */
export interface Write {
  readonly atMs: number;
  readonly actor: string;
  readonly verb: string;
  /** `pods`, `pods/status`, `pods/binding`. */
  readonly resource: string;
  readonly name: string;
  readonly code: number;
  /** Events only. */
  readonly reason?: string;
  readonly message?: string;
}

export interface Comparison {
  readonly matched: number;
  readonly total: number;
  /** A text for each difference. */
  readonly differences: readonly string[];
}

/**
 * Counts the classes of writes that occur in both histories. A class is actor, verb, resource and subresource, for
 * events also reason and message, with `*` for random parts of names. Also counts order constraints between first
 * occurrences: those that always hold in the recording and also in our history.
 */
export function compareWrites(recorded: readonly Write[], ours: readonly Write[]): Comparison {
  const theirs = byObject(recorded);
  const mine = byObject(ours);
  const differences: string[] = [];
  let matched = 0;
  let total = 0;
  for (const object of new Set([...theirs.keys(), ...mine.keys()])) {
    const expected = theirs.get(object) ?? [];
    const found = mine.get(object) ?? [];
    const expectedClasses = new Set(expected.flat());
    const foundClasses = new Set(found.flat());
    for (const name of new Set([...expectedClasses, ...foundClasses])) {
      total++;
      if (expectedClasses.has(name) && foundClasses.has(name)) matched++;
      else differences.push(`${object}: ${expectedClasses.has(name) ? 'missing' : 'not in the recording'}: ${name}`);
    }
    for (const [before, after] of constraintsOf(expected)) {
      if (!foundClasses.has(before) || !foundClasses.has(after)) continue;
      total++;
      if (found.every((order) => holds(order, before, after))) matched++;
      else differences.push(`${object}: order: expected "${before}" before "${after}"`);
    }
  }
  return { matched, total, differences };
}

/** The letters and digits of generated suffixes and template hashes (SafeEncodeString). */
const SAFE = '[bcdfghjklmnpqrstvwxz2456789]';
const RANDOM_PARTS: readonly (readonly [pattern: RegExp, shown: string])[] = [
  [/\.[0-9a-f]{16}\b/g, '.*'],
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '*'],
  // Template hashes, and the minute in the name of a CronJob's Job.
  [new RegExp(`-(?:${SAFE}{8,10}|\\d{8})(?![a-z0-9])`, 'g'), '-*'],
  [new RegExp(`-${SAFE}{5}(?![a-z0-9])`, 'g'), '-*'],
  [/\bnode-\d+\b/g, 'node-*'],
  [/\bassigned [a-z0-9-]+\//g, 'assigned */'],
];

/** Replaces random parts of names with `*`: generated suffixes, template hashes, node numbers, ends of event names. */
export function withoutRandomParts(text: string): string {
  return RANDOM_PARTS.reduce((result, [pattern, shown]) => result.replace(pattern, shown), text);
}

/**
 * Maps each normalised object name to a list for each real object: its classes of writes, in order of first occurrence.
 */
function byObject(writes: readonly Write[]): Map<string, string[][]> {
  const real = new Map<string, string[]>();
  for (const write of writes) {
    const plural = write.resource.split('/')[0] ?? '';
    const isEvent = plural === 'events';
    // Group events by the object that they describe, because their own names are random.
    const key = isEvent ? `${plural}/${write.name.replace(/\.[0-9a-f]+$/, '')}` : `${plural}/${write.name}`;
    const eventText = isEvent ? ` [${write.reason ?? ''}] ${withoutRandomParts(write.message ?? '')}` : '';
    const name = `${withoutRandomParts(write.actor)} ${write.verb} ${write.resource}${eventText}`;
    const classes = real.get(key) ?? [];
    if (!classes.includes(name)) classes.push(name);
    real.set(key, classes);
  }
  const grouped = new Map<string, string[][]>();
  for (const [key, classes] of real) {
    const object = withoutRandomParts(key);
    grouped.set(object, [...(grouped.get(object) ?? []), classes]);
  }
  return grouped;
}

/** Pairs of classes that have this order for every object of the group that has both. */
function constraintsOf(orders: readonly (readonly string[])[]): (readonly [string, string])[] {
  const classes = [...new Set(orders.flat())];
  const pairs: [string, string][] = [];
  for (const before of classes) {
    for (const after of classes) {
      if (before === after) continue;
      const together = orders.filter((order) => order.includes(before) && order.includes(after));
      if (together.length > 0 && together.every((order) => holds(order, before, after))) pairs.push([before, after]);
    }
  }
  return pairs;
}

function holds(order: readonly string[], before: string, after: string): boolean {
  const first = order.indexOf(before);
  const second = order.indexOf(after);
  return first < 0 || second < 0 || first < second;
}
