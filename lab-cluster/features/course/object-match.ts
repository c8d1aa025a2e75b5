// Decides whether one object has what the check `object` asks for.
import { compileExpression } from '../../api/cel/environment.ts';
import { fromJson } from '../../api/cel/values.ts';
import type { Condition, KubeObject } from '../../api/shared/object/object.ts';
import type { Selection } from './selection.ts';
import { containsPart } from './subset.ts';

export interface ObjectCheck {
  readonly selection: Selection;
  readonly has: unknown;
  readonly condition: string | undefined;
  readonly where: string | undefined;
  readonly together: string | undefined;
  readonly least: number;
  readonly most: number;
  readonly countsDeleted: boolean;
}

export const SCOPE = { params: false, authorizer: false };
const COST_LIMIT = 1_000_000;

export function isMatching(candidate: KubeObject, { has, condition, where }: ObjectCheck): boolean {
  const [type, wanted = 'True'] = condition?.split('=') ?? [];
  return (
    (has === undefined || containsPart(candidate, has)) &&
    (type === undefined || conditionIn(candidate, type)?.status === wanted) &&
    (where === undefined || isTrue(where, candidate))
  );
}

export function conditionIn(candidate: KubeObject, type: string): Condition | undefined {
  const { status } = candidate as { readonly status?: { readonly conditions?: readonly Condition[] } };
  return status?.conditions?.find((each) => each.type === type);
}

export function isTrue(expression: string, value: unknown): boolean {
  const compiled = compileExpression(expression, SCOPE);
  return (
    'program' in compiled &&
    compiled.program((name) => (name === 'object' ? fromJson(value) : undefined), COST_LIMIT).value === true
  );
}
