// Reads the records of a queue at one moment: where a key is, which object is worth following, and which turns belong
// together.
import type { Micros } from '../../../base/sim/sim.ts';
import type { QueueWait, Turn } from '../../../components/client/queue-records.ts';

/** Passes that follow each other faster than this are one burst. */
export const BURST_GAP_US = 300_000;
/** For this long, a new change matters more than an old failure. */
const NEWS_US = 20_000_000;

export function beginOf({ wait, queuedUs, leftUs }: Turn): Micros {
  return Math.min((wait?.replaced ?? wait)?.sinceUs ?? Infinity, queuedUs ?? Infinity, leftUs ?? Infinity);
}

export function hasLeft({ leftUs = Infinity }: Turn, atUs: Micros): boolean {
  return leftUs <= atUs;
}

export function isQueued(turn: Turn, atUs: Micros): boolean {
  return (turn.queuedUs ?? Infinity) <= atUs && !hasLeft(turn, atUs);
}

export function waitAt(turn: Turn, atUs: Micros): QueueWait | undefined {
  if (hasLeft(turn, atUs) || isQueued(turn, atUs)) return undefined;
  return [turn.wait, turn.wait?.replaced].find((wait) => wait !== undefined && wait.sinceUs <= atUs);
}

export function isFailure(
  wait: QueueWait | undefined,
): wait is QueueWait & { readonly reason: 'back-off' | 'unschedulable' } {
  return wait !== undefined && wait.reason !== 'timer';
}

/** The newest change or failure. The user's objects come before those of the system, and heartbeats come last. */
export function mostRelevant(turns: readonly Turn[], atUs: Micros): Turn | undefined {
  const begun = turns.filter((turn) => beginOf(turn) <= atUs).sort((one, other) => beginOf(one) - beginOf(other));
  const changed = begun.filter((turn) => turn.cause % 2 === 0 && (turn.queuedUs ?? Infinity) <= atUs);
  const newest =
    changed.findLast(({ object, key }) => !/(?:^|\/)kube-system\//.test(object ?? key)) ??
    changed.at(-1) ??
    begun.at(-1);
  const failed = begun.findLast((turn) => isFailure(waitAt(turn, atUs)));
  if (failed === undefined || newest === undefined) return newest;
  return beginOf(newest) > Math.max(beginOf(failed) + NEWS_US, atUs - NEWS_US) ? newest : failed;
}

/** Of one key's turns, those around this one that follow each other at once or as retries. */
export function burstAround(turns: readonly Turn[], middle: Turn): readonly Turn[] {
  const continues = (index: number): boolean => {
    const [before, turn] = [turns[index - 1], turns[index]];
    if (before === undefined || turn === undefined) return false;
    return isFailure(turn.wait) || (turn.queuedUs ?? Infinity) - (before.leftUs ?? 0) < BURST_GAP_US;
  };
  let from = turns.indexOf(middle);
  let to = from + 1;
  while (continues(from)) from--;
  while (continues(to)) to++;
  return turns.slice(from, to);
}
