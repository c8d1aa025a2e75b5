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
