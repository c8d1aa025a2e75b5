// The annotations that a Deployment writes on its ReplicaSets: revisions for rollbacks, and sizes for proportional
// scaling.
// Models pkg/controller/deployment/util/deployment_util.go.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { parseIntProblem } from '../../../api/shared/go/parse-int.ts';

type Annotations = Readonly<Record<string, string>>;

export const revisionAnnotation = 'deployment.kubernetes.io/revision';
export const desiredReplicasAnnotation = 'deployment.kubernetes.io/desired-replicas';
export const maxReplicasAnnotation = 'deployment.kubernetes.io/max-replicas';
const revisionHistoryAnnotation = 'deployment.kubernetes.io/revision-history';
const rollbackAnnotation = 'deprecated.deployment.rollback.to';
const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

const notCopied: ReadonlySet<string> = new Set([
  lastAppliedAnnotation,
  revisionAnnotation,
  revisionHistoryAnnotation,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  rollbackAnnotation,
]);

const historyMostCharacters = 2000;

export function revisionOf(set: ReplicaSet): bigint {
  return parseRevision(set.metadata.annotations?.[revisionAnnotation]);
}

/** Revisions have 64 bits, which a number cannot hold. A text that is no such integer counts as 0. */
function parseRevision(text = '0'): bigint {
  return parseIntProblem(text) === undefined ? BigInt(text) : 0n;
}

export function maxRevision(sets: readonly ReplicaSet[]): bigint {
  return sets.map(revisionOf).reduce((most, revision) => (revision > most ? revision : most), 0n);
}

/**
 * The annotations for the ReplicaSet of `revision`, copied from the Deployment. Returns the same object if nothing
 * changes.
 */
export function revisionAnnotations(
  deployment: Deployment,
  before: Annotations | undefined,
  revision: bigint,
): Annotations | undefined {
  const next: Record<string, string> = { ...before };
  let changed = false;
  for (const [key, value] of Object.entries(deployment.metadata.annotations ?? {})) {
    if (notCopied.has(key) || next[key] === value) continue;
    next[key] = value;
    changed = true;
  }
  const previous = before?.[revisionAnnotation];
  if (parseRevision(previous) < revision) {
    next[revisionAnnotation] = String(revision);
    changed = true;
    // A ReplicaSet that is used again after a rollback keeps a list of its earlier revisions.
    if (previous !== undefined)
      next[revisionHistoryAnnotation] = withRevision(before?.[revisionHistoryAnnotation], previous);
  }
  return changed ? next : before;
}

/** Adds the sizes that proportional scaling needs. Returns the same object if nothing changes. */
export function sizeAnnotations(before: Annotations | undefined, desired: number, most: number): Annotations {
  if (before?.[desiredReplicasAnnotation] === String(desired) && before[maxReplicasAnnotation] === String(most))
    return before;
  return { ...before, [desiredReplicasAnnotation]: String(desired), [maxReplicasAnnotation]: String(most) };
}

function withRevision(history: string | undefined, revision: string): string {
  const revisions = history === undefined || history === '' ? [] : history.split(',');
  revisions.push(revision);
  while (revisions.join(',').length > historyMostCharacters) revisions.shift();
  return revisions.join(',');
}
