// Defines computed resources: kinds whose answers are computed for each request and never stored, such as access
// reviews.
import type { Kind, ResourceVerb } from '../../../api/kind.ts';
import type { Operation } from '../operation.ts';

/** One operation for each of the kind's `verbs`. */
export interface ComputedResource {
  readonly kind: Kind;
  readonly operations: Readonly<Partial<Record<ResourceVerb, Operation>>>;
}

/** Does not register the resource. Add it to `registry.ts`. */
export function defineComputed(definition: ComputedResource): ComputedResource {
  return Object.freeze(definition);
}
