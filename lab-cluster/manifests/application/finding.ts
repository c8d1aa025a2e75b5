// Turns what a rule has found into a mistake with words.
import type { Advice } from '../../base/text/repair-harm.ts';
import type { Finding, Mistake, MistakeWords } from './model-types.ts';
import { type Causes, causesOf, type Wording, wordsOf } from './wording.ts';

/** `advice` is the repair for an absent object, if no near miss shows one. */
type Words = MistakeWords & { readonly advice: Advice };

/** Takes the words of each variant, and returns the functions with which a rule names a variant and its evidence. */
export function defineWording<T extends Wording<Words>>(wording: T): Causes<Words, T> {
  return causesOf<Words, T>(wording);
}

export function mistakeOf({ state, because, repair, note, ...facts }: Finding): Mistake {
  return {
    ...facts,
    state: wordsOf(state),
    because: wordsOf(because),
    repair: wordsOf(repair),
    ...(note && { note: wordsOf(note) }),
  };
}
