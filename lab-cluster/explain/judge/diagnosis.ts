// A rule returns a variant of a cause with its evidence. The sentence, the steps and the repair are derived from that
// in `wording/`.
import type { Advice } from '../../base/text/repair-harm.ts';
import type { Brief } from './why-types.ts';

export interface Clause {
  /** The cause, as a clause without an end: `no pod has the label app=shoop, but there is app=shop`. */
  readonly because: string;
  /** The facts that lead to the cause, nearest first. */
  readonly steps?: readonly string[];
  /** What the user can do next: a sentence, or a command. */
  readonly next?: Advice;
  /** Fewer words for `because`, for a card. */
  readonly headline?: string;
  /** Owners pass it on unchanged. */
  readonly brief?: Brief;
}

export interface Advised extends Clause {
  readonly next: Advice;
}

export interface Words extends Clause {
  /** The state, to follow the object's name: `is pending`. */
  readonly state: string;
}

const WORDS = Symbol('words');

/**
 * Only `defineCauses` makes one, so each cause has its words. Its evidence may be another cause, such as that of a
 * workload's pod.
 */
export interface Diagnosed<W = Clause> {
  readonly diagnosis: {
    readonly variant: string;
    readonly evidence: unknown;
    readonly [WORDS]: (shown?: unknown) => W;
  };
}

type Wording = Readonly<Record<string, (evidence: never) => Clause>>;
type Causes<T extends Wording> = {
  readonly [Variant in keyof T]: (...evidence: Parameters<T[Variant]>) => Diagnosed<ReturnType<T[Variant]>>;
};

/** Takes the words of each variant, and returns the functions with which rules name a variant and its evidence. */
export function defineCauses<T extends Wording>(wording: T): Causes<T> {
  const causes = Object.entries(wording).map(([variant, describe]) => {
    const diagnose = (evidence: never): Diagnosed => {
      let words: Clause | undefined;
      return {
        diagnosis: {
          variant,
          evidence,
          [WORDS]: (shown) => (shown === undefined ? (words ??= describe(evidence)) : describe(shown as never)),
        },
      };
    };
    return [variant, diagnose];
  });
  return Object.fromEntries(causes) as Causes<T>;
}

type Stated<T extends Wording> = {
  readonly [Variant in keyof T]: (...evidence: Parameters<T[Variant]>) => Diagnosed<ReturnType<T[Variant]> & Words>;
};

/** For variants that mostly explain one state. A variant that has another one names it itself. */
export function defineCausesOf<T extends Wording>(state: string, wording: T): Stated<T> {
  const stated = Object.entries(wording).map(([variant, describe]) => [
    variant,
    (evidence: never) => ({ state, ...describe(evidence) }),
  ]);
  return defineCauses(Object.fromEntries(stated)) as Stated<T>;
}

/** The same cause, worded with what `show` makes of the texts in these fields of its evidence. */
export function withShownEvidence<T extends Diagnosed>(
  cause: T,
  fields: readonly string[],
  show: (text: string) => string,
): T {
  const { diagnosis } = cause;
  const entries = Object.entries(diagnosis.evidence ?? {}).map(([key, value]) => [
    key,
    typeof value === 'string' && fields.includes(key) ? show(value) : value,
  ]);
  return { ...cause, diagnosis: { ...diagnosis, [WORDS]: () => diagnosis[WORDS](Object.fromEntries(entries)) } };
}

/** For showing a cause. No rule calls it. */
export function wordsOf<W>(cause: Diagnosed<W>): W;
export function wordsOf<W>(cause: Diagnosed<W> | undefined): W | undefined;
export function wordsOf<W>(cause: Diagnosed<W> | undefined): W | undefined {
  return cause?.diagnosis[WORDS]();
}
