// The edit that repairs a problem, and what it is derived from.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { Cause } from '../cause.ts';
import type { WhySource } from '../question.ts';

export interface ProblemEdit {
  /** As it is stored. */
  readonly object: KubeObject;
  readonly edits: readonly FieldEdit[];
  /**
   * Present if the only edit removes a memory limit. How high the new limit must be shows only in a run without one.
   */
  readonly needsMemory?: { readonly container: string; readonly leastBytes: number };
}

export interface FailingPod {
  readonly cause: Cause;
  readonly pod: Pod;
  /** Its top owner, in which the user has written the fields. */
  readonly workload: Workload;
  readonly source: WhySource;
}
