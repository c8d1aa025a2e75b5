// Looks for few edits that pass a test, with a limited number of tests. Pure.

const FIRST_GUESSES = 2;

/**
 * `ranked` has the most likely edit first. The result has passed. If `mayTry` allowed enough tests, no single edit of
 * it can be left out. Undefined if nothing has passed.
 */
export function fewestEdits<Edit>(
  ranked: readonly Edit[],
  passes: (edits: readonly Edit[]) => boolean,
  mayTry: () => boolean,
): readonly Edit[] | undefined {
  const failed = new Set(['']);
  const isEnough = (edits: readonly Edit[]): boolean => {
    const key = edits.map((edit) => ranked.indexOf(edit)).join();
    if (failed.has(key) || !mayTry()) return false;
    if (passes(edits)) return true;
    failed.add(key);
    return false;
  };
  const guesses = [...ranked.slice(0, FIRST_GUESSES).map((edit) => [edit]), ranked.slice(0, FIRST_GUESSES + 1), ranked];
  let best = guesses.find(isEnough);
  if (best === undefined) return undefined;
  for (let size = Math.ceil(best.length / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let end = best.length; end > 0; end -= size) {
      const rest: readonly Edit[] = [...best.slice(0, Math.max(0, end - size)), ...best.slice(end)];
      if (isEnough(rest)) best = rest;
    }
  }
  return best;
}
