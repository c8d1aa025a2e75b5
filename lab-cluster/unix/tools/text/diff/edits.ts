// Finds the shortest way from one list of lines to another (the algorithm of Myers).

/** Lines `from` to `to` of the first list become lines `newFrom` to `newTo` of the second. Counted from 0, ends excluded. */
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
  while (end < before.length - start && end < after.length - start && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  const inner = editsBetween(before.slice(start, before.length - end), after.slice(start, after.length - end));
  return inner.map(({ from, to, newFrom, newTo }) => ({
    from: from + start,
    to: to + start,
    newFrom: newFrom + start,
    newTo: newTo + start,
  }));
}

function editsBetween(before: readonly string[], after: readonly string[]): readonly Edit[] {
  if (before.length === 0 && after.length === 0) return [];
  const whole: Edit = { from: 0, to: before.length, newFrom: 0, newTo: after.length };
  if (before.length === 0 || after.length === 0) return [whole];
  const rounds = searchRounds(before, after);
  return rounds === undefined ? [whole] : mergeSteps(walkBack(rounds, before.length, after.length));
}

/** For each number of changes: how far each diagonal reaches in the first list. */
function searchRounds(before: readonly string[], after: readonly string[]): readonly ReadonlyMap<number, number>[] | undefined {
  const rounds: Map<number, number>[] = [];
  let reached = new Map<number, number>([[1, 0]]);
  for (let changes = 0; changes <= Math.min(before.length + after.length, MAX_CHANGES); changes++) {
    const next = new Map<number, number>();
    for (let diagonal = -changes; diagonal <= changes; diagonal += 2) {
      const [below, above] = [reached.get(diagonal - 1) ?? -1, reached.get(diagonal + 1) ?? -1];
      let x = diagonal === -changes || (diagonal !== changes && below < above) ? above : below + 1;
      while (x < before.length && x - diagonal < after.length && before[x] === after[x - diagonal]) x += 1;
      next.set(diagonal, x);
      if (x >= before.length && x - diagonal >= after.length) return [...rounds, next];
    }
    rounds.push(next);
    reached = next;
  }
  return undefined;
}

/** Single deletions and insertions, the last one first. */
function walkBack(rounds: readonly ReadonlyMap<number, number>[], beforeLength: number, afterLength: number): readonly Edit[] {
  const steps: Edit[] = [];
  let [x, y] = [beforeLength, afterLength];
  for (let changes = rounds.length - 1; changes > 0; changes--) {
    const reached = rounds[changes - 1];
    const diagonal = x - y;
    const [below, above] = [reached?.get(diagonal - 1) ?? -1, reached?.get(diagonal + 1) ?? -1];
    const isInsertion = diagonal === -changes || (diagonal !== changes && below < above);
    const previousX = isInsertion ? above : below;
    const previousY = previousX - (isInsertion ? diagonal + 1 : diagonal - 1);
    steps.push(
      isInsertion
        ? { from: previousX, to: previousX, newFrom: previousY, newTo: previousY + 1 }
        : { from: previousX, to: previousX + 1, newFrom: previousY, newTo: previousY },
    );
    [x, y] = [previousX, previousY];
  }
  return steps;
}

function mergeSteps(steps: readonly Edit[]): readonly Edit[] {
  const edits: Edit[] = [];
  for (const step of steps.toReversed()) {
    const last = edits.at(-1);
    if (last !== undefined && last.to === step.from && last.newTo === step.newFrom)
      edits[edits.length - 1] = { ...last, to: step.to, newTo: step.newTo };
    else edits.push(step);
  }
  return edits;
}
