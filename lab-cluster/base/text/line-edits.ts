// Finds the shortest way from one list of lines to another.
import { diffArrays } from 'diff';

/**
 * Lines `from` to `to` of the first list become lines `newFrom` to `newTo` of the second. Counted from 0, ends
 * excluded.
 */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly newFrom: number;
  readonly newTo: number;
}

/** Above this many changes, everything between the common start and end counts as one. */
const MAX_CHANGES = 2000;

export function findEdits(before: readonly string[], after: readonly string[]): readonly Edit[] {
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) start += 1;
  let end = 0;
  while (end < before.length - start && end < after.length - start && before.at(-1 - end) === after.at(-1 - end))
    end += 1;
  const whole: Edit = { from: start, to: before.length - end, newFrom: start, newTo: after.length - end };
  const runs = diffArrays(before.slice(start, whole.to), after.slice(start, whole.newTo), {
    maxEditLength: MAX_CHANGES,
  });
  if (runs === undefined) return [whole];
  const edits: Edit[] = [];
  let [to, newTo] = [start, start];
  for (const { added, removed, count } of runs) {
    const step = { from: to, newFrom: newTo };
    if (!added) to += count;
    if (!removed) newTo += count;
    if (!added && !removed) continue;
    // A deletion and the insertion beside it are one edit.
    const last = edits.at(-1);
    if (last?.to === step.from && last.newTo === step.newFrom) edits[edits.length - 1] = { ...last, to, newTo };
    else edits.push({ ...step, to, newTo });
  }
  return edits;
}
