// One mistake in an object: the API server's finding, and what the author probably meant.
import type { Typed } from '../../../api/field-lookup.ts';
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import type { FieldPath } from '../field-ranges.ts';

/** A position in an object in which the mistakes that were found earlier are already corrected. */
export interface Site {
  readonly kind: Typed;
  readonly object: unknown;
  readonly path: FieldPath;
}

export type Intent =
  | { readonly type: 'rename'; readonly name: string }
  /** The field belongs in the map at `home`. */
  | { readonly type: 'move'; readonly home: FieldPath }
  /** The field's content belongs directly in its parent. */
  | { readonly type: 'unwrap' }
  | { readonly type: 'replace'; readonly value: unknown }
  /**
   * The field is from another version of the API, or from another type. `successors` are the fields that take its
   * place. A surplus field can go.
   */
  | {
      readonly type: 'foreign';
      readonly sentence: string;
      readonly successors: readonly FieldPath[];
      readonly isSurplus?: boolean;
    }
  | { readonly type: 'unknown' };

export interface Mistake extends Site {
  /** Its path leads to what the author wrote. */
  readonly finding: ManifestProblem;
  readonly intent: Intent;
  /** The other findings that the same repair removes. */
  readonly others: readonly Mistake[];
}

/** An object with errors, as its author probably meant it. */
export interface MeantObject {
  readonly value: unknown;
  /** The fields that got another value, name or place. */
  readonly corrected: readonly FieldPath[];
  /** The fields that could not be corrected: they were left out, are missing, or still break a rule. */
  readonly unknown: readonly FieldPath[];
}
