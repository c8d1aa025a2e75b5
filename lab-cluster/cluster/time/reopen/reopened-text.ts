// Tells the user how a history has opened. Pure.
import { type Missing, missingList, missingText } from '../snapshots/missing.ts';
import type { Reopened } from './reopen.ts';

/** The name of the bookmark at the end of a repetition that is the past of a stored state. */
export const REPEATED_PAST = 'Repeated past';

/** Plain data. */
export type ReopenOutcome =
  | { readonly type: 'replayed' }
  | { readonly type: 'repeated' }
  | { readonly type: 'stored'; readonly hasPast: boolean; readonly missing: readonly Missing[] };

export function outcomeOf(opened: Reopened): ReopenOutcome {
  return opened.way === 'stored'
    ? { type: 'stored', hasPast: opened.past !== undefined, missing: opened.missing }
    : { type: opened.way };
}

/** Empty after an exact replay that lacks nothing. */
export function reopenedText(outcome: ReopenOutcome, missing: readonly Missing[]): string {
  if (outcome.type !== 'stored') {
    const result =
      'This version repeated its commands, and got the same objects and files. Times, events, logs and restart counts may differ.';
    return [outcome.type === 'repeated' && result, missing.length > 0 && `Missing: ${missingList(missing)}.`]
      .filter(Boolean)
      .join(' ');
  }
  const past = outcome.hasPast
    ? ` For an approximate past, repeated by this version, go to the bookmark “${REPEATED_PAST}”.`
    : '';
  return `You get its stored state. ${missingText(missing)}${past}`;
}
