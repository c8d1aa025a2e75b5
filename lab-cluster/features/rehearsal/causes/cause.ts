// A cause explains a symptom by a field of a manifest. It never reports a field that has caused no symptom.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import type { FilePlace } from '../rehearsal-types.ts';
import type { Run } from '../run/run.ts';
import type { Loss, Symptom } from '../run/symptom.ts';
import type { CauseName } from '../../../manifests/application/mistake-names.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import { type Causes, causesOf, type Derived, type Wording } from '../../../manifests/application/wording.ts';

export interface Cause {
  readonly name: CauseName;
  readonly verdict: 'finding' | 'unavoidable' | 'not-judged';
  /** The user can know what the rehearsal does not. Findings can always be ignored. */
  readonly canBeIgnored?: true;
  /** Undefined if this is not the cause. */
  explain(symptom: Symptom, run: Run): Explanation | undefined;
}

export interface Explanation {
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
  /** The loss lasts until the scenario ends it. */
  readonly isOpenEnded?: boolean;
}

interface Words {
  readonly because: string;
  readonly advice: Advice;
}

/** Takes the words of each variant, and returns the functions with which a cause names a variant and its evidence. */
export function defineWording<T extends Wording<Words>>(wording: T): Causes<Words, T> {
  return causesOf<Words, T>(wording);
}

export function defineCause(cause: Cause): Cause {
  return cause;
}

/** Without `fates`, any loss of a workload. */
export function isLoss(symptom: Symptom, ...fates: readonly Loss['fate'][]): symptom is Loss & { readonly workload: Workload } {
  return symptom.type === 'loss' && symptom.workload !== undefined && (fates.length === 0 || fates.includes(symptom.fate));
}
