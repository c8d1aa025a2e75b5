// A rule names a variant of an assumption with its evidence. The sentence and the advice are derived from that.
import type { AssumedFacts, AssumedWords } from '../../model-types.ts';

type Words = Pick<AssumedWords, 'text' | 'summary'> & { readonly next?: string };
/** The evidence is plain data, without the value of a Secret. `ownName` is the name that `summary` leaves out. */
type Wording = Readonly<Record<string, (evidence: never, ownName: string) => Words>>;
type Variants<T extends Wording> = {
  readonly [Variant in keyof T]: (...evidence: Parameters<T[Variant]>) => AssumedWords;
};

export function defineAssumptions<T extends Wording>(wording: T): Variants<T> {
  const variants = Object.entries(wording).map(([variant, describe]) => [
    variant,
    (evidence: never, ownName: string): AssumedWords => ({
      next: '',
      ...describe(evidence, ownName),
      facts: assumedFacts(variant, evidence),
    }),
  ]);
  return Object.fromEntries(variants) as Variants<T>;
}

export function assumedFacts(variant: string, evidence: unknown): AssumedFacts {
  return JSON.stringify([variant, evidence]) as AssumedFacts;
}

export function distinctAssumptions<T extends AssumedWords>(all: readonly T[]): readonly T[] {
  return [...new Map(all.map((each) => [each.facts, each])).values()];
}
