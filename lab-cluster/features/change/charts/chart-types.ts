// What kubelab has assumed or chosen to render both versions of a chart.
import type { Unjudged } from '../touched/unjudged/unjudged-types.ts';

/** Only for a changed chart that both sides have. */
export interface ChartFacts {
  /** What kubelab has assumed to render it. */
  readonly chartNotes?: ChartNotes | undefined;
  /** kubelab has chosen its values. */
  readonly variation?: Variation | undefined;
}

export interface ChartNotes {
  readonly assumptions: readonly string[];
  readonly unjudged: readonly Unjudged[];
  readonly sharedMistakes: number;
  readonly madeUp: MadeUp | undefined;
  /** `Kind/name` of the objects that come from another version of a dependency than the chart asks for. */
  readonly borrowed: ReadonlySet<string>;
  /** The messages of `required` and `fail` that only the new version gives. Their templates are left out. */
  readonly newRefusals: readonly string[];
}

export interface MadeUp {
  /** `Kind/name` of the objects whose templates call a stand-in. */
  readonly objects: ReadonlySet<string>;
  /** Those among them that call other stand-ins than before, so that their differences may be made up too. */
  readonly doubtful: ReadonlySet<string>;
}

export interface Variation {
  /** Such as `persistence.enabled=true`. */
  readonly title: string;
  readonly flags: string;
  /** The previous version does not read one of the values, so no release has it yet. */
  readonly isNew: boolean;
}
