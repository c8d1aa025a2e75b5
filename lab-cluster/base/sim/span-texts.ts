// The four texts of a span, as trace files and the detailed log have them.
import { wordsOf } from './decision.ts';
import type { SpanEnd } from './sim.ts';

interface SpanTexts {
  readonly did: string;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
}

export function spanTexts(end: SpanEnd): SpanTexts {
  const { did = '', because, saw = '', decided = '', wrote = '' } = wordsOf(end);
  return {
    did: did && because ? `${did}, because ${because}` : did,
    saw,
    decided:
      end.retryReason === undefined ? decided : `${decided && `${decided}; `}try again, because ${end.retryReason}`,
    wrote,
  };
}
