// Finds the shortest way from one list of lines to another (the algorithm of Myers).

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

/** How far the diagonals reach in the first list after a number of changes. Diagonal `d` is at `(d + changes) / 2`. */
type Round = Int32Array;

function searchRounds(before: readonly string[], after: readonly string[]): readonly Round[] | undefined {
  const rounds: Round[] = [];
  for (let changes = 0; changes <= MAX_CHANGES; changes++) {
    const next = new Int32Array(changes + 1);
    const reached = rounds.at(-1);
    rounds.push(next);
    for (let place = 0; place <= changes; place++) {
      const diagonal = 2 * place - changes;
      let x =
        reached === undefined
          ? 0
          : isInsertion(reached, place)
            ? (reached[place] as number)
            : (reached[place - 1] as number) + 1;
      while (x < before.length && x - diagonal < after.length && before[x] === after[x - diagonal]) x += 1;
      next[place] = x;
      if (x >= before.length && x - diagonal >= after.length) return rounds;
    }
  }
  return undefined;
}

/** Whether the furthest way to a place of the next round inserts a line. Otherwise it deletes one. */
function isInsertion(reached: Round, place: number): boolean {
  return place === 0 || (place < reached.length && (reached[place - 1] as number) < (reached[place] as number));
}

/** Single deletions and insertions, the last one first. */
function walkBack(rounds: readonly Round[], beforeLength: number, afterLength: number): readonly Edit[] {
  const steps: Edit[] = [];
  let [x, y] = [beforeLength, afterLength];
  for (let changes = rounds.length - 1; changes > 0; changes--) {
    const reached = rounds[changes - 1] as Round;
    const diagonal = x - y;
    const place = (diagonal + changes) / 2;
    const inserts = isInsertion(reached, place);
    const previousX = reached[inserts ? place : place - 1] as number;
    const previousY = previousX - (inserts ? diagonal + 1 : diagonal - 1);
    steps.push(
      inserts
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
