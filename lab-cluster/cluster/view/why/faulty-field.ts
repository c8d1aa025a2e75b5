// Finds the field of a workload that a cause in one of its pods points to.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../clients/application/workload.ts';
import type { Cause } from './cause.ts';

export function faultyFieldOf(object: KubeObject, cause: Cause | undefined): Path | undefined {
  const workload = workloadOf(object);
  if (workload === undefined || cause === undefined) return undefined;
  if (cause.container === undefined) return cause.field.length === 0 ? undefined : [...workload.path, 'spec', ...cause.field];
  const placed = workload.containers.find(({ container }) => container.name === cause.container);
  return placed && [...placed.path, ...cause.field];
}
