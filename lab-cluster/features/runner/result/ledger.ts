// What a run has found: its failures, and a ledger of all that helped the application or was left open. Plain data.
import type { ObjectName } from '../../../manifests/application/model-types.ts';

export interface Findings {
  readonly failures: readonly Finding[];
  readonly ledger: readonly LedgerEntry[];
}

export interface Finding {
  /** The same in two runs that find the same thing, even if lines have moved. It contains no value of a Secret. */
  readonly id: string;
  /** What it covers, if that can grow, such as the keys of a Secret. A further part makes it a new finding. */
  readonly parts?: readonly string[] | undefined;
  /** The name of its cause, such as `missing-secret`. */
  readonly name: string;
  /** Whole sentences. */
  readonly text: string;
  /** What to do next, as a sentence without an end, or ''. */
  readonly advice: string;
  /** If two lines disagree, both are here. */
  readonly places: readonly FileLine[];
  readonly objects: readonly ObjectName[];
}

export interface FileLine {
  readonly file: string;
  readonly line: number;
}

export type LedgerEntry = Question | Caveat;

/**
 * Something that the user can settle, with an edit or with a line in the config. Until then, the application doesn't
 * pass.
 */
export interface Question extends Finding {
  readonly type: (typeof QUESTION_TYPES)[number];
  /**
   * If "My cluster has it" answers the question: what `kubelab confirm` takes, such as `Secret/shop/db:password`.
   */
  readonly need?: string | undefined;
}

/** Something that limits what a pass proves, but doesn't prevent the pass. */
export interface Caveat extends Finding {
  readonly type: CaveatType;
}

type CaveatType =
  // The cluster must have it. Every platform supplies it, the files say what makes it, or the user has confirmed it.
  | 'need'
  // A placeholder ran instead of an image's program, perhaps on a guessed port. Or a workload never started.
  | 'code-not-run'
  // A claim got a plain folder, because a program wouldn't start on a cloud's disk.
  | 'kinder-disk'
  | 'unparsed-option'
  | 'undescribed-tag'
  // Anything else that the simulation ignores or replaces, such as an operator.
  | 'not-simulated';

const QUESTION_TYPES = [
  // Two lines of the files contradict each other, and only the real program could tell which one is right.
  'disagreement',
  // A warning says that something will or may fail, although it didn't in this run.
  'predicted-failure',
  // The files use a Secret, ConfigMap, claim, Service or ServiceAccount that they don't create, and nobody has
  // confirmed that it exists.
  'stand-in',
  'made-up-value',
  // Something failed, but the simulation may be at fault.
  'unclear-failure',
  // Something hadn't happened yet when the run ended, or there was nothing to run.
  'pending',
] as const;

export function isQuestion<Entry extends Pick<LedgerEntry, 'type'>>(
  entry: Entry,
): entry is Extract<Entry, Pick<Question, 'type'>> {
  return QUESTION_TYPES.some((type) => type === entry.type);
}

/** The failures and entries of `after` that `before` doesn't have. */
export function newFindings(before: Findings, after: Findings): Findings {
  return {
    failures: after.failures.filter((failure) => isNew(failure, before.failures)),
    ledger: after.ledger.filter((entry) => isNew(entry, before.ledger)),
  };
}

function isNew({ id, parts = [] }: Finding, known: readonly Finding[]): boolean {
  return !known.some((old) => old.id === id && parts.every((part) => old.parts?.includes(part)));
}
