// Rules that the workloads of apps share: counts in the status, and an immutable selector.
// Models pkg/apis/apps/validation/validation.go.
import { type FieldError, invalid } from '../shared/errors/field-errors.ts';
import { dropUnlessStored } from '../shared/object/gated-fields.ts';
import type { KubeObject } from '../shared/object/object.ts';
import type { Release } from '../shared/releases/release.ts';
import type { LabelSelector } from '../shared/selectors/label-selector.ts';
import { type Errors, immutableSelector } from '../shared/validation/common-rules.ts';

/** The status of a workload, as far as it counts pods. */
type Counts<Part extends string> = {
  readonly [Key in Part | 'replicas' | 'readyReplicas' | 'availableReplicas']?: number;
};

/**
 * Each of `parts` must be at most `replicas`, and `availableReplicas` at most `readyReplicas`. Upstream calls the
 * latter `readyName`.
 */
export function countsWithin<Part extends string>(
  errors: Errors,
  counts: Counts<Part>,
  parts: readonly Part[],
  readyName: string,
): void {
  const total = counts.replicas ?? 0;
  for (const part of parts) {
    const count = counts[part] ?? 0;
    if (count > total) errors.push(invalid(`status.${part}`, count, 'cannot be greater than status.replicas'));
  }
  const available = counts.availableReplicas ?? 0;
  if (available > (counts.readyReplicas ?? 0))
    errors.push(invalid('status.availableReplicas', available, `cannot be greater than ${readyName}`));
}

/** Models IsDecremented: a count must not shrink or disappear. */
export function notDecremented(errors: Errors, next: number | undefined, previous: number | undefined): void {
  if (previous === undefined || (next !== undefined && next >= previous)) return;
  errors.push(invalid('status.collisionCount', next ?? 0, 'cannot be decremented'));
}

/** Applies the rules for a new object, and rejects a changed selector. */
export function updateErrors<T extends KubeObject & { readonly spec: { readonly selector: LabelSelector } }>(
  next: T,
  previous: T,
  release: Release,
  validate: (object: T, release: Release, previous: T) => readonly FieldError[],
): readonly FieldError[] {
  if (next.spec === previous.spec) return [];
  const errors: Errors = [...validate(next, release, previous)];
  immutableSelector(errors, 'spec.selector', next.spec.selector, previous.spec.selector);
  return errors;
}

export function dropTerminating(next: KubeObject, previous: KubeObject, release: Release): void {
  if (!release.has('DeploymentReplicaSetTerminatingReplicas'))
    dropUnlessStored(next, previous, ['status', 'terminatingReplicas']);
}
