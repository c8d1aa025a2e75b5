// Applies all certain quick fixes of a file. One fix can outdate another, so each round repairs one mistake in each
// document.
import type { Reading, TextChange } from '../manifest-types.ts';
import { changed } from '../yaml-edits.ts';
import { changesBetween } from './reprint.ts';

const MAX_ROUNDS = 100;
/**
 * Each round checks the changed documents again. The worker answers nothing else meanwhile, so the rest waits for
 * another Fix All.
 */
const MAX_CHECKED_CHARACTERS = 1_000_000;

export function* fixAll(
  text: string,
  read: (text: string) => Generator<void, Reading>,
): Generator<void, readonly TextChange[]> {
  let now = text;
  let checked = 0;
  for (let round = 0; round < MAX_ROUNDS && checked < MAX_CHECKED_CHARACTERS; round++) {
    const { documents, problems } = yield* read(now);
    const chosen = new Map<number, readonly TextChange[]>();
    let at = 0;
    for (const { start, fixes } of problems.toSorted((a, b) => a.start - b.start)) {
      while ((documents[at]?.end ?? Infinity) < start) at++;
      if (fixes[0]?.isCertain === true && !chosen.has(at)) chosen.set(at, fixes[0].changes);
    }
    if (chosen.size === 0) break;
    for (const index of chosen.keys())
      checked += (documents[index]?.end ?? now.length) - (documents[index]?.start ?? 0);
    now = changed(now, [...chosen.values()].flat());
  }
  return changesBetween(text, now);
}
