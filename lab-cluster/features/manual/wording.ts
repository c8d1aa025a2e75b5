// Scores how closely the wording of a passage follows that of the query.
import type { Passage } from './passages.ts';
import { flagsOf, isFiller, stemOf, termsOf, wordsOf } from './search-words.ts';
import type { Wish } from './wishes.ts';

/** The share of the query's flags that the passage has, letter for letter. */
export function flagsIn({ text }: Passage, flags: readonly string[]): number {
  return flags.filter((flag) => flagsOf(text).includes(flag)).length / Math.max(1, flags.length);
}

/** Fillers count here: "has no endpoints" differs from "has endpoints". */
export function stemsOf(text: string): readonly string[] {
  return wordsOf(text).map(stemOf);
}

/** 1 if the passage has a query of several words word for word, or else 0. */
export function quoteIn({ section, text }: Passage, stems: readonly string[]): number {
  if (stems.length < 2) return 0;
  return Number(` ${stemsOf(`${section.heading} ${text}`).join(' ')} `.includes(` ${stems.join(' ')} `));
}

/** From 0 to 1: the subject has all words of the query, and few others. */
export function subjectFit({ subject }: Passage, wishes: readonly Wish[]): number {
  const words = wordsOf(subject).filter((word) => !isFiller(word));
  const found = wishes.filter((wish) => words.flatMap(termsOf).some((term) => wish.terms.has(term))).length;
  return found === 0 ? 0 : (found / wishes.length) ** 2 * Math.sqrt(found / Math.max(found, words.length));
}

/** From 0 to 1: words that are neighbours in the query and in the passage. */
export function phrasesIn({ section, text }: Passage, wishes: readonly Wish[]): number {
  const stems = wordsOf(`${section.heading} ${text}`).flatMap((word) => termsOf(word).slice(0, 1));
  const pairs = wishes
    .slice(1)
    .filter((second, at) =>
      stems.some((stem, place) => wishes[at]?.terms.has(stem) && second.terms.has(stems[place + 1] ?? '')),
    );
  return Math.min(1, pairs.length / 2);
}
