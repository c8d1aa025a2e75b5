// Scales ReplicaSets: one of them, or all in proportion if the Deployment is scaled during a rolling update.
// Models pkg/controller/deployment/sync.go (scale, scaleReplicaSet, cleanupDeployment).
import { replicaSets, type ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { desiredReplicasAnnotation, revisionOf, sizeAnnotations } from './deployment-annotations.ts';
import {
  hasRevisionHistoryLimit,
  isRollingUpdate,
  maxSurge,
  proportionOf,
  replicasOf,
  wantedReplicas,
} from './deployment-math.ts';
import { activeOf, allOf, byCreation, step, type DeploymentPass, type Rollout, type Step } from './deployment-pass.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import type { ScaleRule } from './deployment-decisions.ts';

/** Sets the size if it differs, and records an event. */
export function* scaleTo(pass: DeploymentPass, set: ReplicaSet, size: number, rule: ScaleRule): Task<Step<ReplicaSet>> {
  if (replicasOf(set) === size) return step(set);
  return yield* resize(pass, set, size, size > replicasOf(set) ? 'up' : 'down', rule);
}

function* resize(
  pass: DeploymentPass,
  set: ReplicaSet,
  size: number,
  direction: 'up' | 'down',
  rule: ScaleRule,
): Task<Step<ReplicaSet>> {
  const { tools, ctx, deployment } = pass;
  const wanted = replicasOf(deployment);
  const before = replicasOf(set);
  const annotations = sizeAnnotations(set.metadata.annotations, wanted, wanted + maxSurge(deployment));
  if (before === size && annotations === set.metadata.annotations) return step(set);
  const next: ReplicaSet = {
    ...set,
    metadata: { ...set.metadata, annotations },
    spec: { ...set.spec, replicas: size },
  };
  const updated = yield* tools.client.update(ctx, replicaSets, next);
  if (!updated.ok || before === size) return updated;
  const { name } = set.metadata;
  pass.acts.push({
    type: 'scale',
    set: namedObject(set),
    resourceVersion: updated.value.metadata.resourceVersion,
    from: before,
    to: size,
    rule,
  });
  tools.recorder.event(
    ctx,
    deployment,
    'Normal',
    'ScalingReplicaSet',
    `Scaled ${direction} replica set ${name} from ${before} to ${size}`,
  );
  return updated;
}

/** Whether the Deployment was scaled: a ReplicaSet's annotation then has the old number of replicas. */
export function isScalingEvent(pass: DeploymentPass, rollout: Rollout): boolean {
  const wanted = replicasOf(pass.deployment);
  return activeOf(allOf(rollout)).some((set) => {
    const desired = set.metadata.annotations?.[desiredReplicasAnnotation];
    return desired !== undefined && Number(desired) !== wanted;
  });
}

/** Adjusts the ReplicaSets to the Deployment's number of replicas, without continuing the rolling update. */
export function* scaleRollout(pass: DeploymentPass, rollout: Rollout): Task<Status | undefined> {
  const { deployment } = pass;
  const wanted = replicasOf(deployment);
  const only = activeOrLatest(rollout);
  if (only !== undefined) {
    const scaled = yield* scaleTo(pass, only, wanted, 'replicas');
    return scaled.ok ? undefined : scaled.status;
  }
  if (isSaturated(rollout.current, wanted)) {
    for (const set of activeOf(rollout.old)) {
      const scaled = yield* scaleTo(pass, set, 0, 'replaced');
      if (!scaled.ok) return scaled.status;
    }
    return undefined;
  }
  return isRollingUpdate(deployment) ? yield* scaleInProportion(pass, activeOf(allOf(rollout)), wanted) : undefined;
}

function* scaleInProportion(
  pass: DeploymentPass,
  sets: readonly ReplicaSet[],
  wanted: number,
): Task<Status | undefined> {
  const allowed = wanted > 0 ? wanted + maxSurge(pass.deployment) : 0;
  const toAdd = allowed - wantedReplicas(sets);
  const growing = toAdd > 0;
  const ordered = [...sets].sort(
    (left, right) =>
      replicasOf(right) - replicasOf(left) || (growing ? byCreation(right, left) : byCreation(left, right)),
  );
  const sizes: number[] = [];
  let added = 0;
  for (const set of ordered) {
    const part = proportionOf(set, pass.deployment, toAdd, added);
    sizes.push(replicasOf(set) + part);
    added += part;
  }
  // The largest ReplicaSet gets the pods that remain after rounding.
  if (sizes[0] !== undefined && toAdd !== 0) sizes[0] = Math.max(0, sizes[0] + toAdd - added);
  for (const [index, set] of ordered.entries()) {
    const scaled = yield* resize(pass, set, sizes[index] ?? replicasOf(set), growing ? 'up' : 'down', 'proportion');
    if (!scaled.ok) return scaled.status;
  }
  return undefined;
}

/** The only ReplicaSet with pods, or the latest one if none has pods. Undefined if several have pods. */
function activeOrLatest({ current, old }: Rollout): ReplicaSet | undefined {
  const active = activeOf(allOf({ current, old }));
  if (active.length === 1) return active[0];
  if (active.length > 1) return undefined;
  return current ?? [...old].sort(byCreation).at(-1);
}

function isSaturated(current: ReplicaSet | undefined, wanted: number): boolean {
  if (current === undefined) return false;
  const desired = Number(current.metadata.annotations?.[desiredReplicasAnnotation]);
  return replicasOf(current) === wanted && desired === wanted && (current.status.availableReplicas ?? 0) === wanted;
}

/** Deletes the oldest empty ReplicaSets beyond the history limit. */
export function* deleteOldRevisions(pass: DeploymentPass, old: readonly ReplicaSet[]): Task<Status | undefined> {
  const { deployment, tools, ctx } = pass;
  if (!hasRevisionHistoryLimit(deployment)) return undefined;
  const alive = old.filter((set) => set.metadata.deletionTimestamp === undefined);
  const surplus = alive.length - (deployment.spec.revisionHistoryLimit ?? 0);
  if (surplus <= 0) return undefined;
  const oldest = [...alive].sort((left, right) => Number(revisionOf(left) - revisionOf(right))).slice(0, surplus);
  for (const set of oldest) {
    const { namespace, name, generation = 0 } = set.metadata;
    if (set.status.replicas !== 0 || replicasOf(set) !== 0 || generation > (set.status.observedGeneration ?? 0))
      continue;
    const deleted = yield* tools.client.delete(ctx, replicaSets, namespace, name);
    if (!deleted.ok && deleted.status.reason !== 'NotFound') return deleted.status;
    pass.acts.push({
      type: 'prune',
      set: namedObject(set),
      revision: String(revisionOf(set)),
      limit: alive.length - surplus,
    });
  }
  return undefined;
}
