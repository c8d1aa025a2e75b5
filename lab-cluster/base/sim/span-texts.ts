// The four texts of a span, as trace files and the detailed log have them.
import { wordsOf } from './decision.ts';
import type { SpanEnd } from './sim.ts';

export function spanTexts(end: SpanEnd): Readonly<Record<'did' | 'saw' | 'decided' | 'wrote', string>> {
  const { did = '', because, saw = '', decided = '', wrote = '' } = wordsOf(end);
  return {
    did: did && because ? `${did}, because ${because}` : did,
    saw,
    decided: end.retryReason === undefined ? decided : `${decided && `${decided}; `}try again, because ${end.retryReason}`,
    wrote,
  };
}
