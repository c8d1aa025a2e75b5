// The interface by which quotas measure objects of a kind: how much an object uses, and whether it is in a scope.
// Models apiserver/pkg/quota/v1 Evaluator.
import type { Now } from '../../../../base/sim/sim.ts';
import type { KubeObject } from '../../../shared/object/object.ts';
import type { ResourceList } from '../../../shared/quantities/resource-list.ts';
import type { ScopeRequirement } from '../kind.ts';

/** Its functions are methods so that the evaluator of any kind is a `QuotaEvaluator`. */
export interface QuotaEvaluator<T extends KubeObject = KubeObject> {
  /** Whether a quota for this resource counts objects of this kind. */
  counts(resource: string): boolean;
  usage(object: T, now: Now): ResourceList;
  /** Whether the request can increase the use: all creations, and updates of some kinds. */
  charges(operation: string, subresource: string | undefined): boolean;
  /** Whether an update that `charges` ignores moves the object into another scope. */
  changesScope?(object: T, old: T): boolean;
  /** The error message if the object lacks values for the limited resources. */
  objection?(object: T, limited: readonly string[]): string | undefined;
  /** Absent if the kind supports no scopes. Quotas with scopes then ignore its objects. */
  isInScope?(object: T, scope: ScopeRequirement): boolean;
  /** Whether an update frees quota, so that the quota controller must recompute the use. */
  releases?(next: T, previous: T, now: Now): boolean;
}
