// Reads and sets the conditions of a CustomResourceDefinition. Models apiextensions-apiserver/pkg/apihelpers.
import type { CustomResourceDefinition } from '../apiextensions/custom-resource-definition/types.ts';
import type { Condition } from '../shared/object/object.ts';

export function conditionOf({ status }: CustomResourceDefinition, type: string): Condition | undefined {
  return status.conditions?.find((condition) => condition.type === type);
}

/** Whether the condition is true. */
export function hasCondition(definition: CustomResourceDefinition, type: string): boolean {
  return conditionOf(definition, type)?.status === 'True';
}

export type Finding = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

export function isReported(definition: CustomResourceDefinition, { type, status, reason, message }: Finding): boolean {
  const known = conditionOf(definition, type);
  return known?.status === status && known.reason === reason && known.message === message;
}

/** The time of a condition changes only with its status. `now` is a timestamp. */
export function withCondition(
  conditions: readonly Condition[] | null | undefined,
  finding: Finding,
  now: string,
): readonly Condition[] {
  const all = conditions ?? [];
  const known = all.find(({ type }) => type === finding.type);
  const next = {
    ...finding,
    lastTransitionTime: known?.status === finding.status ? (known.lastTransitionTime ?? now) : now,
  };
  return known === undefined ? [...all, next] : all.map((condition) => (condition === known ? next : condition));
}

/** Keeps a definition until its objects are deleted. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * What the first delete makes of a definition. Models REST.Delete of
 * apiextensions-apiserver/pkg/registry/customresourcedefinition.
 */
export function markedForDeletion(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const { metadata, status } = definition;
  const finalizers = [...new Set([...(metadata.finalizers ?? []), CLEANUP_FINALIZER])];
  const message = 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon';
  const conditions = withCondition(
    status.conditions,
    { type: 'Terminating', status: 'True', reason: 'InstanceDeletionPending', message },
    now,
  );
  return {
    ...definition,
    metadata: { ...metadata, deletionTimestamp: now, finalizers },
    status: { ...status, conditions },
  };
}
