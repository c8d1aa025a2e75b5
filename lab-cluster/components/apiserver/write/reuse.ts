// Lets versions of an object share unchanged parts, so that a hundred versions do not need the memory of a hundred
// objects.

/**
 * Returns a value equal to `next` that uses parts of `previous` wherever they are equal, or `previous` itself if
 * everything is. Changes `next`, which must be private except for parts that it already shares with `previous`.
 */
export function reuse<T>(next: T, previous: T): T {
  return reuseAny(next, previous) as T;
}

function reuseAny(next: unknown, previous: unknown): unknown {
  if (
    next === previous ||
    typeof next !== 'object' ||
    typeof previous !== 'object' ||
    next === null ||
    previous === null
  )
    return next;
  if (Array.isArray(next)) return Array.isArray(previous) ? reuseItems(next, previous) : next;
  if (Array.isArray(previous)) return next;
  return reuseFields(next as Record<string, unknown>, previous as Record<string, unknown>);
}

function reuseItems(next: unknown[], previous: readonly unknown[]): readonly unknown[] {
  let same = next.length === previous.length;
  for (let index = 0; index < next.length; index++) {
    const before = index < previous.length ? previous[index] : undefined;
    const item = next[index];
    if (item === before) continue;
    const shared = reuseAny(item, before);
    if (shared !== item) next[index] = shared;
    if (shared !== before) same = false;
  }
  return same ? previous : next;
}

function reuseFields(
  next: Record<string, unknown>,
  previous: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  let same = true;
  let surplus = 0;
  for (const key in next) {
    const value = next[key];
    const before = previous[key];
    if (value !== undefined) surplus++;
    if (value === before) continue;
    const shared = typeof value === 'object' ? reuseAny(value, before) : value;
    if (shared !== value) next[key] = shared;
    if (shared !== before) same = false;
  }
  if (!same) return next;
  for (const key in previous) if (previous[key] !== undefined) surplus--;
  return surplus === 0 ? previous : next;
}
