// Applies all certain quick fixes of a file. One fix can outdate another, so each round repairs one mistake in each document.
import type { Reading, TextChange } from '../manifest-types.ts';
import { changed } from '../yaml-edits.ts';
import { changesBetween } from './reprint.ts';

const MAX_ROUNDS = 100;

export function* fixAll(text: string, read: (text: string) => Generator<void, Reading>): Generator<void, readonly TextChange[]> {
  let now = text;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const { documents, problems } = yield* read(now);
    const chosen = new Map<number, readonly TextChange[]>();
    let at = 0;
    for (const { start, fixes } of problems.toSorted((a, b) => a.start - b.start)) {
      while ((documents[at]?.end ?? Infinity) < start) at++;
      if (fixes[0]?.isCertain === true && !chosen.has(at)) chosen.set(at, fixes[0].changes);
    }
    if (chosen.size === 0) break;
    now = changed(now, [...chosen.values()].flat());
  }
  return changesBetween(text, now);
}
