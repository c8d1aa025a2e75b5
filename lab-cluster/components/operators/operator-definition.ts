// Describes an operator as plain data: the `operator` section of an image file. docs/use/operators.md describes the
// format.

export interface OperatorDefinition {
  /** The source of its events, and its field manager. */
  readonly name: string;
  /** Tells users what differs from the real program. It appears in the log and in an event on each object. */
  readonly simulated: string;
  /** Constants, which expressions read as `data`. */
  readonly data: unknown;
  readonly rules: readonly Rule[];
}

export interface KindName {
  readonly apiVersion: string;
  readonly kind: string;
}

export interface Rule {
  /** The steps run for each object of these kinds. Empty: they run once, when the container starts. */
  readonly kinds: readonly KindName[];
  /** The rule applies only if the command line has this word, perhaps behind a path. */
  readonly argument: string | undefined;
  /** The rule applies only if the command line has none of these words. */
  readonly unlessArguments: readonly string[];
  readonly steps: readonly Step[];
}

/** Any JSON value. Its texts may contain expressions: `${self.metadata.name}`. */
export type Template = unknown;

export const WRITE_VERBS = ['create', 'apply', 'update', 'patch', 'delete'] as const;
export type WriteVerb = (typeof WRITE_VERBS)[number];

export interface Write {
  readonly verb: WriteVerb;
  readonly object: Template;
  /** The rule's object becomes the controller of the written one. */
  readonly isOwned: boolean;
  readonly isDryRun: boolean;
  /**
   * A variable that collects the messages of failed writes. Without it, a failure ends the pass, which is then retried.
   */
  readonly errors: string | undefined;
}

/** The parts of a step take effect in this order. */
export interface Step {
  /** For messages: `rules[0].steps[2]`. */
  readonly path: string;
  readonly each: { readonly list: string; readonly as: string } | undefined;
  readonly if: string | undefined;
  readonly let: readonly (readonly [name: string, value: Template])[];
  readonly write: Write | undefined;
  readonly status: Template;
  readonly condition: Template;
  readonly removeCondition: string | undefined;
  readonly event: Template;
  readonly log: string | undefined;
  readonly steps: readonly Step[];
  /** A duration. */
  readonly again: string | undefined;
  readonly exit: number | undefined;
  readonly stops: boolean;
}

/** The rules that apply in a container with this command line. */
export function rulesFor(operator: OperatorDefinition | undefined, argv: readonly string[]): readonly Rule[] {
  const has = (word: string): boolean => argv.some((given) => given === word || given.endsWith(`/${word}`));
  return (operator?.rules ?? []).filter(
    ({ argument, unlessArguments }) => (argument === undefined || has(argument)) && !unlessArguments.some(has),
  );
}
