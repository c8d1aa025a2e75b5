// A rule names a variant of a cause with its evidence. Its sentences and its repair are derived from that alone.

const WORDS = Symbol('words');

/**
 * A typed cause, which stands for one part of its words. Only `causesOf` makes one, so no rule can hand in a sentence.
 */
export interface Derived<Value> {
  readonly variant: string;
  readonly evidence: unknown;
  readonly [WORDS]: Value;
}

/** The words of each variant, as a function of its evidence: objects, names, numbers and other causes. */
export type Wording<Words> = Readonly<Record<string, (evidence: never) => Partial<Words>>>;

export type DerivedParts<Words> = { readonly [Part in keyof Words]: Derived<Words[Part]> };

export type Causes<Words, T extends Wording<Words>> = {
  readonly [Variant in keyof T]: (
    ...evidence: Parameters<T[Variant]>
  ) => DerivedParts<Pick<Words, keyof ReturnType<T[Variant]> & keyof Words>>;
};

export function causesOf<Words, T extends Wording<Words>>(wording: T): Causes<Words, T> {
  const causes = Object.entries(wording).map(([variant, describe]) => [
    variant,
    (evidence: never) => {
      const parts: Record<string, Derived<unknown>> = {};
      for (const [part, words] of Object.entries(describe(evidence)))
        parts[part] = { variant, evidence, [WORDS]: words };
      return parts;
    },
  ]);
  return Object.fromEntries(causes) as Causes<Words, T>;
}

/** For showing a cause, and for the words of a cause that has it as evidence. */
export function wordsOf<Value>(cause: Derived<Value>): Value {
  return cause[WORDS];
}
