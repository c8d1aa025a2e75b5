// A repair proposes changes for the findings of some causes. The report has it only after a second run has proven it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import type { ObjectChange } from '../rehearsal-types.ts';

/** Several repairs can have the same change, so applying one twice must do no harm. */
export interface RepairPlan {
  readonly steps: readonly Advice[];
  readonly changes: readonly ObjectChange[];
}

export function editing(object: KubeObject, advice: Advice, edits: readonly FieldEdit[]): RepairPlan {
  return { steps: [advice], changes: [{ object: objectNameOf(object), edits }] };
}

export function joined(plans: readonly (RepairPlan | undefined)[]): RepairPlan {
  const distinct = [
    ...new Map(plans.flatMap((plan) => (plan === undefined ? [] : [[planText(plan), plan] as const]))).values(),
  ];
  return { steps: distinct.flatMap(({ steps }) => steps), changes: distinct.flatMap(({ changes }) => changes) };
}

/** A step that can do harm comes first, and begins with its warning. */
export function planText({ steps }: RepairPlan): string {
  const ordered = steps.toSorted((a, b) => Number(a.harm === 'none') - Number(b.harm === 'none'));
  return ordered.map(({ text }) => text).join('. ');
}
