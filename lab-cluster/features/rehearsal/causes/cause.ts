// A cause explains a symptom by a field of a manifest. It never reports a field that has caused no symptom.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { type CauseName, causeNamed } from '../../../base/causes/catalogue.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import type { FilePlace } from '../rehearsal-types.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import { type Causes, causesOf, type Derived, type Wording } from '../../../manifests/application/wording.ts';

export type Verdict = 'finding' | 'unavoidable' | 'not-judged';

export interface Explanation {
  readonly cause: CauseName;
  readonly because: Derived<string>;
  /** Tells it from other cases of its cause in the same field. */
  readonly facts?: readonly unknown[];
  /** Default: the object of the symptom. */
  readonly object?: KubeObject | undefined;
  readonly field?: Path | undefined;
  /** Default: that of the field. */
  readonly place?: FilePlace | undefined;
  readonly advice?: Derived<Advice> | undefined;
  /** The editor's warning about the same field. */
  readonly mistake?: Mistake;
  /** It is not judged, because kubelab has made up this value. */
  readonly madeUp?: MadeUpValue;
  /** The real program or cluster may behave differently, so it is a question and no finding. */
  readonly isUnproven?: boolean;
  /** The loss lasts until the scenario ends it. */
  readonly isOpenEnded?: boolean;
}

interface Words {
  readonly because: string;
  readonly advice: Advice;
}

/** No manifest can prevent these losses. */
const UNAVOIDABLE: readonly CauseName[] = ['dead-machine', 'previous-version', 'single-copy'];
/** A rehearsal cannot judge these. Users can, so they may ignore them. */
const GAPS: readonly CauseName[] = [
  'assumed-prestop',
  'changed-mount',
  'job-not-finished',
  'late-exit',
  'left-out',
  'no-requests',
  'probe-not-run',
  'undeclared-port',
];

/** Takes the words of each variant, and returns the functions with which a cause names a variant and its evidence. */
export function defineWording<T extends Wording<Words>>(wording: T): Causes<Words, T> {
  return causesOf<Words, T>(wording);
}

export function verdictOf(cause: CauseName): Verdict {
  if (UNAVOIDABLE.includes(cause)) return 'unavoidable';
  return GAPS.includes(cause) || !canBeIgnored(cause) ? 'not-judged' : 'finding';
}

export function canBeIgnored(cause: string): boolean {
  return causeNamed(cause, 'remark') === undefined;
}
