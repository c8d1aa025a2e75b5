// Sets the conditions that explain why a terminating namespace still exists.
// Models pkg/controller/namespace/deletion/status_condition_utils.go.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import { conditionOf } from '../shared/conditions.ts';

/** The contents that remain in a namespace after all deletes were sent. */
export interface Content {
  readonly remaining: readonly { readonly resource: string; readonly count: number }[];
  readonly finalizers: readonly { readonly name: string; readonly count: number }[];
  readonly failures: readonly Status[];
  /** The versions of groups whose servers did not say what they have. */
  readonly undiscovered: readonly string[];
}

/** The conditions for this content. Returns the same list if they did not change. */
export function namespaceConditions(
  before: readonly Condition[] | undefined,
  content: Content,
  now: string,
): readonly Condition[] | undefined {
  const wanted = [
    discoveryFailure(content),
    healthy(
      'NamespaceDeletionGroupVersionParsingFailure',
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ),
    contentFailure(content),
    contentRemaining(content),
    finalizersRemaining(content),
  ];
  const same = wanted.every((condition) => {
    const present = conditionOf(before, condition.type);
    return (
      present?.status === condition.status &&
      present.reason === condition.reason &&
      present.message === condition.message
    );
  });
  if (same) return before;
  const others = (before ?? []).filter((condition) => !wanted.some((one) => one.type === condition.type));
  return [
    ...others,
    ...wanted.map((condition): Condition => {
      const present = conditionOf(before, condition.type);
      const since = present?.status === condition.status ? (present.lastTransitionTime ?? now) : now;
      return { ...condition, lastTransitionTime: since };
    }),
  ];
}

function healthy(type: string, reason: string, message: string): Condition {
  return { type, status: 'False', reason, message };
}

/** The error of Go's discovery client. */
export function discoveryProblem({ undiscovered }: Content): string {
  const texts = undiscovered.map((apiVersion) => `${apiVersion}: stale GroupVersion discovery: ${apiVersion}`).sort();
  return `unable to retrieve the complete list of server APIs: ${texts.join(', ')}`;
}

function discoveryFailure(content: Content): Condition {
  const type = 'NamespaceDeletionDiscoveryFailure';
  const { length } = content.undiscovered;
  if (length === 0) return healthy(type, 'ResourcesDiscovered', 'All resources successfully discovered');
  const message = `Discovery failed for some groups, ${length} failing: ${discoveryProblem(content)}`;
  return { type, status: 'True', reason: 'DiscoveryFailed', message };
}

function contentFailure({ failures }: Content): Condition {
  const type = 'NamespaceDeletionContentFailure';
  if (failures.length === 0)
    return healthy(type, 'ContentDeleted', 'All content successfully deleted, may be waiting on finalization');
  const texts = failures.map((failure) => failure.message ?? failure.reason ?? '').sort();
  const message = `Failed to delete all resource types, ${failures.length} remaining: ${texts.join(', ')}`;
  return { type, status: 'True', reason: 'ContentDeletionFailed', message };
}

function contentRemaining({ remaining }: Content): Condition {
  const type = 'NamespaceContentRemaining';
  if (remaining.length === 0) return healthy(type, 'ContentRemoved', 'All content successfully removed');
  const texts = remaining
    .map(({ resource, count }) => `${resource}${resource.includes('.') ? '' : '.'} has ${count} resource instances`)
    .sort();
  return {
    type,
    status: 'True',
    reason: 'SomeResourcesRemain',
    message: `Some resources are remaining: ${texts.join(', ')}`,
  };
}

function finalizersRemaining({ finalizers }: Content): Condition {
  const type = 'NamespaceFinalizersRemaining';
  if (finalizers.length === 0)
    return healthy(type, 'ContentHasNoFinalizers', 'All content-preserving finalizers finished');
  const texts = finalizers.map(({ name, count }) => `${name} in ${count} resource instances`).sort();
  return {
    type,
    status: 'True',
    reason: 'SomeFinalizersRemain',
    message: `Some content in the namespace has finalizers remaining: ${texts.join(', ')}`,
  };
}
